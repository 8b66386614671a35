package event

import (
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxRead is how many events After reads at most.
const maxRead = 1000

// After returns up to limit events that came after the one with an id, oldest first, and the id after
// which to continue: that of the last event read, whether it matches or not. An empty id stands for the
// beginning. If next is id, there are no more events.
func (s *Stream) After(id string, f Filter, limit int) (events []model.Event, next string, err error) {
	const op = "origin/events/event.After"
	after := uint64(0)
	if id != "" {
		if after, err = NumberOf(id); err != nil {
			return nil, id, err
		}
	}

	next, read := id, 0
	err = s.scan(after, func(one stored) (bool, error) {
		if read == maxRead || len(events) == limit {
			return false, nil
		}
		e, err := one.decode()
		if err != nil {
			return false, err
		}
		read, next = read+1, e.ID
		if f.Matches(e) {
			events = append(events, e)
		}
		return true, nil
	})
	for i := range events {
		events[i].Data = s.restore(events[i].Data)
	}
	return events, next, fault.Wrap(op, err)
}

// Get returns the event with an id, NotFound if it was deleted.
func (s *Stream) Get(id string) (e model.Event, err error) {
	const op = "origin/events/event.Get"
	n, err := NumberOf(id)
	if err != nil {
		return e, err
	}
	raw, err := s.events.Get(numberKey(n))
	if err != nil {
		return e, fault.Wrap(op, err)
	}
	if e, err = s.decode(n, raw); err != nil {
		return e, err
	}
	e.Data = s.restore(e.Data)
	return e, nil
}
