package index

import (
	"bytes"
	"slices"

	"github.com/streamgate/streamgate/internal/storage/kv"
)

// sweepRows is how many unused rows are deleted at a time.
const sweepRows = 5_000

// sweeper is the position of the deletion. Continuing there avoids iterating over deleted rows,
// which the database keeps as tombstones for a while.
type sweeper struct {
	slot   []byte
	bucket int
	from   []byte
}

// deleteRows deletes some unused rows and reports whether there were any.
func (x *Index) deleteRows() (bool, error) {
	var slot []byte
	err := x.store.deadSlots.Scan(nil, nil, func(key, _ []byte) (bool, error) {
		slot = slices.Clone(key)
		return false, nil
	})
	if err != nil || slot == nil {
		return false, err
	}
	if !bytes.Equal(x.sweeper.slot, slot) {
		x.sweeper = sweeper{slot: slot, from: slot}
	}
	all := x.store.series()
	if x.sweeper.bucket == len(all) {
		return true, x.store.commit(update{drop: []row{{bucket: x.store.deadSlots, key: slot}}})
	}
	bucket := all[x.sweeper.bucket]
	var dead []row
	err = bucket.Cursor(func(c *kv.Cursor) error {
		key, _, err := c.Seek(slot, x.sweeper.from)
		for ; key != nil && err == nil && len(dead) < sweepRows; key, _, err = c.Next(slot) {
			dead = append(dead, row{bucket: bucket, key: slices.Clone(key)})
		}
		return err
	})
	if err == nil && len(dead) > 0 {
		x.sweeper.from = dead[len(dead)-1].key
		err = x.store.commit(update{drop: dead})
	} else if err == nil {
		x.sweeper.bucket, x.sweeper.from = x.sweeper.bucket+1, slot
	}
	return true, err
}
