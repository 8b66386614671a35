package upstream

import (
	"context"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// restartTime is how long an origin may be away until requests that need it fail at once. A restart takes some
	// seconds. If origins share a database and the leader is killed, another one leads after up to 8 s.
	restartTime = 10 * time.Second
	// maxRestarts limits how long one request waits, as a multiple of restartTime, if origins fail again and again.
	maxRestarts = 2
	// tryEvery is the pause between two requests to an origin that is away. All others wait for their outcome.
	tryEvery = 100 * time.Millisecond
	// maxAwaiting is how many requests wait for an origin. Each has a goroutine, some without a viewer.
	maxAwaiting = 20_000
	// maxAwaitingBlocks is the same for blocks, which are counted separately. Each takes one of the cache's 256 fills, and
	// segments on disk need these as well.
	maxAwaitingBlocks = 128
)

// restarts lets requests wait while an origin starts again. Safe for concurrent use.
type restarts struct {
	left  func() time.Time // Config.Left
	limit time.Duration    // restartTime, except in tests

	mu       sync.Mutex // guards the rest
	away     time.Time  // the newest result of left. An origin that is back may not be in the view yet
	silent   map[model.NodeName]silence
	requests queue // all but those for blocks
	blocks   queue
	tried    time.Time     // when the last of the waiting requests was sent
	back     chan struct{} // closed when one of them has succeeded
}

// queue is how many requests wait, and how many may.
type queue struct{ waiting, most int }

// silence is when an origin has failed to respond, since its last response.
type silence struct{ first, last time.Time }

func newRestarts(left func() time.Time) *restarts {
	if left == nil {
		left = func() time.Time { return time.Time{} }
	}
	return &restarts{left: left, limit: restartTime, silent: map[model.NodeName]silence{}, back: make(chan struct{}),
		requests: queue{most: maxAwaiting}, blocks: queue{most: maxAwaitingBlocks}}
}

// record records whether an origin has responded, with whatever status.
func (r *restarts) record(origin model.NodeName, responded bool, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if responded {
		delete(r.silent, origin)
		return
	}
	s := r.silent[origin]
	if now.Sub(s.last) > r.limit { // nobody has asked it for a while, so it may have been back
		s.first = now
	}
	s.last = now
	r.silent[origin] = s
}

// until returns the time until which it is worth waiting for an origin. The caller holds r.mu.
func (r *restarts) until() time.Time {
	if at := r.left(); at.After(r.away) {
		r.away = at
	}
	newest := r.away
	for _, s := range r.silent {
		if s.first.After(newest) {
			newest = s.first
		}
	}
	return newest.Add(r.limit)
}

// await calls try until it succeeds, fails for another reason than an origin that does not respond, or no origin is
// expected back. Meanwhile, the request waits in q.
func (c *Client) await(ctx context.Context, q *queue, try func() error) error {
	err := try()
	begun := time.Now() // not earlier: on a slow link, the transfer itself may have taken long
	for c.restarts.wait(ctx, c.keys.life, q, begun, err) {
		if err = try(); fault.KindOf(err) != fault.Unavailable {
			c.restarts.succeeded()
		}
	}
	return err
}

// wait waits after a failure of a request, which first failed at begun. It returns false if the caller should not send
// it again.
func (r *restarts) wait(ctx, life context.Context, q *queue, begun time.Time, err error) bool {
	if fault.KindOf(err) != fault.Unavailable {
		return false
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if q.waiting >= q.most {
		return false
	}
	q.waiting++
	defer func() { q.waiting-- }()
	for ctx.Err() == nil && life.Err() == nil {
		now, until, turn := time.Now(), r.until(), r.tried.Add(tryEvery)
		if !now.Before(until) || now.Sub(begun) >= maxRestarts*r.limit {
			return false
		}
		if !now.Before(turn) {
			r.tried = now
			return true
		}
		if r.sleep(ctx, life, turn.Sub(now)) {
			return true
		}
	}
	return false
}

// sleep releases r.mu for a while. It returns true at once when a request has succeeded.
func (r *restarts) sleep(ctx, life context.Context, d time.Duration) (succeeded bool) {
	back := r.back
	r.mu.Unlock()
	defer r.mu.Lock()
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-back:
		return true
	case <-t.C:
	case <-ctx.Done():
	case <-life.Done():
	}
	return false
}

// succeeded sends all requests that wait.
func (r *restarts) succeeded() {
	r.mu.Lock()
	defer r.mu.Unlock()
	close(r.back)
	r.back = make(chan struct{})
}
