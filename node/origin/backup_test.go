package origin

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/catalog"
)

func TestOriginWithoutBackupsWarnsOnceItHasAVideo(t *testing.T) {
	db, err := kv.Open(kv.Config{CacheBytes: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	r := &role{Base: &node.Base{}}
	if r.catalog, err = catalog.Open(catalog.Config{}, db); err != nil {
		t.Fatal(err)
	}
	check := r.withoutBackups
	if got := check(); len(got) != 0 {
		t.Errorf("without videos: %+v", got)
	}
	if _, err := r.catalog.Create(t.Context(), model.Video{ID: "v", Title: "Boat"}); err != nil {
		t.Fatal(err)
	}
	if got := check(); len(got) != 1 || got[0].Code != "backups-off" || !got[0].Warning || !strings.Contains(got[0].Fix, "backup.url") {
		t.Errorf("with a video: %+v", got)
	}
}
