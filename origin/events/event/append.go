package event

import (
	"context"
	"encoding/json"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// maxData limits the data of an event. A receipt with its certificate has about 1,500 bytes.
	maxData = 16 << 10
	// writeBytes is how much is written in one transaction.
	writeBytes = 512 << 10
)

// Append writes events durably, in order. It ignores those whose key is in the stream. The events
// get their ID; their Key is required.
func (s *Stream) Append(ctx context.Context, events ...model.Event) error {
	const op = "origin/events/event.Append"
	for _, e := range events {
		if err := validate(op, e); err != nil {
			return err
		}
	}
	s.writing.Lock()
	defer s.writing.Unlock()
	for len(events) > 0 {
		if err := ctx.Err(); err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
		n, bytes := 0, 0
		for n < len(events) && (n == 0 || bytes < writeBytes) {
			bytes += len(events[n].Data)
			n++
		}
		if err := s.write(events[:n]); err != nil {
			return fault.Wrap(op, err)
		}
		events = events[n:]
	}
	return nil
}

func validate(op string, e model.Event) error {
	if e.Key == "" || len(e.Key) > 128 || e.Type == "" || len(e.Data) > maxData {
		return fault.New(op, fault.Invalid, "event %.40q: key of %d bytes, data of %d, limit %d", string(e.Type), len(e.Key), len(e.Data), maxData)
	}
	return nil
}

// write writes events in one transaction, with the same number of queries for any number of them. The caller holds s.writing.
func (s *Stream) write(events []model.Event) error {
	events, err := s.unseen(events)
	if err != nil || len(events) == 0 {
		return err
	}
	next, added := s.size, map[string]bool{}
	var written []stored
	err = s.cfg.DB.Update(func(t *kv.Txn) error {
		next = s.size // set on every run, because a transaction may run again
		clear(added)
		written = written[:0]
		if err := s.checkUnseen(t, events[0]); err != nil {
			return err
		}
		for _, e := range events {
			next.Last = max(next.Last+1, firstSince(s.cfg.Now()))
			e.ID = ""
			var err error
			if e.Data, err = s.shorten(t, e.Data, added); err != nil {
				return err
			}
			raw, err := json.Marshal(e)
			if err != nil {
				return fault.As("origin/events/event.write", fault.Invalid, err)
			}
			written = append(written, s.storedAs(next.Last, raw))
			next.Events++
			next.Bytes += rowBytes(raw)
			if err := s.put(t, next.Last, e, raw); err != nil {
				return err
			}
		}
		raw, err := json.Marshal(next)
		if err != nil {
			return err
		}
		return t.Put(s.state, sizeKey, raw)
	})
	if err != nil {
		s.forgetTail() // the commit may still happen
		return err
	}
	for hash := range added {
		s.known[hash] = s.cfg.Now()
	}
	s.size = next
	s.advance(next.Last, written)
	return nil
}

// unseen returns the events that are to be stored: those of no erased wallet whose keys are new. It reads all keys in
// one query. The caller holds s.writing.
func (s *Stream) unseen(events []model.Event) ([]model.Event, error) {
	refs := make([]kv.Ref, len(events))
	for i, e := range events {
		refs[i] = kv.Ref{Bucket: s.keys, Key: []byte(e.Key)}
	}
	seen := map[string]bool{}
	err := s.cfg.DB.Read(refs, func(i int, _ []byte, err error) error {
		seen[events[i].Key] = true
		return err
	})
	if err != nil {
		return nil, err
	}
	var out []model.Event
	for _, e := range events {
		if e, keep := s.afterErasure(e); keep && !seen[e.Key] {
			seen[e.Key] = true
			out = append(out, e)
		}
	}
	return out, nil
}

// checkUnseen fails if an event was stored after unseen looked for it. An earlier attempt at the same batch can time
// out and still commit; the sender then retries.
func (s *Stream) checkUnseen(t *kv.Txn, e model.Event) error {
	switch _, err := t.Get(s.keys, []byte(e.Key)); {
	case err == nil:
		return fault.New("origin/events/event.write", fault.Unavailable, "an earlier attempt stored event %q meanwhile: send the batch again", e.Key)
	case fault.KindOf(err) != fault.NotFound:
		return err
	}
	return nil
}

func (s *Stream) put(t *kv.Txn, number uint64, e model.Event, raw []byte) error {
	if err := t.Put(s.events, numberKey(number), raw); err != nil {
		return err
	}
	if err := t.Put(s.keys, []byte(e.Key), numberKey(number)); err != nil {
		return err
	}
	for _, l := range listsOf(e) {
		if err := t.Put(s.index, l.at(number), nil); err != nil {
			return err
		}
	}
	return nil
}

// rowBytes estimates what an event takes on disk, with its index.
func rowBytes(raw []byte) int64 { return int64(len(raw)) + 250 }
