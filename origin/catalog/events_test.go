package catalog_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestReplacementCausesOnlyVideoReadyForItsVideo(t *testing.T) {
	c := open(t, catalog.Config{})
	happened := func() (out []string) {
		events, err := c.Events(100)
		if err != nil || c.DropEvents(events) != nil {
			t.Fatal("events not read or not dropped", err)
		}
		for _, e := range events {
			out = append(out, fmt.Sprintf("%s %s %s", e.Type, e.Video, e.Data))
		}
		return out
	}
	v := create(t, c, "film")
	v.State, v.Manifest = model.Packaged, &model.Manifest{Root: "first"}
	v = put(t, c, v)
	happened()
	for i, root := range []string{"second", "third"} {
		next, err := c.Create(t.Context(), model.Video{ID: model.VideoID(root), State: model.Uploading, Replaces: &model.Replaces{Video: v.ID}})
		if err != nil {
			t.Fatal(err)
		}
		next.State, next.Manifest = model.Packaged, &model.Manifest{Root: root}
		next = put(t, c, next)
		v.Manifest, v.Replaced = next.Manifest, &model.Replaced{At: time.Unix(int64(i), 0).UTC()}
		v = put(t, c, v)
		if err := c.Delete(t.Context(), next.ID, next.Epoch); err != nil {
			t.Fatal(err)
		}
		v.Title = root
		v = put(t, c, v)
		if got, want := happened(), []string{`video.ready film {"replaced":true,"state":"packaged"}`}; !slices.Equal(got, want) {
			t.Errorf("%s file: events %q, want %q", root, got, want)
		}
	}
}
