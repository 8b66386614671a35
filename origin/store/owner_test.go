package store_test

import (
	"bytes"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/store/storetest"
)

func database(t *testing.T) *kv.DB {
	t.Helper()
	db, err := kv.Open(kv.Config{CacheBytes: 1 << 20})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = db.Close() })
	return db
}

func copyOf(t *testing.T, db *kv.DB) *kv.DB {
	t.Helper()
	out := database(t)
	err := db.Export(func(string) bool { return false }, func(r kv.StoredRow) error {
		r.Key, r.Value = bytes.Clone(r.Key), bytes.Clone(r.Value)
		return out.Import([]kv.StoredRow{r})
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestBucketBelongsToOneDatabase(t *testing.T) {
	dir, mine, other := t.TempDir(), database(t), database(t)
	open := func(db *kv.DB, restoring bool) (*store.Objects, objects.Store, error) {
		return store.OpenBucket(t.Context(), store.Bucket{Content: conf.Content{URL: dir}, Rows: db, Restoring: restoring, Log: zap.NewNop()})
	}
	backend, place, err := open(mine, false)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := storetest.Store(t, backend).PutBlob(t.Context(), "v1", bytes.NewReader(make([]byte, 100_000))); err != nil {
		t.Fatal(err)
	}
	if _, _, err := open(other, false); fault.KindOf(err) != fault.Conflict {
		t.Errorf("another database: %v", err)
	}
	copied := copyOf(t, mine)
	if _, _, err := open(copied, false); err != nil {
		t.Errorf("a database that continues another one: %v", err)
	}
	if err := store.Detach(copied); err != nil {
		t.Fatal(err)
	}
	if _, _, err := open(copied, false); fault.KindOf(err) != fault.Conflict {
		t.Errorf("a copy beside the original: %v", err)
	}
	// Origins of the last release wrote no owner.
	if err := place.Delete(t.Context(), store.OwnerObject); err != nil {
		t.Fatal(err)
	}
	if _, _, err := open(other, false); fault.KindOf(err) != fault.Conflict {
		t.Errorf("content that the database does not know: %v", err)
	}
	if _, _, err := open(mine, false); err != nil {
		t.Errorf("content that the database knows: %v", err)
	}
	if _, err := place.Head(t.Context(), store.OwnerObject); err != nil {
		t.Errorf("the bucket has no owner: %v", err)
	}
	// Whoever loses the bucket while it runs must not delete what it does not know.
	if err := place.Delete(t.Context(), store.OwnerObject); err != nil {
		t.Fatal(err)
	}
	if _, _, err := open(other, true); err != nil {
		t.Errorf("a restored database: %v", err)
	}
	if err := backend.Run(t.Context()); fault.KindOf(err) != fault.Conflict {
		t.Errorf("the former database goes on: %v", err)
	}
}
