package kv_test

import (
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/kvtest"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func open(t *testing.T, dir string) *kv.DB {
	t.Helper()
	db, err := kv.Open(kv.Config{Dir: dir, Sync: dir != ""})
	if err != nil {
		t.Fatal(err)
	}
	return db
}

func TestBadger(t *testing.T) {
	tier.Slow(t)
	for _, where := range []string{"disk", "memory"} {
		t.Run(where, func(t *testing.T) {
			kvtest.Run(t, func(t *testing.T) *kv.DB {
				dir := ""
				if where == "disk" {
					dir = t.TempDir()
				}
				db := open(t, dir)
				t.Cleanup(func() { _ = db.Close() })
				return db
			})
		})
	}
}

func TestMovable(t *testing.T) {
	tier.Slow(t)
	kvtest.Run(t, func(t *testing.T) *kv.DB {
		db := open(t, t.TempDir())
		t.Cleanup(func() { _ = db.Close() })
		rows, _ := db.Movable()
		return rows
	})
}

func TestCommittedRowsSurviveReopening(t *testing.T) {
	dir := t.TempDir()
	db := open(t, dir)
	a, b := db.Bucket("a"), db.Bucket("b")
	err := db.Update(func(tx *kv.Txn) error {
		if err := tx.Put(a, []byte("x"), []byte("1")); err != nil {
			return err
		}
		return tx.Put(b, []byte("y"), []byte("2"))
	})
	if err != nil {
		t.Fatal(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	db = open(t, dir)
	defer db.Close()
	if v, err := db.Bucket("b").Get([]byte("y")); err != nil || string(v) != "2" {
		t.Fatalf("got %q, %v", v, err)
	}
}

func TestPutAllWritesAllOrNothing(t *testing.T) {
	db, err := kv.Open(kv.Config{})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	b := db.Bucket("b")
	keys := [][]byte{[]byte("one"), []byte("two")}
	if err := b.PutAll(keys, [][]byte{[]byte("1"), make([]byte, 2<<20)}); err == nil {
		t.Error("a value above the limit was written")
	}
	if has, err := b.Has(keys[0]); has || err != nil {
		t.Errorf("after a failure: has %v, %v", has, err)
	}
	if err := b.PutAll(keys, [][]byte{[]byte("1"), []byte("2")}); err != nil {
		t.Error(err)
	}
	if v, err := b.Get(keys[1]); string(v) != "2" {
		t.Errorf("got %q, %v", v, err)
	}
}

// busy is an engine whose first transactions meet a conflict when they read.
type busy struct {
	kv.Engine
	kv.Writer
	conflicts int
}

func (b *busy) Update(fn func(kv.Writer) error) error { return fn(b) }

func (b *busy) Get([]byte) (kv.Row, error) {
	if b.conflicts--; b.conflicts >= 0 {
		return nil, kv.ErrConflict
	}
	return nil, fault.New("test", fault.NotFound, "no such row")
}

func (b *busy) Put([]byte, []byte, byte, time.Time) error { return nil }

func TestConflictsOfReadsAreRepeated(t *testing.T) {
	db := kv.UseEngine(&busy{conflicts: 3}, zap.NewNop())
	if err := db.Bucket("b").Insert([]byte("k"), nil, time.Minute); err != nil {
		t.Error(err)
	}
}
