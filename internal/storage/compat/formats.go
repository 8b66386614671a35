package compat

import (
	"sync/atomic"

	"github.com/streamgate/streamgate/internal/fault"
)

// The data formats of this release. One number covers everything that nodes store: 1 is that of the first
// release. A new format of a row or a file takes the number of the data format that introduces it.
const (
	Reads             = 7 // the newest that it can read
	Writes            = 7 // from its first start
	WritesAfterCommit = 7 // once its rollout is committed, or at once without node.staged_upgrades
)

// The formats of the rows that do not have the first one.
const (
	ShowSegments   = 3
	Passes         = 4 // claim links, passkeys, sales, expiring gifts and changes to passes
	Shows          = 5
	Videos         = 6
	SealedCaptions = 7 // the text of generated captions
)

// hold belongs to the process, so that no database or file can be opened without it.
var hold atomic.Int64

// Hold keeps formats newer than the given one off in this process, while its release can still be undone.
// 0 switches all on.
func Hold(format int) { hold.Store(int64(format)) }

// Held reports whether this process runs a release that can still be undone.
func Held() bool { return hold.Load() != 0 }

// Enabled reports whether a format may be written. Package kv asks before it writes any row.
func Enabled(format int) bool {
	newest := hold.Load()
	return newest == 0 || int64(format) <= newest
}

// ErrHeld returns the Conflict for something that stays off until the commit. What names it in the message.
func ErrHeld(what string) error {
	return fault.New("internal/storage/compat.Hold", fault.Conflict,
		"%s stays off until the rollout is committed, because the previous release cannot read it: run 'streamgate cluster rollout commit'", what)
}
