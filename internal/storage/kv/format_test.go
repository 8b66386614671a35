package kv_test

import (
	"strings"
	"testing"
	"time"

	"github.com/dgraph-io/badger/v4"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

func TestRowsOfNewerFormatsAreNeitherReadNorChanged(t *testing.T) {
	db := open(t, t.TempDir())
	defer db.Close()
	now := db.Bucket("rows")
	later := now.WithFormat(2)
	key := []byte("k")
	for name, put := range map[string]func() error{
		"put":     func() error { return later.Put(key, []byte("later")) },
		"put ttl": func() error { return later.PutTTL(key, []byte("later"), time.Hour) },
	} {
		if err := put(); err != nil {
			t.Fatal(err)
		}
		for way, read := range map[string]func() error{
			"get":  func() error { _, err := now.Get(key); return err },
			"scan": func() error { return now.Scan(nil, nil, func(_, _ []byte) (bool, error) { return true, nil }) },
			"cursor": func() error {
				return now.Cursor(func(c *kv.Cursor) error { _, _, err := c.Seek(nil, nil); return err })
			},
			"insert": func() error { return now.Insert(key, []byte("now"), time.Hour) },
			"rewrite": func() error {
				return db.Update(func(t *kv.Txn) error {
					if _, err := t.Get(now, key); err != nil {
						return err
					}
					return t.Put(now, key, []byte("now"))
				})
			},
		} {
			err := read()
			if fault.KindOf(err) != fault.Unsupported || !strings.Contains(err.Error(), `row "k" of "rows" has format 2`) {
				t.Errorf("%s after %s: %v", way, name, err)
			}
		}
		if v, err := later.Get(key); err != nil || string(v) != "later" {
			t.Errorf("after %s: %q, %v", name, v, err)
		}
	}
}

// Rows of the first release have no format in them.
func TestRowsWithoutAFormatHaveTheFirst(t *testing.T) {
	dir := t.TempDir()
	raw, err := badger.Open(badger.DefaultOptions(dir).WithLogger(nil))
	if err != nil {
		t.Fatal(err)
	}
	err = raw.Update(func(tx *badger.Txn) error { return tx.Set([]byte("rows\x00k"), []byte("v")) })
	if cerr := raw.Close(); err != nil || cerr != nil {
		t.Fatal(err, cerr)
	}
	db := open(t, dir)
	if v, err := db.Bucket("rows").Get([]byte("k")); err != nil || string(v) != "v" {
		t.Errorf("%q, %v", v, err)
	}
	if err := db.Bucket("rows").Put([]byte("new"), nil); err != nil {
		t.Error(err)
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if raw, err = badger.Open(badger.DefaultOptions(dir).WithLogger(nil)); err != nil {
		t.Fatal(err)
	}
	defer raw.Close()
	err = raw.View(func(tx *badger.Txn) error {
		item, err := tx.Get([]byte("rows\x00new"))
		if err == nil && item.UserMeta() != 1 {
			t.Errorf("a new row has format %d, want 1", item.UserMeta())
		}
		return err
	})
	if err != nil {
		t.Error(err)
	}
}

func TestNewerFormatsAreNotWrittenBeforeTheCommit(t *testing.T) {
	db := open(t, t.TempDir())
	defer db.Close()
	defer compat.Hold(0)
	const next = compat.Writes + 1
	rows, key := db.Bucket("rows"), []byte("k")
	for name, put := range map[string]func() error{
		"put":     func() error { return rows.WithFormat(next).Put(key, nil) },
		"put ttl": func() error { return rows.WithFormat(next).PutTTL(key, nil, time.Hour) },
		"import":  func() error { return db.Import([]kv.StoredRow{{Key: []byte("rows\x00k"), Format: next}}) },
	} {
		compat.Hold(compat.Writes)
		if err := rows.Put(key, []byte("old")); err != nil {
			t.Fatal(err)
		}
		if err := put(); fault.KindOf(err) != fault.Conflict || !strings.Contains(err.Error(), "rollout commit") {
			t.Errorf("%s before the commit: %v", name, err)
		}
		if got, err := rows.Get(key); string(got) != "old" {
			t.Errorf("%s changed the row to %q: %v", name, got, err)
		}
		compat.Hold(0)
		if err := put(); err != nil {
			t.Errorf("%s after the commit: %v", name, err)
		}
	}
}
