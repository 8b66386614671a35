package overload

import (
	"math/rand/v2"
	"time"
)

// A refusal costs almost as much as a segment, and with a new connection three times as much. So refused
// viewers return one after the other, no faster than the edge can refuse them again without delaying those
// who watch (doc.go).
const (
	// returning is how many of them return each second, for each processor.
	returning = 15
	// While there are few, they return after minRetry and up to maxSpread more, so that those who were
	// refused together do not return together.
	minRetry  = 2 * time.Second
	maxSpread = 8 * time.Second
	// maxRetry is the longest time. If more wait than can return in it, more return each second.
	maxRetry = 2 * time.Minute
)

// retrySchedule plans when refused viewers try again.
type retrySchedule struct {
	last time.Time // when the last one does
}

// next returns after how long the next refused viewer should try again, if so many may return each second.
func (r *retrySchedule) next(now time.Time, aSecond float64) time.Duration {
	if r.last.Before(now) {
		r.last = now
	}
	r.last = r.last.Add(time.Duration(float64(time.Second) / aSecond))
	wait := r.last.Sub(now)
	if wait > maxRetry {
		r.last = now.Add(maxRetry)
		wait = maxRetry - rand.N(maxRetry/2)
	}
	return max(wait, minRetry+rand.N(maxSpread))
}
