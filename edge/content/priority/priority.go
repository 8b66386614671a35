// Package priority puts the fetches that viewers wait for before prefetches, on an edge's way to the origins.
//
// A fetch is urgent while a viewer waits for it, and is never held back then. Any other fetch starts after the urgent
// ones that came before it. It does not wait for later ones, because a busy edge always has some. But once a viewer has
// waited for a second, the link is too slow for both: all other fetches are interrupted until that viewer is served.
package priority

import (
	"context"
	"sync"
	"time"
)

// lateAfter is half of a segment's duration, and several round trips between continents.
const lateAfter = time.Second

// Queue orders the fetches that share a link. Safe for concurrent use.
type Queue struct {
	mu      sync.Mutex // guards the rest, and the fields of each Fetch
	arrived uint64     // number of the newest urgency
	urgent  map[*Fetch]*urgency
	running map[*Fetch]context.CancelFunc
	changed chan struct{} // closed and replaced when a fetch becomes urgent, or ceases to be
}

// urgency lasts from the arrival of a fetch's first viewer until the last one leaves.
type urgency struct {
	number  uint64
	viewers int
	timer   *time.Timer
	late    bool
}

// NewQueue returns an empty queue.
func NewQueue() *Queue {
	return &Queue{urgent: map[*Fetch]*urgency{}, running: map[*Fetch]context.CancelFunc{}, changed: make(chan struct{})}
}

// Fetch is the fetch of one blob. For Urgent and Turn, nil stands for one that is always urgent.
type Fetch struct {
	queue *Queue
	done  bool
}

// Add returns a fetch without viewers. The caller must call Done.
func (q *Queue) Add() *Fetch { return &Fetch{queue: q} }

type contextKey struct{}

// With returns a context for Of.
func With(ctx context.Context, f *Fetch) context.Context {
	return context.WithValue(ctx, contextKey{}, f)
}

// Of returns the fetch of a context, or nil.
func Of(ctx context.Context) *Fetch {
	f, _ := ctx.Value(contextKey{}).(*Fetch)
	return f
}

// Join counts a viewer who waits for the fetch.
func (f *Fetch) Join() {
	q := f.queue
	q.mu.Lock()
	defer q.mu.Unlock()
	if f.done {
		return
	}

	if q.urgent[f] == nil {
		q.arrived++
		u := &urgency{number: q.arrived}
		u.timer = time.AfterFunc(lateAfter, func() { q.markLate(u) })
		q.urgent[f] = u
		q.wake()
	}
	q.urgent[f].viewers++
}

// Leave reverses Join.
func (f *Fetch) Leave() {
	q := f.queue
	q.mu.Lock()
	defer q.mu.Unlock()
	if f.done {
		return
	}

	q.urgent[f].viewers--
	if q.urgent[f].viewers == 0 {
		q.endUrgency(f)
		q.interrupt()
	}
}

// Done removes the fetch from its queue, whoever still waits for it.
func (f *Fetch) Done() {
	q := f.queue
	q.mu.Lock()
	defer q.mu.Unlock()

	f.done = true
	if q.urgent[f] != nil {
		q.endUrgency(f)
	}
}

// Urgent reports whether a viewer waits for the fetch.
func (f *Fetch) Urgent() bool {
	if f == nil {
		return true
	}

	f.queue.mu.Lock()
	defer f.queue.mu.Unlock()
	return f.queue.urgent[f] != nil
}

// AwaitUrgent returns when a viewer waits for the fetch, or ctx ends.
func (f *Fetch) AwaitUrgent(ctx context.Context) error {
	q := f.queue
	q.mu.Lock()
	defer q.mu.Unlock()

	for q.urgent[f] == nil && ctx.Err() == nil {
		q.sleep(ctx)
	}
	return ctx.Err()
}

// Turn waits until the fetch may use the link, or ctx ends. The context that it returns ends if the fetch must give
// way; the fetch then takes another turn. The caller calls end first.
func (f *Fetch) Turn(ctx context.Context) (turn context.Context, end func()) {
	if f == nil {
		return ctx, func() {}
	}
	q := f.queue
	q.mu.Lock()
	defer q.mu.Unlock()

	before := q.arrived
	for q.urgent[f] == nil && q.holdsBack(before) && ctx.Err() == nil {
		q.sleep(ctx)
	}

	turn, cancel := context.WithCancel(ctx)
	q.running[f] = cancel
	return turn, func() {
		q.mu.Lock()
		defer q.mu.Unlock()
		delete(q.running, f)
		cancel()
	}
}

func (q *Queue) markLate(u *urgency) {
	q.mu.Lock()
	defer q.mu.Unlock()
	u.late = true
	q.interrupt()
}

// The callers of the remaining methods hold q.mu.

// holdsBack reports whether an urgent fetch is late, or has a number up to this one.
func (q *Queue) holdsBack(number uint64) bool {
	for _, u := range q.urgent {
		if u.late || u.number <= number {
			return true
		}
	}
	return false
}

// interrupt ends the turns of all fetches without viewers, if an urgent one is late.
func (q *Queue) interrupt() {
	if !q.holdsBack(0) {
		return
	}

	for f, cancel := range q.running {
		if q.urgent[f] == nil {
			cancel()
		}
	}
}

func (q *Queue) endUrgency(f *Fetch) {
	q.urgent[f].timer.Stop()
	delete(q.urgent, f)
	q.wake()
}

func (q *Queue) wake() {
	close(q.changed)
	q.changed = make(chan struct{})
}

// sleep releases q.mu until the next change.
func (q *Queue) sleep(ctx context.Context) {
	changed := q.changed
	q.mu.Unlock()
	defer q.mu.Lock()

	select {
	case <-changed:
	case <-ctx.Done():
	}
}
