package kv

import (
	"bytes"
	"errors"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/compat"
)

// conflictTries bounds how often Update repeats a transaction after a write conflict. Only
// concurrent writers of the same row conflict, so a few tries are enough.
const conflictTries = 16

// Update runs fn in one transaction over any buckets and commits it. It repeats fn after a
// conflict with another writer, so fn must have no other effects. If the disk is full, it fails
// with Unavailable and writes nothing.
func (db *DB) Update(fn func(*Txn) error) error {
	for try := 1; ; try++ {
		t := &Txn{}
		err := db.engine.Update(func(w Writer) error {
			t.txn = w
			if t.own = fn(t); t.own != nil {
				return t.own
			}
			return db.checkSpace("internal/storage/kv.Update", t.needs(db.reserve))
		})
		switch {
		case errors.Is(err, ErrConflict): // found by the commit, or when fn read a row
			if try < conflictTries {
				continue
			}
			return fault.Wrap("internal/storage/kv.Update", err)
		case t.own != nil:
			return fault.Wrap("internal/storage/kv.Update", err)
		case err == nil && t.priority != Normal: // other writes may still fail
		case t.puts || t.deletes || t.txn == nil: // nil if the transaction did not begin
			db.noteWrite(err)
		}
		return fault.Wrap("internal/storage/kv.Update", err)
	}
}

// Update is Update of the bucket's database.
func (b *Bucket) Update(fn func(*Txn) error) error { return b.db.Update(fn) }

// Txn is a transaction inside Update. It is not safe for concurrent use.
type Txn struct {
	txn           Writer
	puts, deletes bool
	priority      Priority
	own           error // returned by fn
}

// SetPriority lets the transaction use a part of the reserve. It is for small writes that playback, the
// end of access or a backup depends on.
func (t *Txn) SetPriority(p Priority) { t.priority = p }

// needs returns how much free disk space the transaction requires.
func (t *Txn) needs(reserve int64) int64 {
	switch {
	case t.puts:
		return reserve - int64(t.priority)*(reserve/deleteShare)
	case t.deletes:
		return reserve / deleteShare
	}
	return 0
}

// Get returns a copy of the value, NotFound if there is none.
func (t *Txn) Get(b *Bucket, key []byte) (value []byte, err error) {
	r, err := t.txn.Get(b.key(key))
	if err == nil {
		err = b.check(r)
	}
	if err == nil {
		err = r.Value(func(v []byte) error {
			value = bytes.Clone(v)
			return nil
		})
	}
	return value, fault.Wrap("internal/storage/kv.Get", err)
}

// Put sets a value.
func (t *Txn) Put(b *Bucket, key, value []byte) error {
	return t.put(b, key, value, time.Time{})
}

// PutTTL sets a value that expires after ttl, at most two seconds later.
func (t *Txn) PutTTL(b *Bucket, key, value []byte, ttl time.Duration) error {
	return t.put(b, key, value, time.Now().Add(ttl))
}

func (t *Txn) put(b *Bucket, key, value []byte, expires time.Time) error {
	if most := b.db.maxValue; most > 0 && len(value) >= most {
		return fault.New("internal/storage/kv.Put", fault.TooLarge, "value is %d bytes, limit %d in memory", len(value), most)
	}
	return fault.Wrap("internal/storage/kv.Put", t.putRow(b.key(key), value, b.format, expires))
}

// putRow writes every row, and refuses formats that are not switched on.
func (t *Txn) putRow(key, value []byte, format byte, expires time.Time) error {
	if !compat.Enabled(int(format)) {
		bucket, _, _ := bytes.Cut(key, []byte{0})
		return compat.ErrHeld(fmt.Sprintf("format %d of %q", format, bucket))
	}
	t.puts = true
	return t.txn.Put(key, value, format, expires)
}

// Delete removes a key. It is no error if the key is missing.
func (t *Txn) Delete(b *Bucket, key []byte) error {
	t.deletes = true
	return fault.Wrap("internal/storage/kv.Delete", t.txn.Delete(b.key(key)))
}
