package kv

import (
	"errors"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
)

// Bucket is a namespace of a database. Names must not contain a zero byte.
type Bucket struct {
	db     *DB
	prefix []byte
	format byte // of written rows, and the newest that can be read
}

// Bucket returns a bucket with rows of the first format. It does not access the database.
func (db *DB) Bucket(name string) *Bucket {
	return &Bucket{db: db, prefix: append([]byte(name), 0), format: compat.First}
}

// WithFormat returns the same bucket for a caller that writes rows of a format and reads all
// formats up to it. Reading a row of a newer format fails with Unsupported. Writing fails with
// Conflict unless the format is compat.Enabled.
func (b *Bucket) WithFormat(format byte) *Bucket {
	return &Bucket{db: b.db, prefix: b.prefix, format: format}
}

// check fails if the caller cannot read a row's format, which is 0 in rows of the first release.
func (b *Bucket) check(r Row) error {
	if r.Format() <= b.format {
		return nil
	}
	name, key := b.prefix[:len(b.prefix)-1], r.Key()[len(b.prefix):]
	return compat.Check(fmt.Sprintf("row %.80q of %q", key, name), int(r.Format()), int(b.format))
}

func (b *Bucket) key(k []byte) []byte {
	out := make([]byte, 0, len(b.prefix)+len(k))
	return append(append(out, b.prefix...), k...)
}

// Get returns a copy of the value, NotFound if there is none.
func (b *Bucket) Get(key []byte) ([]byte, error) {
	var out []byte
	err := b.View(key, func(v []byte) error {
		out = append([]byte(nil), v...)
		return nil
	})
	return out, err
}

// View calls fn with the value in place; fn must not keep it.
func (b *Bucket) View(key []byte, fn func([]byte) error) error {
	return fault.Wrap("internal/storage/kv.View", b.db.engine.ViewRow(b.key(key), func(r Row) error {
		if err := b.check(r); err != nil {
			return err
		}
		return r.Value(fn)
	}))
}

// Put sets a value.
func (b *Bucket) Put(key, value []byte) error {
	return b.db.Update(func(t *Txn) error { return t.Put(b, key, value) })
}

// PutAll sets each key to the value at the same place, all or none.
func (b *Bucket) PutAll(keys, values [][]byte) error {
	return b.db.Update(func(t *Txn) error {
		for i, key := range keys {
			if err := t.Put(b, key, values[i]); err != nil {
				return err
			}
		}
		return nil
	})
}

// PutTTL sets a value that expires after ttl.
func (b *Bucket) PutTTL(key, value []byte, ttl time.Duration) error {
	return b.db.Update(func(t *Txn) error { return t.PutTTL(b, key, value, ttl) })
}

// Insert sets a value if the key is missing, and fails with Conflict otherwise. Exactly one of
// several concurrent callers succeeds.
func (b *Bucket) Insert(key, value []byte, ttl time.Duration) error {
	return b.db.Update(func(t *Txn) error {
		switch _, err := t.Get(b, key); {
		case err == nil:
			return fault.New("internal/storage/kv.Insert", fault.Conflict, "key exists")
		case fault.KindOf(err) != fault.NotFound:
			return err
		}
		return t.PutTTL(b, key, value, ttl)
	})
}

// Delete removes a key. It is no error if the key is missing.
func (b *Bucket) Delete(key []byte) error {
	return b.db.Update(func(t *Txn) error { return t.Delete(b, key) })
}

// Purge deletes a key, and its values from the files of an embedded database. No other key may begin with it. Other
// calls wait meanwhile, so it is for migrations at the start.
func (b *Bucket) Purge(key []byte) error {
	if b.db.purge == nil {
		return b.Delete(key)
	}
	return fault.Wrap("internal/storage/kv.Purge", b.db.purge(b.key(key)))
}

// Has reports whether a key exists, without reading its value.
func (b *Bucket) Has(key []byte) (bool, error) {
	_, err := b.Size(key)
	if fault.KindOf(err) == fault.NotFound && err != nil {
		return false, nil
	}
	return err == nil, err
}

// Size returns the length of a value in bytes, NotFound if there is none. For values of some
// kilobytes and more it can be an estimate, a few bytes off.
func (b *Bucket) Size(key []byte) (int64, error) {
	var n int64
	err := b.db.engine.ViewRow(b.key(key), func(r Row) error {
		n = r.Size()
		return nil
	})
	return n, fault.Wrap("internal/storage/kv.Size", err)
}

// Scan calls fn for each key with the prefix, in ascending order, until fn returns false. It
// starts at from (inclusive, nil for the first key). Key and value are only valid inside fn.
func (b *Bucket) Scan(prefix, from []byte, fn func(key, value []byte) (bool, error)) error {
	return b.scan(b.db.engine.View, prefix, from, fn)
}

// ScanAll is Scan for all rows of a large bucket, which can take longer than a transaction may.
func (b *Bucket) ScanAll(fn func(key, value []byte) (bool, error)) error {
	return b.scan(b.db.engine.ViewAll, nil, nil, fn)
}

func (b *Bucket) scan(view func(func(Reader) error) error, prefix, from []byte, fn func(key, value []byte) (bool, error)) error {
	return fault.Wrap("internal/storage/kv.Scan", view(func(t Reader) error {
		start := b.key(prefix)
		rows := t.Rows(start, true)
		defer rows.Close()
		if from != nil {
			start = b.key(from)
		}
		var r Row
		var more bool
		var own error
		read := func(v []byte) error { // one for all rows, because it is on the heap
			more, own = fn(r.Key()[len(b.prefix):], v)
			return nil
		}
		for rows.Seek(start); ; rows.Next() {
			if r = rows.Row(); r == nil {
				return rows.Err()
			}
			if err := b.check(r); err != nil {
				return err
			}
			err := r.Value(read)
			if err = errors.Join(own, err); err != nil || !more {
				return err
			}
		}
	}))
}

// Sizes calls fn with each key and the Size of its value, without reading values. The key is
// only valid inside fn.
func (b *Bucket) Sizes(fn func(key []byte, size int64)) error {
	return fault.Wrap("internal/storage/kv.Sizes", b.db.engine.View(func(t Reader) error {
		rows := t.Rows(b.prefix, false)
		defer rows.Close()
		for rows.Seek(b.prefix); ; rows.Next() {
			r := rows.Row()
			if r == nil {
				return rows.Err()
			}
			fn(r.Key()[len(b.prefix):], r.Size())
		}
	}))
}
