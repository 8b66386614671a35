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

// Trim deletes the events that are older than Config.Keep, and the oldest ones above Config.MaxBytes.
func (s *Stream) Trim(ctx context.Context) error {
	for ctx.Err() == nil {
		n, err := s.trim()
		if err == nil && n < trimBatch {
			err = s.expireCertificates()
		}
		if err != nil || n < trimBatch {
			return fault.Wrap("origin/events/event.Trim", err)
		}
	}
	return nil
}

// trim deletes up to trimBatch events.
func (s *Stream) trim() (deleted int, err error) {
	s.writing.Lock()
	defer s.writing.Unlock()
	oldest, bytes := firstSince(s.cfg.Now().Add(-s.cfg.Keep)), s.size.Bytes
	var numbers []uint64
	err = s.events.Scan(nil, nil, func(key, value []byte) (bool, error) {
		n := binary.BigEndian.Uint64(key)
		if n >= oldest && bytes <= s.cfg.MaxBytes || len(numbers) == trimBatch {
			return false, nil
		}
		numbers = append(numbers, n)
		bytes -= rowBytes(value)
		return true, nil
	})
	if err != nil {
		return 0, err
	}
	return s.delete(numbers)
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
