package kv

import (
	"github.com/streamgate/streamgate/internal/fault"
)

// Ref is the key of a row in a bucket.
type Ref struct {
	Bucket *Bucket
	Key    []byte
}

// Read calls fn with the values of those rows that exist, and their places in refs, in any order. All are from one
// snapshot, and are read together: from a server this is as fast as one row. Err says that the row has a newer format.
// Fn must not keep the value, nor use the database.
func (db *DB) Read(refs []Ref, fn func(i int, value []byte, err error) error) error {
	keys := make([][]byte, len(refs))
	for i, r := range refs {
		keys[i] = r.Bucket.key(r.Key)
	}
	return fault.Wrap("internal/storage/kv.Read", db.engine.ViewRows(keys, func(i int, r Row) error {
		if err := refs[i].Bucket.check(r); err != nil {
			return fn(i, nil, err)
		}
		return r.Value(func(v []byte) error { return fn(i, v, nil) })
	}))
}

// Read is Read of the bucket's database.
func (b *Bucket) Read(refs []Ref, fn func(i int, value []byte, err error) error) error {
	return b.db.Read(refs, fn)
}

// Folders returns the different names between a prefix and the next slash in the keys of the bucket, in ascending order.
// It reads one row for each.
func (b *Bucket) Folders(prefix []byte) ([]string, error) {
	var out []string
	start := b.key(prefix)
	err := b.db.engine.ViewFolders(start, func(name []byte) { out = append(out, string(name)) })
	return out, fault.Wrap("internal/storage/kv.Folders", err)
}
