// Package keylimit limits how far ahead of playback a session can fetch content keys, and how many
// keys of a video a wallet can fetch across its sessions. A revoked player can still decrypt
// everything it has keys for, so it gets a few at once, and the others little faster than it plays.
//
// A player that fills its buffer takes each key as soon as it is due, and would then have to wait after a seek. So each
// session has a reserve that only urgent requests may use. It refills with turns that nobody waits for, which leaves
// the long-run pace as it is.
//
// A viewer who seeks requests many keys but waits for few, so requests that are cancelled while they wait do not count.
// x/time/rate cannot do that.
//
// The limit per wallet exists because anybody can open many sessions, each with its own burst.
//
// These alternatives were rejected. Only a limit per wallet: two devices would delay each other. Fewer sessions per
// wallet: an attacker opens them in sequence. A cluster-wide limit: a remote request per key, to prevent one burst per
// edge.
package keylimit

import "time"

const (
	// burst is how many windows a session gets at once: the current one, and three for its buffer.
	burst = 4
	// reserve is how many more it gets with urgent requests: two for each of six seeks.
	reserve = 12
	// lead is how much faster than playback keys become due, so that a player whose clock runs
	// fast does not stall.
	lead = 1.25
	// MaxSpeed is the fastest playback for which a session gets keys in time. The limit of its wallet
	// stays the same.
	MaxSpeed = 2
	// maxRemembered limits the remembered windows of a session. Requesting the key of a remembered
	// window again costs nothing. With the default segments, they cover a buffer of more than a minute.
	maxRemembered = 20
	// MaxHold is the longest time for which an early request for a key is held. A request that
	// would have to wait longer is refused. A player that buffers a minute ahead waits less for its last key.
	MaxHold = 45 * time.Second
)

// Limit is the key limit of one session. Safe for concurrent use.
type Limit struct {
	session *queue
	wallet  *queue // shared by the wallet's sessions; nil without a wallet; locked after session
	urgent  bool
}

// NewLimit returns the limit of a session without a wallet, for key windows of the given length.
func NewLimit(window time.Duration) Limit {
	q := newQueue(window, 1, 0, maxRemembered)
	q.bucket.mostReserved = reserve
	return Limit{session: q}
}

// Urgent returns the limit for a request that may use the session's reserve. The limit of the wallet still applies.
func (l Limit) Urgent() Limit {
	l.urgent = true
	return l
}

// SetSpeed makes the session's keys due as fast as a viewer needs them who plays at this speed,
// from 1 to MaxSpeed.
func (l Limit) SetSpeed(now time.Time, speed float64) {
	l.session.mu.Lock()
	defer l.session.mu.Unlock()
	b := &l.session.bucket
	b.fill(now)
	b.aSecond = l.session.normal * min(max(speed, 1), MaxSpeed)
}

// Wait returns how long to hold a request for a window's key. Repeating the request does not
// shorten the wait. Wait returns false if it would exceed MaxHold; the request then uses up
// nothing.
func (l Limit) Wait(now time.Time, window int) (hold time.Duration, ok bool) {
	l.session.mu.Lock()
	defer l.session.mu.Unlock()
	now = l.session.advance(now)
	if l.session.isDue(now, window) {
		return 0, true
	}

	if hold, ok = l.session.wait(now, window, 0); !ok {
		return 0, false
	}
	if l.urgent && l.session.expedite(now, window) {
		hold = 0
	}
	if l.wallet == nil {
		return hold, true
	}

	l.wallet.mu.Lock()
	defer l.wallet.mu.Unlock()
	walletHold, ok := l.wallet.wait(now, window, hold)
	if !ok {
		l.session.leave(now, window)
		return 0, false
	}
	l.session.delay(window, now.Add(walletHold))
	return l.session.remaining(now, window), true
}

// Leave ends a request that got no key, for example because the viewer has moved elsewhere in the
// video. If no other request waits for the window, its place becomes free.
func (l Limit) Leave(now time.Time, window int) {
	l.session.mu.Lock()
	defer l.session.mu.Unlock()
	now = l.session.advance(now)
	if l.session.isDue(now, window) {
		return // the session can still fetch the key, so the wallet has spent its turn too
	}
	l.session.leave(now, window)
	if l.wallet != nil {
		l.wallet.mu.Lock()
		defer l.wallet.mu.Unlock()
		l.wallet.leave(now, window)
	}
}
