// Package sharedtimer multiplexes thousands of timers onto a single runtime timer.
//
// When a timer that was reset expires, Go's runtime scans all timers of that processor. quic-go
// resets one for almost every packet, so each additional timer makes every packet more expensive,
// however distant its deadline.
//
// Session deadlines share one timer, without rounding, and HTTP/3 idle timeouts another. The scans take over 4 % of an
// edge's CPU time with three timers per viewer, and 2.5 % with one. In return, changing a deadline takes a shared lock;
// requests do not. A timing wheel would wake an idle edge and round deadlines, and a sweep every second would end
// rights up to a second late.
package sharedtimer

import (
	"container/heap"
	"sync"
	"time"
)

// Clock rings alarms. The zero value is ready, and it has no goroutine between them. Safe for concurrent use.
type Clock struct {
	mu    sync.Mutex // guards the rest, and the alarms
	set   byTime
	timer *time.Timer // not later than the first alarm; nil until there is one
}

// Alarm is like the time.Timer of time.AfterFunc. Safe for concurrent use.
type Alarm struct {
	clock *Clock
	ring  func()
	at    time.Time
	index int // in clock.set, or unset
}

const unset = -1

// AfterFunc calls ring in its own goroutine after d.
func (c *Clock) AfterFunc(d time.Duration, ring func()) *Alarm {
	a := &Alarm{clock: c, ring: ring, index: unset}
	a.Reset(d)
	return a
}

// Reset makes the alarm ring after d instead, or again if it has rung or was stopped.
func (a *Alarm) Reset(d time.Duration) {
	c := a.clock
	c.mu.Lock()
	defer c.mu.Unlock()
	a.at = time.Now().Add(d)
	if a.index == unset {
		heap.Push(&c.set, a)
	} else {
		heap.Fix(&c.set, a.index)
	}
	switch {
	case c.timer == nil:
		c.timer = time.AfterFunc(d, c.ringDue)
	case a.index == 0:
		c.timer.Reset(d)
	}
}

// Stop keeps the alarm from ringing. It does not wait for one that has begun to ring.
func (a *Alarm) Stop() {
	c := a.clock
	c.mu.Lock()
	defer c.mu.Unlock()
	if a.index != unset {
		heap.Remove(&c.set, a.index)
	}
	if len(c.set) == 0 {
		c.timer.Stop()
	}
}

// ringDue rings the alarms whose time has come, and sets the timer for the next one.
func (c *Clock) ringDue() {
	c.mu.Lock()
	defer c.mu.Unlock()
	for now := time.Now(); len(c.set) > 0; heap.Pop(&c.set) {
		first := c.set[0]
		if first.at.After(now) {
			c.timer.Reset(time.Until(first.at))
			return
		}
		go first.ring()
	}
}

// byTime implements heap.Interface.
type byTime []*Alarm

func (h *byTime) Len() int           { return len(*h) }
func (h *byTime) Less(i, j int) bool { return (*h)[i].at.Before((*h)[j].at) }

func (h *byTime) Swap(i, j int) {
	s := *h
	s[i], s[j] = s[j], s[i]
	s[i].index, s[j].index = i, j
}

func (h *byTime) Push(x any) {
	a := x.(*Alarm)
	a.index = len(*h)
	*h = append(*h, a)
}

func (h *byTime) Pop() any {
	s, last := *h, len(*h)-1
	a := s[last]
	s[last], a.index = nil, unset
	*h = s[:last]
	return a
}
