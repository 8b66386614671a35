package keylimit

import "time"

// Outcome is how a request for a key has ended.
type Outcome int

// The key may be sent after Due and Held.
const (
	Due     Outcome = iota
	Held            // it became due while the request waited
	Refused         // it would take longer than MaxHold
	Left            // the request ended first
)

// Await holds a request until the key of a window is due. Sleep returns false if the request ends first.
//
// A player that buffers far ahead requests many keys at once, and repeats the requests that take too long. So the keys
// that a session waits for become due in the order of playback, not of their requests.
func (l Limit) Await(window int, sleep func(time.Duration) bool) Outcome {
	begun := time.Now()
	hold, ok := l.Wait(begun, window)
	if !ok {
		return Refused
	}
	if hold == 0 {
		return Due
	}
	for {
		now := time.Now()
		pause, ok := l.nextCheck(now, window)
		if ok && pause == 0 {
			return Held
		}
		if !ok || now.Add(pause).Sub(begun) > MaxHold {
			l.Leave(now, window)
			return Refused
		}
		if !sleep(pause) {
			l.Leave(time.Now(), window)
			return Left
		}
	}
}

// nextCheck returns 0 if the key of a window is due, and otherwise how long it cannot be. It returns false if the
// session has forgotten the window.
func (l Limit) nextCheck(now time.Time, window int) (pause time.Duration, ok bool) {
	q := l.session
	q.mu.Lock()
	defer q.mu.Unlock()
	now = q.advance(now)
	nextTurn := q.sortTurns(now)
	i := q.find(window)
	if i < 0 {
		return 0, false
	}
	if q.reservations[i].turn.After(now) {
		return nextTurn.Sub(now), true // it may be first by then, if others leave
	}
	return q.remaining(now, window), true
}
