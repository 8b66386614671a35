package keylimit

import (
	"cmp"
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
	latest       time.Time     // the latest time that a caller has passed in
}

// reservation is the slot of a window in the queue.
type reservation struct {
	window   int
	turn     time.Time // when this queue allows the key
	earliest time.Time // in a session's queue, the wallet's turn; in a wallet's, the turn of the first session to ask
	requests int       // those that have not left without the key
}

// due returns when the key may be given.
func (r reservation) due() time.Time {
	if r.earliest.After(r.turn) {
		return r.earliest
	}
	return r.turn
}

// newQueue returns a queue for several devices that play key windows of the given length. Spare is
// how many windows it allows at once in addition to the bursts of the devices.
func newQueue(window time.Duration, devices, spare, limit int) *queue {
	normal := float64(devices) * lead / window.Seconds()
	return &queue{limit: limit, normal: normal, bucket: bucket{aSecond: normal, most: float64(devices*burst + spare)}}
}

// advance returns now, or the later time of a caller that got the lock first. Otherwise, a turn that
// has passed could be given to another window.
func (q *queue) advance(now time.Time) time.Time {
	if now.After(q.latest) {
		q.latest = now
	}
	return q.latest
}

// wait returns how long a request must wait for its turn. It returns false if that is longer than
// MaxHold, or if the queue is full of keys that are not due yet. Elsewhere is how long the session
// holds the request, if this is the queue of its wallet.
func (q *queue) wait(now time.Time, window int, elsewhere time.Duration) (hold time.Duration, ok bool) {
	if i := q.find(window); i >= 0 {
		q.reservations[i].requests++
		return max(q.reservations[i].turn.Sub(now), 0), true
	}
	hold = q.bucket.take(now)
	if hold > MaxHold || !q.makeRoom(now) {
		q.bucket.giveBack(now)
		return 0, false
	}
	q.reservations = append(q.reservations, reservation{window, now.Add(hold), now.Add(elsewhere), 1})
	return hold, true
}

// expedite gives a waiting window its turn now, at the cost of the reserve. It reports whether it did.
func (q *queue) expedite(now time.Time, window int) bool {
	r := &q.reservations[q.find(window)]
	free := r.turn
	if !free.After(now) || !q.bucket.payFromReserve(now) {
		return false
	}

	r.turn = now
	q.moveUp(free)
	return true
}

// makeRoom forgets the oldest window that is due, if the queue is full. It returns false if there is none.
func (q *queue) makeRoom(now time.Time) bool {
	if len(q.reservations) < q.limit {
		return true
	}
	i := slices.IndexFunc(q.reservations, func(r reservation) bool { return !r.due().After(now) })
	if i >= 0 {
		q.reservations = slices.Delete(q.reservations, i, i+1)
	}
	return i >= 0
}

// remaining returns how long it is until the key of a known window is due.
func (q *queue) remaining(now time.Time, window int) time.Duration {
	return max(0, q.reservations[q.find(window)].due().Sub(now))
}

// isDue reports whether the queue knows the window and its key is due.
func (q *queue) isDue(now time.Time, window int) bool {
	i := q.find(window)
	return i >= 0 && !now.Before(q.reservations[i].due())
}

// delay keeps the key of a window back until earliest, whatever its turn.
func (q *queue) delay(window int, earliest time.Time) {
	if i := q.find(window); i >= 0 && q.reservations[i].earliest.Before(earliest) {
		q.reservations[i].earliest = earliest
	}
}

// leave ends a request without a key. If it was the last one for its window and the key is not due
// yet, the place becomes free.
func (q *queue) leave(now time.Time, window int) {
	i := q.find(window)
	if i < 0 {
		return
	}
	q.reservations[i].requests--
	left := q.reservations[i]
	if left.requests > 0 || left.due().Before(now) {
		return
	}
	q.bucket.giveBack(now)
	q.reservations = slices.Delete(q.reservations, i, i+1)
	if left.turn.After(now) {
		q.moveUp(left.turn)
	}
}

// moveUp fills a turn that has become free: each later window takes the turn before its own.
func (q *queue) moveUp(free time.Time) {
	later := q.after(free)
	slices.SortFunc(later, func(a, b *reservation) int { return a.turn.Compare(b.turn) })
	for _, r := range later {
		r.turn, free = free, r.turn
	}
}

// sortTurns gives the coming turns to the waiting windows in ascending order, which leaves the pace as it is. It
// returns the first of these turns.
func (q *queue) sortTurns(now time.Time) (first time.Time) {
	waiting := q.after(now)
	if len(waiting) == 0 {
		return now
	}
	turns := make([]time.Time, len(waiting))
	for i, r := range waiting {
		turns[i] = r.turn
	}
	slices.SortFunc(turns, time.Time.Compare)
	slices.SortFunc(waiting, func(a, b *reservation) int { return cmp.Compare(a.window, b.window) })
	for i, r := range waiting {
		r.turn = turns[i]
	}
	return turns[0]
}

// after returns the reservations whose turn is later than t.
func (q *queue) after(t time.Time) []*reservation {
	var later []*reservation
	for i := range q.reservations {
		if q.reservations[i].turn.After(t) {
			later = append(later, &q.reservations[i])
		}
	}
	return later
}

func (q *queue) find(window int) int {
	return slices.IndexFunc(q.reservations, func(p reservation) bool { return p.window == window })
}
