// Package fanout distributes an ordered list of entries, a feed, from the node that publishes it to
// every node that follows it.
//
// A Sender pushes new entries to one follower, in order and within a window, and retransmits them until
// they are acknowledged. The follower's Receiver also pulls from its cursor about once a second. Pushing
// makes it fast, pulling makes it reliable: whatever is lost, duplicated or reordered on the way, a
// Receiver returns the entries in order, and reports a Gap if it may have missed some, for example
// because the journal was wiped, truncated or pruned.
//
// The package does no I/O: sending is a function, and the time comes from outside.
package fanout

import "github.com/streamgate/streamgate/internal/model"

const (
	// BatchEntries and BatchBytes bound one batch. An entry larger than BatchBytes is sent alone and must
	// fit into codec.MaxBodyBytes.
	BatchEntries = 256
	BatchBytes   = 128 << 10
)

// Entry is one entry of a feed. Seq counts from 1 without holes.
type Entry struct {
	Seq     uint64
	Payload []byte
	// Trace is the W3C traceparent of the entry's cause, empty if there is none.
	Trace string
}

// Source is a feed as its publisher reads it. Safe for concurrent use.
type Source interface {
	// Generation is a random number that changes with the journal, and whenever readers may have missed
	// something. Never 0.
	Generation() uint64
	// Last returns the newest entry's number, 0 for an empty feed.
	Last() uint64
	// Read returns up to limit entries after a number, in order. If some of them were trimmed, the
	// first one is later than after+1, or Read fails with fault.Expired.
	Read(after uint64, limit int) ([]Entry, error)
	// View returns what the publisher knows of the feed's chain: nil for a feed without one, or while
	// there is no recent head. The journal must hold all entries up to the view's head before View
	// returns it. Entries above its Seq, and a generation newer than its own, are not sent yet.
	View() *model.ChainView
}

// Batch is a run of consecutive entries, possibly empty.
type Batch struct {
	Feed        string
	Generation  uint64
	Incarnation uint64 // of the publishing process
	After       uint64 // the entry before the first one
	Entries     []Entry
	Last        uint64 // newest entry up to View's head
	View        *model.ChainView
	// Reset says, in a page, that the follower cannot continue from its cursor. Check is then the
	// checksum of entry After, see Cursor.
	Reset bool
	Check uint64
	// Covered says, in a page, that from View's head on the feed includes all changes of the contracts
	// that the pull named.
	Covered bool
}

// end is the number of the batch's last entry.
func (b Batch) end() uint64 {
	if n := len(b.Entries); n > 0 {
		return b.Entries[n-1].Seq
	}
	return b.After
}

// inOrder reports whether the entries follow After without holes.
func (b Batch) inOrder() bool {
	for i, e := range b.Entries {
		if e.Seq != b.After+uint64(i)+1 {
			return false
		}
	}
	return true
}

// Ack says how far a follower has applied a feed.
type Ack struct {
	Feed        string
	Generation  uint64
	Incarnation uint64
	Seq         uint64
}

// Cursor is a follower's position in a feed, which it persists. The zero Cursor has never read the
// feed.
type Cursor struct {
	Generation  uint64
	Incarnation uint64
	Seq         uint64
	// Check is the CRC-64 of entry Seq's payload, 0 if there is none.
	Check uint64
}
