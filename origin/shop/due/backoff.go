package due

import (
	"context"
	"time"
)

// Backoff is a pause that doubles after each failure, between two limits. It has no state, because the outbox stores
// its own.
type Backoff struct{ Min, Max time.Duration }

// After returns the pause that follows another, or the first for 0.
func (b Backoff) After(last time.Duration) time.Duration { return min(max(2*last, b.Min), b.Max) }

// AfterFailing returns the pause after failures that have lasted so long. The last pause was about half of that.
func (b Backoff) AfterFailing(lasted time.Duration) time.Duration { return b.After(lasted / 2) }

// Retry calls try until it reports that it is done, once more after each pause up to Max. It gives up when ctx ends.
func (b Backoff) Retry(ctx context.Context, try func() (done bool)) {
	var pause time.Duration
	for !try() && pause < b.Max {
		pause = b.After(pause)
		if !Signal(nil).sleep(ctx, pause) {
			return
		}
	}
}

// Pause is how far something is in a Backoff. The zero value is no pause.
type Pause struct {
	Until  time.Time
	length time.Duration
}

// Extend begins the next pause.
func (p *Pause) Extend(now time.Time, b Backoff) {
	p.length = b.After(p.length)
	p.Until = now.Add(p.length)
}
