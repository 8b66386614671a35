package sponsor

import (
	"time"

	"github.com/streamgate/streamgate/internal/storage/kv"
)

// keepRows is how long a day's sums are kept, and a transaction whose outcome stays unknown.
const keepRows = 7 * 24 * time.Hour

// Store keeps the rows of a Ledger.
type Store interface {
	// Get fails with fault.NotFound for an unknown key.
	Get(key []byte) ([]byte, error)
	Scan(prefix, from []byte, fn func(key, value []byte) (bool, error)) error
	// Write durably sets all rows or none. A nil value deletes its row.
	Write(rows map[string][]byte) error
}

// Bucket is a Store in a database.
type Bucket struct{ *kv.Bucket }

// Write implements Store.
func (b Bucket) Write(rows map[string][]byte) error {
	return b.Update(func(t *kv.Txn) (err error) {
		for key, value := range rows {
			if value == nil {
				err = t.Delete(b.Bucket, []byte(key))
			} else {
				err = t.PutTTL(b.Bucket, []byte(key), value, keepRows)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
}
