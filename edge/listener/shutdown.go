package listener

import (
	"cmp"
	"context"
	"sync"
	"sync/atomic"
	"time"

	"go.uber.org/zap"
)

const (
	// stopTimeout is how long requests under way may take to finish.
	stopTimeout = 2 * time.Second
	// flushTime lets the last bytes reach viewers after their handlers have returned: a few
	// round trips.
	flushTime = 500 * time.Millisecond
)

// server is that of HTTP/1.1 and HTTP/2, or that of HTTP/3.
type server interface {
	Shutdown(context.Context) error
	Close() error
}

// shutDown stops the servers, first gracefully (GOAWAY, no new requests), then by force. It calls
// cancel to end the requests that are still under way.
func (l *Listener) shutDown(servers *sync.WaitGroup, all []server, cancel func()) {
	timeout := cmp.Or(l.StopTimeout, stopTimeout)
	ctx, done := context.WithTimeout(context.Background(), timeout+flushTime)
	defer done()
	// Shutdown fails only when ctx ends. The servers are then closed below.
	var graceful sync.WaitGroup
	for _, s := range all {
		graceful.Go(func() { _ = s.Shutdown(ctx) })
	}
	servers.Go(func() { graceful.Wait(); done() })
	handlers, handlersDone := context.WithTimeout(ctx, timeout)
	l.awaitRequests(handlers)
	handlersDone()
	// Clients close their connections after GOAWAY, except idle ones.
	time.AfterFunc(flushTime, done)
	<-ctx.Done()
	cancel()
	for _, s := range all {
		_ = s.Close()
	}
	forced, forcedDone := context.WithTimeout(context.Background(), timeout)
	defer forcedDone()
	if !l.awaitRequests(forced) {
		l.Log.Error("requests did not finish in time", zap.Int("requests", l.Requests.Count()+l.studioRequests.Count()))
	}
}

// awaitRequests waits for those of viewers and of the studio. It returns false if ctx ends first.
func (l *Listener) awaitRequests(ctx context.Context) bool {
	return l.Requests.wait(ctx) && l.studioRequests.wait(ctx)
}

// Requests counts the requests under way. Make it with NewRequests. Safe for concurrent use.
type Requests struct {
	n    atomic.Int64
	idle chan struct{} // holds a value after n became 0; capacity 1
}

// NewRequests returns a counter at 0.
func NewRequests() *Requests { return &Requests{idle: make(chan struct{}, 1)} }

// Enter counts a new request.
func (c *Requests) Enter() { c.n.Add(1) }

// Leave must be called once for each Enter.
func (c *Requests) Leave() {
	if c.n.Add(-1) == 0 {
		select {
		case c.idle <- struct{}{}:
		default:
		}
	}
}

// Count returns how many requests are under way, including push streams.
func (c *Requests) Count() int { return int(c.n.Load()) }

// wait waits until no request is under way. It returns false if ctx ends first.
func (c *Requests) wait(ctx context.Context) bool {
	for c.n.Load() > 0 {
		select {
		case <-c.idle:
		case <-ctx.Done():
			return c.n.Load() == 0
		}
	}
	return true
}
