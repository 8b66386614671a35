package event

import (
	"cmp"
	"encoding/binary"
	"slices"
	"sync"

	"github.com/streamgate/streamgate/internal/model"
)

// tailLength is a few batches of edges' reports. Followers that keep up read no further back.
const tailLength = 2048

// tail has the newest events, so that the stream's followers share one decoding and need no query.
type tail struct {
	after  uint64   // it has all events with a higher number
	events []stored // their elements never change
}

type stored struct {
	number uint64
	decode func() (model.Event, error)
}

func (s *Stream) storedAs(number uint64, raw []byte) stored {
	return stored{number, sync.OnceValues(func() (model.Event, error) { return s.decode(number, raw) })}
}

// add appends at least one event.
func (t *tail) add(events []stored) {
	if len(t.events) == 0 {
		t.after = events[0].number - 1
	}

	t.events = append(t.events, events...)
	if excess := len(t.events) - tailLength; excess > 0 {
		t.after, t.events = t.events[excess-1].number, t.events[excess:]
	}
}

// forgetTail makes readers ask the database, which may differ.
func (s *Stream) forgetTail() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.tail = tail{}
}

// scan calls visit with the events after a number, until it returns false or an error.
func (s *Stream) scan(after uint64, visit func(stored) (bool, error)) error {
	s.mu.Lock()
	last, newest := s.last, s.tail
	s.mu.Unlock()

	switch {
	case after >= last:
		return nil
	case len(newest.events) == 0 || after < newest.after:
		return s.events.Scan(nil, numberKey(after+1), func(key, value []byte) (bool, error) {
			n := binary.BigEndian.Uint64(key)
			if n > last {
				return false, nil
			}
			return visit(stored{n, func() (model.Event, error) { return s.decode(n, value) }})
		})
	}

	first, _ := slices.BinarySearchFunc(newest.events, after+1, func(e stored, n uint64) int { return cmp.Compare(e.number, n) })
	for _, e := range newest.events[first:] {
		if more, err := visit(e); err != nil || !more {
			return err
		}
	}
	return nil
}
