package kv

import (
	"bytes"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// StoredRow is a row of any bucket, as backups copy it.
type StoredRow struct {
	Key     []byte // begins with the name of the bucket and a zero byte
	Value   []byte
	Format  byte
	Expires time.Time // zero for never
}

// Bucket returns the name of the row's bucket.
func (r StoredRow) Bucket() string {
	name, _, _ := bytes.Cut(r.Key, []byte{0})
	return string(name)
}

// Export calls fn with the rows of a snapshot in the order of their keys, without the buckets for
// which skip returns true. A row is only valid inside fn.
func (db *DB) Export(skip func(bucket string) bool, fn func(StoredRow) error) error {
	const op = "internal/storage/kv.Export"
	return fault.Wrap(op, db.engine.ViewAll(func(t Reader) error {
		rows := t.Rows([]byte{}, true)
		defer rows.Close()
		rows.Seek([]byte{})
		last := ""
		for {
			r := rows.Row()
			if r == nil {
				return rows.Err()
			}
			row := StoredRow{Key: r.Key(), Format: r.Format(), Expires: r.Expires()}
			if b := row.Bucket(); b != last {
				if last = b; skip(b) {
					rows.Seek(append([]byte(b), 1)) // the first key after the bucket
					continue
				}
			}
			var own error
			err := r.Value(func(v []byte) error {
				row.Value = v
				own = fn(row)
				return nil
			})
			if own != nil {
				return own
			}
			if err != nil {
				return err
			}
			rows.Next()
		}
	}))
}

// importBytes limits the rows that Import writes in one transaction. Each counts rowBytes more than its key
// and value, because Badger also limits the number of rows, to some 26,000.
const importBytes, rowBytes = 1 << 20, 100

// Import writes rows as Export returned them. After a failure some may be written.
func (db *DB) Import(rows []StoredRow) error {
	for len(rows) > 0 {
		n := 0
		for size := 0; n < len(rows); n++ {
			if size += rowBytes + len(rows[n].Key) + len(rows[n].Value); n > 0 && size > importBytes {
				break
			}
		}
		err := db.Update(func(t *Txn) error {
			for _, r := range rows[:n] {
				if err := t.putRow(r.Key, r.Value, r.Format, r.Expires); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return fault.Wrap("internal/storage/kv.Import", err)
		}
		rows = rows[n:]
	}
	return nil
}
