package catalog_test

import (
	"fmt"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestAllListsMoreThanOnePage(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	c, err := catalog.Open(catalog.Config{}, db)
	if err != nil {
		t.Fatal(err)
	}
	states := []model.VideoState{model.Created, model.Uploaded, model.Probed, model.Transcoding, model.Published}
	const each = catalog.MaxPage/4 + 1
	for i := range each {
		for _, state := range states {
			if _, err := c.Create(t.Context(), model.Video{ID: model.VideoID(fmt.Sprint(state, i)), State: state}); err != nil {
				t.Fatal(err)
			}
		}
	}
	if all, err := c.All(t.Context(), ""); len(all) != each*len(states) || err != nil {
		t.Errorf("%d videos, want %d; %v", len(all), each*len(states), err)
	}
	if some, err := c.All(t.Context(), model.Published); len(some) != each || err != nil {
		t.Errorf("%d published videos, want %d; %v", len(some), each, err)
	}
	if ids, err := c.Unfinished(t.Context()); len(ids) != 3*each || err != nil {
		t.Errorf("%d unfinished videos, want %d; %v", len(ids), 3*each, err)
	}
}
