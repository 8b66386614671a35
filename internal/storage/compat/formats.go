package compat

import (
	"sync/atomic"

	"github.com/streamgate/streamgate/internal/fault"
)

// The data formats of this release. One number covers everything that nodes store: 1 is that of the first
// release. A new format of a row or a file takes the number of the data format that introduces it.
const (
	Reads             = 7 // the newest that it can read
	Writes            = 2 // from its first start
	WritesAfterCommit = 7 // once its rollout is committed, or at once without node.staged_upgrades
)

// Shows is the format of the rows of shows, including those of their videos.
const Shows = 3

// Passes is the format of claim links, passkeys, sales, expiring gifts and changes to passes.
const Passes = 4

// AV1 is the format of a video with an AV1 ladder, which an older origin would drop from its manifest.
const AV1 = 4

// ShowSettings is the format of an open show that has its own pause limit or the key of an earlier show, or that
// rehearses without a start time. An older origin would end it early, refuse its encoder, or broadcast its rehearsal.
const ShowSettings = 5

// Tracing is the format of a traced video. An older origin would hand out the secrets of its key windows as their keys.
const Tracing = 5

// KeptFiles is the format of a video that keeps an earlier file for tracing, and of a replacement that is to keep one.
// An older origin would delete that file after a day.
const KeptFiles = 6

// SealedCaptions is the format of the text of generated captions, which an older origin would take for WebVTT.
const SealedCaptions = 7

// hold belongs to the process, so that no database or file can be opened without it.
var hold atomic.Int64

// Hold keeps formats newer than the given one off in this process, while its release can still be undone.
// 0 switches all on.
func Hold(format int) { hold.Store(int64(format)) }

// Held reports whether this process runs a release that can still be undone.
func Held() bool { return hold.Load() != 0 }

// Enabled reports whether a format may be written. Code with a new format writes the old one until then.
func Enabled(format int) bool {
	newest := hold.Load()
	return newest == 0 || int64(format) <= newest
}

// ErrHeld returns the Conflict for something that stays off until the commit. What names it in the message.
func ErrHeld(what string) error {
	return fault.New("internal/storage/compat.Hold", fault.Conflict,
		"%s stays off until the rollout is committed, because the previous release cannot read it: run 'streamgate cluster rollout commit'", what)
}
