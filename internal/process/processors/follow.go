package processors

import (
	"context"
	"runtime"
	"time"
)

const interval = 100 * time.Millisecond

// Follower adapts GOMAXPROCS to what this process uses. Make it with NewFollower, and only one in a
// process.
type Follower struct {
	on    chan bool
	meter func() (used float64, delay time.Duration)
}

// NewFollower returns a Follower that is off.
func NewFollower() *Follower { return &Follower{on: make(chan bool, 1), meter: newMeter()} }

// Turn turns it on or off. It does not block. Not for concurrent use.
func (f *Follower) Turn(on bool) {
	select {
	case <-f.on: // Run has not seen the last value
	default:
	}
	f.on <- on
}

// Run works until ctx ends, and then gives the process all processors again.
func (f *Follower) Run(ctx context.Context) {
	tick := time.NewTicker(interval)
	tick.Stop()
	defer tick.Stop()
	defer restore()
	var need need
	for {
		select {
		case <-ctx.Done():
			return
		case on := <-f.on:
			restore()
			if !on {
				tick.Stop()
				continue
			}
			need = newNeed(runtime.GOMAXPROCS(0))
			f.meter()
			tick.Reset(interval)
		case <-tick.C:
			used, delay := f.meter()
			if hurrying() {
				delay = veryLate
			}
			if n := need.after(used, delay); n != runtime.GOMAXPROCS(0) {
				full.Store(int64(need.most))
				runtime.GOMAXPROCS(n) // stops all goroutines for some microseconds
			}
		}
	}
}

// newMeter returns a function that measures since its last call: how many processors the process used,
// and the 95th percentile of the scheduling delay.
func newMeter() func() (float64, time.Duration) {
	at, was, delay := time.Now(), Used(), NewDelay()
	return func() (float64, time.Duration) {
		now, all := time.Now(), Used()
		used := (all - was).Seconds() / now.Sub(at).Seconds()
		at, was = now, all
		return used, delay.P95()
	}
}

// restore gives the process all processors again.
func restore() {
	if full.Load() > 0 {
		runtime.SetDefaultGOMAXPROCS()
		full.Store(0)
	}
}
