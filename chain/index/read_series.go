package index

import (
	"github.com/holiman/uint256"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// reader reads a snapshot of the index.
type reader struct {
	store    *store
	snapshot *kv.Snapshot
}

// read calls fn with a reader that is valid until fn returns.
func (s *store) read(fn func(*reader) error) error {
	return s.db.Snapshot(func(l *kv.Snapshot) error { return fn(&reader{s, l}) })
}

func (e *reader) wallets() *kv.Cursor { return e.snapshot.Cursor(e.store.wallets) }
func (e *reader) tokens() *kv.Cursor  { return e.snapshot.Cursor(e.store.tokens) }
func (e *reader) amounts() *kv.Cursor { return e.snapshot.Cursor(e.store.amounts) }
func (e *reader) moves() *kv.Cursor   { return e.snapshot.Cursor(e.store.transfers) }

// walk passes the entries of a subject up to a position to fn, newest first, until fn returns
// false.
func walk(c *kv.Cursor, subject []byte, upTo position, fn func(*entry) bool) error {
	key, value, err := c.Seek(subject, rowKey(subject, upTo.block, ^uint16(0)))
	for ; key != nil && err == nil; key, value, err = c.Next(subject) {
		first, ok := blockOfKey(key, len(subject))
		if !ok {
			return fault.As("chain/index.walk", fault.Corrupt, errMalformedRow)
		}
		entries, err := decodeRow(value, first)
		if err != nil {
			return fault.As("chain/index.walk", fault.Corrupt, err)
		}
		for i := len(entries) - 1; i >= 0; i-- {
			if !entries[i].at.isAfter(upTo) && !fn(&entries[i]) {
				return nil
			}
		}
	}
	return err
}

// latest returns a subject's newest entry up to a position, false if there is none.
func latest(c *kv.Cursor, subject []byte, upTo position) (out entry, ok bool, err error) {
	err = walk(c, subject, upTo, func(e *entry) bool {
		out, ok = *e, true
		return false
	})
	return out, ok, err
}

// ownerAt returns who owns a token at a position; zero if unknown.
func (e *reader) ownerAt(slot uint32, id *uint256.Int, ranges []entry, upTo position) (ownership, error) {
	own, ok, err := latest(e.tokens(), tokenKey(slot, id), upTo)
	if r := latestRange(ranges, id, upTo); r != nil && (!ok || r.at.isAfter(own.at)) {
		own = *r
	}
	return ownership{own.to, own.at}, err
}
