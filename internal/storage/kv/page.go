package kv

import (
	"bytes"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// pageBytes and pageRows limit what Page returns, except for a single larger row.
	pageBytes, pageRows = 4 << 20, 2000
)

func (r StoredRow) clone() StoredRow {
	r.Key, r.Value = bytes.Clone(r.Key), bytes.Clone(r.Value)
	return r
}

func stored(r Row) (out StoredRow, err error) {
	out = StoredRow{Key: r.Key(), Format: r.Format(), Expires: r.Expires()}
	err = r.Value(func(v []byte) error {
		out.Value = v
		out = out.clone()
		return nil
	})
	return out, err
}

// Page returns some rows of a bucket in the order of their keys, from a key on and before another one, which both
// are StoredRow.Key or nil. Next is where the next page begins, nil after the last one.
func (db *DB) Page(bucket string, from, until []byte) (rows []StoredRow, next []byte, err error) {
	prefix := append([]byte(bucket), 0)
	if from == nil {
		from = prefix
	}
	err = db.engine.View(func(t Reader) error {
		found := t.Rows(prefix, true)
		defer found.Close()
		size := 0
		for found.Seek(from); ; found.Next() {
			r := found.Row()
			if r == nil {
				return found.Err()
			}
			if until != nil && bytes.Compare(r.Key(), until) >= 0 {
				return nil
			}
			if len(rows) == pageRows || size > pageBytes {
				next = bytes.Clone(r.Key())
				return nil
			}
			row, err := stored(r)
			if err != nil {
				return err
			}
			rows = append(rows, row)
			size += len(row.Key) + len(row.Value)
		}
	})
	return rows, next, fault.Wrap("internal/storage/kv.Page", err)
}

// Buckets returns the names of all buckets that have rows, in order.
func (db *DB) Buckets() (names []string, err error) {
	err = db.engine.View(func(t Reader) error {
		rows := t.Rows([]byte{}, false)
		defer rows.Close()
		for rows.Seek([]byte{}); ; {
			r := rows.Row()
			if r == nil {
				return rows.Err()
			}
			name := StoredRow{Key: r.Key()}.Bucket()
			names = append(names, name)
			rows.Seek(append([]byte(name), 1)) // the first key after the bucket
		}
	})
	return names, fault.Wrap("internal/storage/kv.Buckets", err)
}

// Find returns the rows with some keys, which are StoredRow.Key, in the order of the keys. Missing rows are left out.
func (db *DB) Find(keys [][]byte) ([]StoredRow, error) {
	found := make([]StoredRow, len(keys))
	err := db.engine.ViewRows(keys, func(i int, r Row) (err error) {
		found[i], err = stored(r)
		return err
	})
	return slices.DeleteFunc(found, func(r StoredRow) bool { return r.Key == nil }), fault.Wrap("internal/storage/kv.Find", err)
}

// Remove deletes rows of any bucket by their StoredRow.Key.
func (db *DB) Remove(keys [][]byte) error {
	for len(keys) > 0 {
		n := min(len(keys), pageRows)
		err := db.Update(func(t *Txn) error {
			t.deletes = true
			for _, key := range keys[:n] {
				if err := t.txn.Delete(key); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return fault.Wrap("internal/storage/kv.Remove", err)
		}
		keys = keys[n:]
	}
	return nil
}
