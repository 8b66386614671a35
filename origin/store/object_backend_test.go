package store_test

import (
	"bytes"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/store/storetest"
)

// bucket opens an empty folder for objects, which behaves like a bucket.
func bucket(t *testing.T) objects.Store {
	t.Helper()
	b, err := objects.Open(objects.Config{URL: t.TempDir()})
	if err != nil {
		t.Fatal(err)
	}
	return b
}

// names lists the objects of a bucket.
func names(t *testing.T, b objects.Store) (out []string) {
	t.Helper()
	for o, err := range b.List(t.Context(), "", "") {
		if err != nil {
			t.Fatal(err)
		}
		out = append(out, o.Name)
	}
	return out
}

func TestObjects(t *testing.T) {
	storetest.Run(t, func(t *testing.T) store.Backend {
		return store.NewObjects(&storetest.Memory{}, bucket(t), zap.NewNop())
	})
}

func TestObjectsEndWithTheirRows(t *testing.T) {
	b := bucket(t)
	rows := &storetest.Memory{}
	backend := store.NewObjects(rows, b, zap.NewNop())
	s := storetest.Store(t, backend)
	data := bytes.Repeat([]byte("film"), 300_000)
	if _, err := s.PutBlob(t.Context(), "v1", bytes.NewReader(data)); err != nil {
		t.Fatal(err)
	}
	stored := names(t, b)
	if len(stored) != 2 { // a leaf has 1 MiB
		t.Fatalf("%d objects: %v", len(stored), stored)
	}
	if _, err := s.Drop(t.Context(), "v1"); err != nil {
		t.Fatal(err)
	}
	if left := names(t, b); len(left) != 0 {
		t.Errorf("left in the bucket: %v", left)
	}
	// A crash may leave an object without its row.
	if err := b.Put(t.Context(), stored[0], bytes.NewReader(data), 10, nil); err != nil {
		t.Fatal(err)
	}
	if _, err := s.PutBlob(t.Context(), "v2", bytes.NewReader(data[:len(data)/2])); err != nil {
		t.Fatal(err)
	}
	used := len(names(t, b)) - 1
	if err := store.Sweep(t.Context(), backend, time.Now().Add(-time.Hour)); err != nil || len(names(t, b)) != used+1 {
		t.Errorf("a new object was deleted: %v, %v", names(t, b), err)
	}
	if err := store.Sweep(t.Context(), backend, time.Now().Add(time.Hour)); err != nil || len(names(t, b)) != used {
		t.Errorf("%d objects are used, there are %v, %v", used, names(t, b), err)
	}
}

func TestMissingAndDamagedObjectsAreCorrupt(t *testing.T) {
	b := bucket(t)
	s := storetest.Store(t, store.NewObjects(&storetest.Memory{}, b, zap.NewNop()))
	blob, err := s.PutBlob(t.Context(), "v1", bytes.NewReader(make([]byte, 100_000)))
	if err != nil {
		t.Fatal(err)
	}
	name := names(t, b)[0]
	for what, spoil := range map[string]func() error{
		"damaged": func() error { return b.Put(t.Context(), name, bytes.NewReader(make([]byte, 100_000)[1:]), 99_999, nil) },
		"longer":  func() error { return b.Put(t.Context(), name, bytes.NewReader(make([]byte, 100_001)), 100_001, nil) },
		"missing": func() error { return b.Delete(t.Context(), name) },
	} {
		if err := spoil(); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Block(t.Context(), blob.CID); err == nil || fault.KindOf(err) != fault.Corrupt {
			t.Errorf("%s: %v", what, err)
		}
	}
	if _, err := s.Block(t.Context(), "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy"); err == nil || fault.KindOf(err) != fault.NotFound {
		t.Errorf("unknown block: %v", err)
	}
}
