package outbox

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"time"

	"github.com/cenkalti/backoff/v7"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

const (
	// firstPause and maxPause are the shortest and longest pause before events are sent again.
	firstPause, maxPause = 100 * time.Millisecond, 5 * time.Second
	sendTimeout          = time.Minute
	// maxBytes limits the events in a request, without their receipts.
	maxBytes = 256 << 10
	// maxFailed is how many batches in a row may fail before the next pause.
	maxFailed = 4
)

// Origins keeps events for the creators. An *edge/content/upstream.Client implements it.
type Origins interface {
	// KeepEvents sends each event to the origin that has its video. It returns which events are done:
	// on the disk of an origin, or of a video that no origin has any more. The error says why others
	// are not.
	KeepEvents(ctx context.Context, events []model.Event) (done []bool, err error)
}

// send sends new events at once, and those that failed again and again, until ctx ends.
func (o *Outbox) send(ctx context.Context) {
	var newest, oldest uint64 // the last event that was tried, and where the next attempt to send old ones begins
	var retryAt time.Time     // zero if no event has failed
	pauses := backoff.ExponentialBackOff{InitialInterval: firstPause, Multiplier: 2, MaxInterval: maxPause}
	for ctx.Err() == nil {
		next, _, err := o.sendNext(ctx, newest)
		if err != nil && retryAt.IsZero() {
			retryAt = time.Now().Add(pauses.NextBackOff())
			if ctx.Err() == nil {
				o.Log.Warn("events are queued until their origin is reachable", zap.Error(err))
			}
		}
		if next != newest {
			newest = next
			continue
		}
		var retry <-chan time.Time
		if !retryAt.IsZero() {
			retry = time.After(time.Until(retryAt))
		}
		select {
		case <-o.written:
		case <-retry:
			if o.sendOld(ctx, &oldest) {
				retryAt = time.Time{}
				pauses.Reset()
				continue
			}
			retryAt = time.Now().Add(pauses.NextBackOff())
		case <-ctx.Done():
		}
	}
}

// sendOld sends the events after a number until several batches in a row have failed. The next call
// continues there, so that events of one origin do not keep back those of others. It returns true if
// no event is left.
func (o *Outbox) sendOld(ctx context.Context, at *uint64) bool {
	for failed := 0; failed < maxFailed && ctx.Err() == nil; {
		next, done, err := o.sendNext(ctx, *at)
		if next == *at {
			empty := *at == 0 && err == nil
			*at = 0
			return empty
		}
		*at = next
		if done > 0 {
			failed = 0
		} else {
			failed++
		}
	}
	return false
}

// sendNext sends the next events after a number. It returns the number of the last one, and how many
// are done.
func (o *Outbox) sendNext(ctx context.Context, after uint64) (last uint64, done int, err error) {
	keys, events, err := o.read(after)
	if err != nil || len(events) == 0 {
		return after, 0, err
	}
	done, err = o.sendBatch(ctx, keys, events)
	return binary.BigEndian.Uint64(keys[len(keys)-1]), done, err
}

// read returns the oldest events after a number, with their receipts.
func (o *Outbox) read(after uint64) (keys [][]byte, events []model.Event, err error) {
	const op = "edge/reports/outbox.read"
	bytes := 0
	var damaged [][]byte
	err = o.rows.Scan(nil, binary.BigEndian.AppendUint64(nil, after+1), func(key, value []byte) (bool, error) {
		var e model.Event
		if json.Unmarshal(value, &e) != nil || len(key) < 8 {
			damaged = append(damaged, append([]byte(nil), key...))
			return len(damaged) < model.MaxEvents, nil
		}
		keys, events = append(keys, append([]byte(nil), key...)), append(events, e)
		bytes += len(value)
		return len(events) < model.MaxEvents && bytes < maxBytes, nil
	})
	if len(damaged) > 0 {
		o.Log.Error("events are corrupt on this node's disk and cannot be sent to an origin", zap.Int("events", len(damaged)))
		if _, derr := o.remove(damaged, nil); err == nil {
			err = derr
		}
		if err == nil && len(events) == 0 {
			return o.read(after) // intact ones may follow
		}
	}
	for i, key := range keys {
		if len(key) == 8 {
			continue
		}
		raw, gerr := o.Receipts.Get(key[8:])
		if gerr != nil {
			continue // expired: the event is still true
		}
		if e, werr := withReceipt(events[i], raw); werr == nil {
			events[i] = e
		}
	}
	return keys, events, fault.Wrap(op, err)
}

// sendBatch sends events, and removes those that are done from the disk.
func (o *Outbox) sendBatch(ctx context.Context, keys [][]byte, events []model.Event) (removed int, err error) {
	ctx, cancel := context.WithTimeout(ctx, sendTimeout)
	defer cancel()
	done, failed := o.Origins.KeepEvents(ctx, events)
	// If this fails, the events are sent again, which does no harm.
	removed, err = o.remove(keys, done)
	if err != nil {
		return 0, fault.Wrap("edge/reports/outbox.sendBatch", err)
	}
	return removed, failed
}

// remove removes rows from the disk: those that are done, or all if done is nil.
func (o *Outbox) remove(keys [][]byte, done []bool) (removed int, err error) {
	err = o.DB.Update(func(t *kv.Txn) error {
		removed = 0
		for i, key := range keys {
			if done != nil && !done[i] {
				continue
			}
			if err := t.Delete(o.rows, key); err != nil {
				return err
			}
			removed++
		}
		return nil
	})
	if err != nil {
		return 0, err
	}
	o.mu.Lock()
	o.stored -= removed
	o.mu.Unlock()
	return removed, nil
}
