package api_test

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

// videos is an api.Videos over the real catalog. The program uses actors instead.
type videos struct {
	cat      *catalog.Catalog
	mu       sync.Mutex // guards n
	n        int
	progress chan model.Progress
}

func (v *videos) Create(ctx context.Context, in model.Video) (model.Video, error) {
	v.mu.Lock()
	v.n++
	in.ID, in.State = model.VideoID(fmt.Sprintf("made%d", v.n)), model.Created
	v.mu.Unlock()
	return v.cat.Create(ctx, in)
}

func (v *videos) Get(ctx context.Context, id model.VideoID) (model.Video, error) {
	return v.cat.Get(ctx, id)
}

func (v *videos) List(ctx context.Context, q catalog.ListQuery) (catalog.Page, error) {
	return v.cat.List(ctx, q)
}

func (v *videos) change(ctx context.Context, id model.VideoID, fn func(*model.Video)) (model.Video, error) {
	was, err := v.cat.Get(ctx, id)
	if err != nil {
		return was, err
	}
	fn(&was)
	return v.cat.Put(ctx, was)
}

func (v *videos) Edit(ctx context.Context, id model.VideoID, e model.VideoEdit) (model.Video, error) {
	var failed error
	changed, err := v.change(ctx, id, func(m *model.Video) {
		next := *m
		if failed = videometa.Apply(&next, e, time.Now()); failed == nil {
			*m = next
		}
	})
	return changed, cmp.Or(failed, err)
}

func (v *videos) AddCaptions(ctx context.Context, id model.VideoID, c model.Caption) (model.Video, error) {
	return v.change(ctx, id, func(m *model.Video) { m.Captions = append(m.Captions, c) })
}

func (v *videos) SetCaptions(ctx context.Context, id model.VideoID, c model.Caption) (model.Video, error) {
	return v.change(ctx, id, func(m *model.Video) {
		m.Captions[slices.IndexFunc(m.Captions, func(o model.Caption) bool { return o.ID == c.ID })] = c
	})
}

func (v *videos) RemoveCaptions(ctx context.Context, id model.VideoID, captions string) (model.Video, error) {
	return v.change(ctx, id, func(m *model.Video) {
		m.Captions = slices.DeleteFunc(m.Captions, func(o model.Caption) bool { return o.ID == captions })
	})
}

func (v *videos) SetGate(ctx context.Context, id model.VideoID, gate json.RawMessage) (model.Video, error) {
	return v.change(ctx, id, func(m *model.Video) { m.Gate = gate })
}

func (v *videos) SetOffer(ctx context.Context, id model.VideoID, offer *model.Offer) (model.Video, error) {
	return v.change(ctx, id, func(m *model.Video) { m.Offer = offer })
}

func (v *videos) SetPublish(ctx context.Context, id model.VideoID, publish bool) (model.Video, error) {
	return v.change(ctx, id, func(m *model.Video) { m.Publish = publish })
}

func (v *videos) SetSites(ctx context.Context, id model.VideoID, sites []model.Site) (model.Video, error) {
	return v.change(ctx, id, func(m *model.Video) { m.Sites = sites })
}

func (v *videos) SetCommonSites(ctx context.Context, creator string, sites []model.Site) error {
	return v.cat.SetCommonSites(ctx, creator, sites)
}

func (v *videos) CommonSites(ctx context.Context, creator string) ([]model.Site, error) {
	return v.cat.CommonSites(ctx, creator)
}

func (v *videos) Replace(ctx context.Context, id model.VideoID, keepPrevious *bool) (model.Video, error) {
	if _, err := v.Get(ctx, id); err != nil {
		return model.Video{}, err
	}
	return v.Create(ctx, model.Video{Replaces: &model.Replaces{Video: id, KeepPrevious: keepPrevious != nil && *keepPrevious}})
}

func (v *videos) SupplyFrom(ctx context.Context, id model.VideoID, from model.Supply) (model.Video, error) {
	if from.Fetch != nil { // as in the program's answers
		from.Fetch = &model.Fetch{Host: from.Fetch.Host}
	}
	return v.change(ctx, id, func(m *model.Video) { m.Supply = from })
}

func (v *videos) Delete(ctx context.Context, id model.VideoID) error {
	if _, err := v.cat.Stored(ctx, id); err != nil {
		return err
	}
	return v.cat.Delete(ctx, id, 0)
}

func (v *videos) Purge(ctx context.Context, id model.VideoID) error { return v.Delete(ctx, id) }

func (v *videos) MoveToTrash(ctx context.Context, id model.VideoID) error {
	return v.cat.MoveToTrash(ctx, id, 0)
}

func (v *videos) Restore(ctx context.Context, id model.VideoID) (model.Video, error) {
	return v.cat.RestoreFromTrash(ctx, id)
}

func (v *videos) Trash() []catalog.Deleted { return v.cat.Trash() }

func (v *videos) Progress(ctx context.Context, id model.VideoID) (model.Progress, error) {
	m, err := v.cat.Get(ctx, id)
	return model.Progress{Video: id, State: m.State, Stage: "upload", Percent: 12.5, ETA: 90 * time.Second}, err
}

func (v *videos) Watch(ctx context.Context, id model.VideoID) (<-chan model.Progress, error) {
	_, err := v.cat.Get(ctx, id)
	return v.progress, err
}

// uploads is an upload.Events that updates the catalog.
type uploads struct{ v *videos }

func (u uploads) Created(ctx context.Context, i upload.Info) (model.VideoID, error) {
	if i.Video == "" {
		m, err := u.v.Create(ctx, model.Video{Title: i.Title, Creator: i.Creator})
		return m.ID, err
	}
	m, err := u.v.Get(ctx, i.Video)
	if err == nil && m.State != model.Created {
		err = fault.New("test", fault.Conflict, "the video is %s", m.State)
	}
	return m.ID, err
}

func (uploads) Progress(upload.Info) {}

func (u uploads) Completed(ctx context.Context, i upload.Info) error {
	_, err := u.v.change(ctx, i.Video, func(m *model.Video) { m.State, m.Upload = model.Uploaded, i.ID })
	return err
}

func (uploads) Terminated(upload.Info) {}

func (v *videos) PutAutomaticCaptions(ctx context.Context, id model.VideoID, _ int, c model.Caption) (model.Video, error) {
	return v.AddCaptions(ctx, id, c)
}
