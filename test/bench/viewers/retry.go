package main

import (
	"cmp"
	"math/rand/v2"
	"strconv"
	"time"
)

// Delays of the watch page between attempts to open a session (web/player/src/session/session.ts).
const (
	firstDelay = time.Second
	maxDelay   = 15 * time.Second
)

// retry spaces a viewer's attempts to open a session as the watch page does.
type retry struct{ delay time.Duration }

// after returns how long to wait after a refusal with this Retry-After header, which may be empty.
func (r *retry) after(header string) time.Duration {
	r.delay = cmp.Or(r.delay, firstDelay)
	wait := r.delay + rand.N(time.Second)
	if seconds, err := strconv.Atoi(header); err == nil && seconds > 0 {
		wait = max(wait, time.Duration(seconds)*time.Second+rand.N(time.Second))
	}
	r.delay = min(2*r.delay, maxDelay)
	return wait
}
