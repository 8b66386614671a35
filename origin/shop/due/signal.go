package due

import (
	"cmp"
	"context"
	"time"
)

// Signal wakes one goroutine. It remembers that, if the goroutine is not asleep.
type Signal chan struct{}

// NewSignal returns a Signal that nobody has woken.
func NewSignal() Signal { return make(Signal, 1) }

// Wake never blocks, so the caller may hold any lock.
func (s Signal) Wake() {
	select {
	case s <- struct{}{}:
	default:
	}
}

// sleep waits for some time or for Wake, and reports whether ctx is still alive.
func (s Signal) sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-ctx.Done():
	case <-s:
	case <-time.After(d):
	}
	return ctx.Err() == nil
}

// Repeat calls job now, and then every b.Max until ctx ends. After a failure it backs off from b.Min instead. early ends
// a pause, and may be nil.
func Repeat(ctx context.Context, b Backoff, early Signal, job func(context.Context) error) {
	var retry time.Duration
	for ctx.Err() == nil {
		if job(ctx) == nil {
			retry = 0
		} else {
			retry = b.After(retry)
		}
		early.sleep(ctx, cmp.Or(retry, b.Max))
	}
}
