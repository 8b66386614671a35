package keylimit

import (
	"slices"
	"sync"
	"time"
)

// queue decides when the key of each window is due.
type queue struct {
	limit  int     // of remembered windows
	normal float64 // keys that become due each second at normal speed

	mu           sync.Mutex // guards the rest; callers of the methods hold it
	bucket       bucket
	reservations []reservation // newest last
}

// reservation is the slot of a window in the queue.
type reservation struct {
	window   int
	due      time.Time // when the key may be given
	requests int       // those that have not left without the key
}

// newQueue returns a queue for several devices that play key windows of the given length. Spare is
// how many windows it allows at once in addition to the bursts of the devices.
func newQueue(window time.Duration, devices, spare, limit int) *queue {
	normal := float64(devices) * lead / window.Seconds()
	return &queue{limit: limit, normal: normal, bucket: bucket{aSecond: normal, most: float64(devices*burst + spare)}}
}

// wait returns how long to hold a request, but at least atLeast. It returns false if that is
// longer than MaxHold.
func (q *queue) wait(now time.Time, window int, atLeast time.Duration) (hold time.Duration, ok bool) {
	if i := q.find(window); i >= 0 {
		q.reservations[i].requests++
		return max(q.reservations[i].due.Sub(now), atLeast), true
	}
	if hold = max(q.bucket.take(now), atLeast); hold > MaxHold {
		q.bucket.giveBack(now)
		return 0, false
	}
	if len(q.reservations) == q.limit {
		q.reservations = slices.Delete(q.reservations, 0, 1)
	}
	q.reservations = append(q.reservations, reservation{window, now.Add(hold), 1})
	return hold, true
}

// isDue reports whether the queue knows the window and its key is due.
func (q *queue) isDue(now time.Time, window int) bool {
	i := q.find(window)
	return i >= 0 && !now.Before(q.reservations[i].due)
}

// delay moves the due time of a window to due, if that is later.
func (q *queue) delay(window int, due time.Time) {
	if i := q.find(window); i >= 0 && q.reservations[i].due.Before(due) {
		q.reservations[i].due = due
	}
}

// leave ends a request without a key. If it was the last one for its window and the key is not due
// yet, the place becomes free.
func (q *queue) leave(now time.Time, window int) {
	i := q.find(window)
	if i < 0 {
		return
	}
	p := &q.reservations[i]
	if p.requests--; p.requests == 0 && !p.due.Before(now) {
		q.bucket.giveBack(now)
		q.reservations = slices.Delete(q.reservations, i, i+1)
	}
}

func (q *queue) find(window int) int {
	return slices.IndexFunc(q.reservations, func(p reservation) bool { return p.window == window })
}
