// Package graceful stops an HTTP server as soon as its requests have finished. http.Server.Shutdown alone takes a second
// if a client keeps an idle HTTP/2 connection, which prolongs every restart.
package graceful

import (
	"context"
	"net/http"
	"sync/atomic"
	"time"
)

const (
	// FarewellTime is how long connections without a request stay open at shutdown, so that clients learn that they must
	// send the next one elsewhere. It is a round trip to the other side of the world.
	FarewellTime = 300 * time.Millisecond
	// countEvery is how often the open requests are counted at shutdown.
	countEvery = 10 * time.Millisecond
)

// Counting wraps srv's handler to count requests, so call it before srv serves. The returned function closes the
// listeners, waits for open requests, and returns how many did not finish in time. The caller then closes srv.
func Counting(srv *http.Server) (shutDown func(within time.Duration) (left int64)) {
	var open atomic.Int64
	h := srv.Handler
	srv.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		open.Add(1)
		defer open.Add(-1)
		h.ServeHTTP(w, r)
	})
	return func(within time.Duration) int64 { return await(srv, &open, within) }
}

func await(srv *http.Server, open *atomic.Int64, within time.Duration) (left int64) {
	grace, done := context.WithTimeout(context.Background(), within)
	defer done()
	closed := make(chan struct{})
	go func() { // ends when done is called
		defer close(closed)
		_ = srv.Shutdown(grace) // fails only because of done
	}()
	defer func() { done(); <-closed }()
	count := time.NewTicker(countEvery)
	defer count.Stop()
	for quiet := time.Now(); ; {
		select {
		case <-closed:
			return open.Load()
		case now := <-count.C:
			if open.Load() > 0 {
				quiet = now
			} else if now.Sub(quiet) >= FarewellTime {
				return 0
			}
		}
	}
}
