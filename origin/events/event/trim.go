package event

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	trimInterval = time.Minute
	// trimBatch is how many events are deleted in one transaction, so that new ones need not wait.
	trimBatch = 500
)

// Run deletes old events until ctx ends.
func (s *Stream) Run(ctx context.Context) error {
	tick := time.NewTicker(trimInterval)
	defer tick.Stop()
	for {
		if err := s.Trim(ctx); err != nil && ctx.Err() == nil {
			s.cfg.Log.Warn("old events not deleted", zap.Error(err))
		}
		select {
		case <-tick.C:
		case <-ctx.Done():
			return nil
		}
	}
}

// Trim deletes the events that are older than Config.Keep, and the oldest ones above Config.MaxBytes. Unsent events about
// sales count towards neither: they stay for KeepUnsent, up to Config.MaxUnsent of them.
func (s *Stream) Trim(ctx context.Context) error {
	const op = "origin/events/event.Trim"
	var t trimming
	for !t.isDone {
		if ctx.Err() != nil {
			return nil
		}
		if err := s.trim(&t); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return fault.Wrap(op, s.expireCertificates())
}

// trimming is how far a call of Trim has come.
type trimming struct {
	next        uint64   // the first event that it has not examined
	spared      []uint64 // oldest first
	sparedBytes int64
	isDone      bool
}

// trim examines up to trimBatch events.
func (s *Stream) trim(t *trimming) error {
	s.writing.Lock()
	defer s.writing.Unlock()

	now := s.cfg.Now()
	oldest, oldestUnsent := firstSince(now.Add(-s.cfg.Keep)), firstSince(now.Add(-KeepUnsent))
	bytes := s.size.Bytes - t.sparedBytes
	var numbers []uint64
	examined := 0
	err := s.events.Scan(nil, numberKey(t.next), func(key, value []byte) (bool, error) {
		n := binary.BigEndian.Uint64(key)
		if (n >= oldest && bytes <= s.cfg.MaxBytes) || examined == trimBatch {
			return false, nil
		}
		examined++
		t.next = n + 1
		bytes -= rowBytes(value)

		e, err := s.decode(n, value)
		if n >= oldestUnsent && e.Type.IsAboutSale() && s.cfg.IsUnsent(e) {
			t.spared = append(t.spared, n)
			t.sparedBytes += rowBytes(value)
		} else {
			numbers = append(numbers, n)
		}
		return true, err
	})
	if err != nil {
		return err
	}
	t.isDone = examined < trimBatch

	excess := max(0, len(t.spared)-s.cfg.MaxUnsent)
	numbers = append(numbers, t.spared[:excess]...)
	t.spared = t.spared[excess:]

	if err := s.announce(numbers); err != nil {
		return err
	}
	_, err = s.delete(numbers)
	return err
}

// announce calls Config.Expiring. It comes before the deletion, so that a crash hides no loss.
func (s *Stream) announce(numbers []uint64) error {
	raws, err := s.read(numbers)
	if err != nil {
		return err
	}

	var events []model.Event
	for n, raw := range raws {
		e, err := s.decode(n, raw)
		if err != nil {
			return err
		}
		events = append(events, e)
	}
	s.cfg.Expiring(events)
	return nil
}

// delete deletes events in one transaction, and returns how many. The caller holds s.writing.
func (s *Stream) delete(numbers []uint64) (deleted int, err error) {
	if len(numbers) == 0 {
		return 0, nil
	}
	s.forgetTail()
	raws, err := s.read(numbers)
	if err != nil {
		return 0, err
	}
	var next size
	err = s.cfg.DB.Update(func(t *kv.Txn) error {
		next = s.size // set on every run, because a transaction may run again
		for n, raw := range raws {
			next.Events--
			next.Bytes -= rowBytes(raw)
			if err := s.remove(t, n, raw); err != nil {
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
		return 0, err
	}
	s.size = next
	return len(raws), nil
}

// remove deletes an event from all buckets.
func (s *Stream) remove(t *kv.Txn, number uint64, raw []byte) error {
	if err := t.Delete(s.events, numberKey(number)); err != nil {
		return err
	}
	var e model.Event
	if err := json.Unmarshal(raw, &e); err != nil {
		return fault.As("origin/events/event.remove", fault.Corrupt, err)
	}
	if err := t.Delete(s.keys, []byte(e.Key)); err != nil {
		return err
	}
	for _, l := range listsOf(e) {
		if err := t.Delete(s.index, l.at(number)); err != nil {
			return err
		}
	}
	return nil
}
