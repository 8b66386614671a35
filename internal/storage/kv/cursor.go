package kv

import (
	"bytes"

	"github.com/streamgate/streamgate/internal/fault"
)

// Cursor finds rows of a bucket in key order, in a snapshot of the database. It is not safe for
// concurrent use.
type Cursor struct {
	rows  Rows
	b     *Bucket
	value []byte
}

// Cursor calls fn with a cursor, which is only valid inside fn. Many look-ups with one cursor are
// much cheaper than one Scan each.
func (b *Bucket) Cursor(fn func(*Cursor) error) error {
	return b.db.Snapshot(func(l *Snapshot) error { return fn(l.Cursor(b)) })
}

// Snapshot is a snapshot of a database. It is not safe for concurrent use.
type Snapshot struct {
	txn     Reader
	cursors []*Cursor
}

// Snapshot calls fn with a snapshot of all buckets, which is only valid inside fn.
func (db *DB) Snapshot(fn func(*Snapshot) error) error {
	return fault.Wrap("internal/storage/kv.Snapshot", db.engine.View(func(t Reader) error {
		l := &Snapshot{txn: t}
		defer func() {
			for _, c := range l.cursors {
				c.rows.Close()
			}
		}()
		return fn(l)
	}))
}

// Cursor returns the snapshot's cursor for a bucket, the same one each time.
func (l *Snapshot) Cursor(b *Bucket) *Cursor {
	for _, c := range l.cursors {
		if c.b == b {
			return c
		}
	}
	c := &Cursor{rows: l.txn.Rows(b.prefix, false), b: b} // Badger would read a hundred values ahead for each look-up
	l.cursors = append(l.cursors, c)
	return c
}

// Seek returns the first row at or after from with the prefix, nil if there is none. Key and
// value are valid until the next call.
func (c *Cursor) Seek(prefix, from []byte) (key, value []byte, err error) {
	c.rows.Seek(c.b.key(from))
	return c.row(prefix)
}

// Next returns the next row with the prefix, nil if there is none.
func (c *Cursor) Next(prefix []byte) (key, value []byte, err error) {
	if c.rows.Row() == nil {
		return nil, nil, c.rows.Err()
	}
	c.rows.Next()
	return c.row(prefix)
}

func (c *Cursor) row(prefix []byte) (key, value []byte, err error) {
	r := c.rows.Row()
	if r == nil {
		return nil, nil, c.rows.Err()
	}
	if key = r.Key()[len(c.b.prefix):]; !bytes.HasPrefix(key, prefix) {
		return nil, nil, nil
	}
	if err := c.b.check(r); err != nil {
		return nil, nil, err
	}
	err = r.Value(func(v []byte) error {
		c.value = append(c.value[:0], v...)
		return nil
	})
	if err != nil {
		return nil, nil, err
	}
	return key, c.value, nil
}
