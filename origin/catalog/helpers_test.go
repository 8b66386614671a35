package catalog_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/catalog"
)

var start = time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)

func database(t *testing.T, dir string) *kv.DB {
	t.Helper()
	db, err := kv.Open(kv.Config{Dir: dir, Sync: dir != ""})
	if err != nil {
		t.Fatal(err)
	}
	return db
}

func open(t *testing.T, cfg catalog.Config) *catalog.Catalog {
	t.Helper()
	db := database(t, "")
	t.Cleanup(func() { _ = db.Close() })
	return over(t, cfg, db)
}

func over(t *testing.T, cfg catalog.Config, db *kv.DB) *catalog.Catalog {
	t.Helper()
	c, err := catalog.Open(cfg, db)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func create(t *testing.T, c *catalog.Catalog, id model.VideoID) model.Video {
	t.Helper()
	v, err := c.Create(t.Context(), model.Video{ID: id, Title: "t " + string(id), Creator: "admin", State: model.Created})
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func put(t *testing.T, c *catalog.Catalog, v model.Video) model.Video {
	t.Helper()
	v, err := c.Put(t.Context(), v)
	if err != nil {
		t.Fatal(err)
	}
	return v
}

func wantKind(t *testing.T, err error, want fault.Kind) {
	t.Helper()
	if err == nil || fault.KindOf(err) != want {
		t.Errorf("got %v, want %v", err, want)
	}
}
