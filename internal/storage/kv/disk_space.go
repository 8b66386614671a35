package kv

import (
	"fmt"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/fault"
)

// DefaultReserve is the free disk space below which only writes with a Priority succeed. Badger writes
// through memory maps, so a full disk would kill the process with SIGBUS. Flushes and compactions after a
// commit need space too.
const DefaultReserve = 256 << 20

// deleteShare is the part of the reserve that deleting requires. Deletes write little, and must
// work below the reserve because they free space.
const deleteShare = 4

// Priority says how much of the reserve a transaction may use when the disk is full.
type Priority int

// The priorities. Each leaves room for the next, and the last leaves room for deletes.
const (
	Normal   Priority = iota // none of the reserve
	High                     // the first quarter
	Critical                 // the first half
)

// Free returns the free bytes on the disk of dir.
func Free(dir string) (int64, error) {
	var s unix.Statfs_t
	if err := unix.Statfs(dir, &s); err != nil {
		return 0, fault.As("internal/storage/kv.Free", fault.Unavailable, err)
	}
	return int64(s.Bavail) * s.Bsize, nil
}

// checkSpace fails if the disk has less than need free bytes.
func (db *DB) checkSpace(op string, need int64) error {
	if db.dir == "" {
		return nil
	}
	free, err := Free(db.dir)
	if err != nil {
		return fault.Wrap(op, err)
	}
	if free < need {
		return fault.Hide(op, fault.Unavailable, "the server's disk is full: try again later",
			fmt.Errorf("disk of %q is full: %d MiB free, want at least %d MiB", db.dir, free>>20, need>>20))
	}
	return nil
}

// WriteError returns the error of the last write, nil if it succeeded. If Run is running, it becomes
// nil soon after writing works again. Conflicts and errors of a transaction's own function do not
// count.
func (db *DB) WriteError() error {
	if t := db.trouble.Load(); t != nil {
		return *t
	}
	return nil
}

// noteWrite records the result of a write.
func (db *DB) noteWrite(err error) {
	switch {
	case err != nil:
		if db.trouble.Swap(&err) == nil {
			select {
			case db.failed <- struct{}{}:
			default:
			}
		}
	case db.trouble.Load() != nil: // avoids a store to a shared cache line for each write
		db.trouble.Store(nil)
	}
}

// ProbeBucket is the bucket in which a DB tests whether writing works.
const ProbeBucket = "kv/probe"

// probe tests whether writing works.
func (db *DB) probe() error {
	return fault.Wrap("internal/storage/kv.probe", db.Bucket(ProbeBucket).Put([]byte("probe"), nil))
}
