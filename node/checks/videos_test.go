package checks

import (
	"context"
	"slices"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/origin/catalog"
)

// shelf is a catalog and a store. The CID of a video's master playlist is its id.
type shelf struct {
	videos []model.Video
	owners []model.VideoID
	blocks []string

	damaged []model.VideoID
}

func (s shelf) HasDamage() bool { return len(s.damaged) > 0 }

func (s shelf) Damaged(context.Context) ([]model.VideoID, error) { return s.damaged, nil }

func (shelf) Loaded() <-chan struct{} { return nil }

func (s shelf) Gated() (out []catalog.Gated) {
	for _, v := range s.videos {
		out = append(out, catalog.Gated{ID: v.ID, Title: string(v.ID), Visible: v.State == model.Published || v.Announce})
	}
	return out
}

func (s shelf) Get(_ context.Context, id model.VideoID) (model.Video, error) {
	return s.videos[slices.IndexFunc(s.videos, func(v model.Video) bool { return v.ID == id })], nil
}

func (s shelf) Owners(context.Context) ([]model.VideoID, error) { return s.owners, nil }

func (s shelf) Holders(_ context.Context, cid string) ([]model.VideoID, error) {
	if slices.Contains(s.blocks, cid) {
		return []model.VideoID{"another"}, nil
	}
	return nil, nil
}

func TestOnlyPublishedVideosWithoutContentAreMissing(t *testing.T) {
	published := func(id string) model.Video {
		return model.Video{ID: model.VideoID(id), State: model.Published, Manifest: &model.Manifest{Master: model.Blob{CID: id}}}
	}
	show := published("show")
	show.Manifest.Live = true

	s := shelf{owners: []model.VideoID{"stored"}, blocks: []string{"replaced"},
		videos: []model.Video{published("stored"), published("lost"), published("replaced"), show, {ID: "soon", Announce: true}, {ID: "draft"}}}
	found, err := (&Library{Catalog: s, Content: s}).search(t.Context())
	if err != nil || found.stored != 1 || !slices.Equal(found.missing, []string{"lost"}) {
		t.Errorf("%+v, %v", found, err)
	}
}

func TestDamagedVideoFailsTheCheckAndTheLastOnePausesSales(t *testing.T) {
	s := shelf{owners: []model.VideoID{"first", "second", "draft"},
		videos: []model.Video{{ID: "first", State: model.Published}, {ID: "second", State: model.Published}, {ID: "draft"}}}

	for _, c := range []struct {
		damaged  []model.VideoID
		want     check.State
		isPaused bool
	}{
		{[]model.VideoID{"draft"}, check.OK, false},
		{[]model.VideoID{"first"}, check.Failing, false},
		{[]model.VideoID{"first", "second"}, check.Failing, true},
	} {
		s.damaged = c.damaged
		found, err := (&Library{Catalog: s, Content: s}).search(t.Context())
		f := healthy()
		f.stock = &found

		if got := f.checkVideos(); err != nil || got.State != c.want || (f.pauses()[base] != "") != c.isPaused {
			t.Errorf("with %v damaged: %+v, pauses %v, %v", c.damaged, got, f.pauses(), err)
		}
	}
}
