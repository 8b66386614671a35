package listener

import (
	"context"
	"net/http"
	"sync"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/internal/process/sharedtimer"
)

// parting is how long a connection stays open that will not be used again. A slow network can deliver the last
// response in that time.
const parting = 5 * time.Second

// idleCloser closes HTTP/3 connections without requests. It does what http3.Server.IdleTimeout does, but
// without a timer for each connection (see package sharedtimer).
type idleCloser struct {
	timeout time.Duration
	clock   sharedtimer.Clock
}

// activityKey is the context key of a connection's *activity.
type activityKey struct{}

// connContext is for http3.Server.ConnContext.
func (c *idleCloser) connContext(ctx context.Context, conn *quic.Conn) context.Context {
	return c.watch(ctx, func() { _ = conn.CloseWithError(quic.ApplicationErrorCode(http3.ErrCodeNoError), "idle timeout") })
}

// watch calls end once a connection is idle, unless its context ends first. It returns the parent for the
// contexts of the connection's requests.
func (c *idleCloser) watch(ctx context.Context, end func()) context.Context {
	a := &activity{timeout: c.timeout, since: time.Now()}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.alarm = c.clock.AfterFunc(c.timeout, func() {
		if a.isIdle() {
			end()
		}
	})
	context.AfterFunc(ctx, a.stop)
	return context.WithValue(ctx, activityKey{}, a)
}

// noteActivity wraps the handler of a server whose connections an idleCloser watches.
func noteActivity(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		a := r.Context().Value(activityKey{}).(*activity)
		a.add(1)
		defer a.add(-1)
		next.ServeHTTP(w, r)
	})
}

// ExpectPause says that the client of a request was told to wait. If its HTTP/3 connection would be closed as idle
// by then, it is closed soon instead, unless another request arrives. A full edge refuses thousands of viewers,
// and each connection makes its garbage collections longer.
func ExpectPause(r *http.Request, wait time.Duration) {
	if a, ok := r.Context().Value(activityKey{}).(*activity); ok && wait >= a.timeout {
		a.part()
	}
}

// activity is what one connection does. Ordinary requests leave its alarm alone, because all connections share the clock.
type activity struct {
	timeout time.Duration

	mu       sync.Mutex // guards the rest
	requests int        // under way
	since    time.Time  // when that number last changed
	parts    bool       // no further request is expected
	alarm    *sharedtimer.Alarm
	stopped  bool
}

func (a *activity) add(requests int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.requests, a.since = a.requests+requests, time.Now()
	a.parts = a.parts && requests < 0
}

// part is called during a request. If there are others, the client still uses the connection.
func (a *activity) part() {
	a.mu.Lock()
	defer a.mu.Unlock()
	if a.requests == 1 && !a.stopped {
		a.parts = true
		a.alarm.Reset(parting)
	}
}

// isIdle reports whether the timeout has passed. If not, it sets the alarm for when it may have.
func (a *activity) isIdle() bool {
	a.mu.Lock()
	defer a.mu.Unlock()
	left := a.timeout
	if a.parts {
		left = parting
	}
	if a.requests == 0 {
		left -= time.Since(a.since)
	}
	if left > 0 && !a.stopped {
		a.alarm.Reset(left)
	}
	return left <= 0
}

func (a *activity) stop() {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.stopped = true
	a.alarm.Stop()
}
