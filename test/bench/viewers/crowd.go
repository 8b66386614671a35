package main

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// crowd runs the viewers.
type crowd struct {
	running sync.WaitGroup
	waiting atomic.Int64 // have no session yet

	mu     sync.Mutex // guards inside
	inside []visit    // in the order of admission
}

// visit is an admitted viewer.
type visit struct {
	at    time.Time
	leave func()
	left  chan struct{}
}

const (
	// One in waitingShare of all viewers, or minWaiting, may wait for admission. Further ones stay away, as if they were sent
	// to other edges: the handshakes of thousands would keep this one from filling up.
	waitingShare, minWaiting = 50, 10
	// lastCall is how long refused viewers may retry after the last one has arrived.
	lastCall = 3 * time.Second
	// leaveEvery is the time between two departures.
	leaveEvery = 2 * time.Millisecond
	poll       = 10 * time.Millisecond
)

// arrive starts viewers at an even pace, so that their requests are spread evenly too, until total of them have tried or
// their time is over. With real segments, it pauses while viewers are behind: newcomers who fill their buffers cause that
// long before the edge is full.
func (a *audience) arrive(ctx context.Context, total int) {
	r, c := a.report, &a.crowd
	each := a.o.join / time.Duration(a.o.viewers)
	next, checked, behind := time.Now(), time.Now(), false
	arrivals, stop := context.WithTimeout(ctx, each*time.Duration(total-r.offered)+lastCall)
	defer stop()
	for r.offered < total && until(arrivals, next) && arrivals.Err() == nil {
		if a.o.bitrate > 0 && time.Since(checked) > time.Second {
			checked, behind = time.Now(), r.behind()
		}
		if behind || c.waiting.Load() >= int64(max(minWaiting, a.o.viewers/waitingShare)) {
			next = time.Now().Add(poll)
			continue
		}
		next = next.Add(each)
		v := a.player(r.offered)
		r.offered++
		c.waiting.Add(1)
		c.running.Go(func() { c.run(ctx, arrivals, v) })
	}
	for c.waiting.Load() > 0 && until(ctx, time.Now().Add(poll)) { // ends soon after arrivals
	}
}

// run is a viewer's visit.
func (c *crowd) run(ctx, arrivals context.Context, v *player) {
	watching, leave := context.WithCancel(ctx)
	left := make(chan struct{})
	defer close(left)
	defer v.disconnect()
	defer leave()
	admitted := v.enter(watching, arrivals)
	if admitted {
		c.mu.Lock()
		c.inside = append(c.inside, visit{time.Now(), leave, left})
		c.mu.Unlock()
	}
	c.waiting.Add(-1)
	if admitted {
		v.watch(watching)
		v.leave(ctx)
	}
}

// watched returns the sum of the times that the present viewers have watched.
func (c *crowd) watched() (sum time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	for _, s := range c.inside {
		sum += time.Since(s.at)
	}
	return sum
}

// shrink makes all viewers but the first n close their sessions.
func (c *crowd) shrink(ctx context.Context, n int) {
	c.mu.Lock()
	n = min(n, len(c.inside))
	leaving := c.inside[n:]
	c.inside = c.inside[:n:n]
	c.mu.Unlock()
	for _, s := range leaving {
		s.leave()
		until(ctx, time.Now().Add(leaveEvery))
	}
	for _, s := range leaving {
		<-s.left
	}
}
