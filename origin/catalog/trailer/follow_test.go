package trailer_test

import (
	"context"
	"fmt"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/catalog/trailer"
)

// origin has one opening, and records what is done to it.
type origin struct {
	trailer.Catalog
	trailer.Videos
	opening catalog.Opening
	done    string
}

func (o *origin) Openings() ([]catalog.Opening, error) { return []catalog.Opening{o.opening}, nil }

func (o *origin) Delete(_ context.Context, id model.VideoID) error {
	o.done += fmt.Sprint("delete ", id)
	return nil
}

func (o *origin) Has(model.VideoID) bool { return false }

func (o *origin) SetPublish(_ context.Context, id model.VideoID, publish bool) (model.Video, error) {
	o.done += fmt.Sprint("publish ", id, " ", publish)
	return model.Video{}, nil
}

func TestAnOpeningIsPublicOnlyWhileItsFilmHasItsFootage(t *testing.T) {
	for footage, want := range map[catalog.Footage]string{
		catalog.FootageKept:    "",
		catalog.FootageRemoved: "delete opening",
		catalog.FootageUnknown: "publish opening false",
	} {
		film := catalog.Film{ID: "film", Visible: true, Trailer: "opening"}
		o := &origin{opening: catalog.Opening{ID: "opening", Publish: true, Film: film, Footage: footage}}
		if err := trailer.New(o, o, nil, zap.NewNop()).Follow(t.Context()); err != nil || o.done != want {
			t.Errorf("%q, %v, want %q", o.done, err, want)
		}
	}
}
