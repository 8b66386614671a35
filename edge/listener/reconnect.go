package listener

import (
	"context"
	"errors"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"github.com/quic-go/quic-go/http3"
)

// retireTimeout is how long HTTP/3 connections stay open after GOAWAY: longer than an edge holds a request for a key.
const retireTimeout = time.Minute

// Reconnects asks clients to open new connections while the edge keeps serving, so that a load balancer can lead them to
// another edge. The zero value asks nobody. Safe for concurrent use.
type Reconnects struct {
	asking atomic.Bool

	mu    sync.Mutex    // guards asked
	asked chan struct{} // nil until somebody waits
}

// Ask with true sends GOAWAY on the open HTTP/3 connections. Until it is called with false, each response over TCP
// ends its connection too.
func (r *Reconnects) Ask(on bool) {
	r.asking.Store(on)
	r.mu.Lock()
	defer r.mu.Unlock()
	if on && r.asked != nil {
		close(r.asked)
		r.asked = nil
	}
}

// Asked returns a channel that is closed at the next Ask with true. Responses that never end by themselves must end then.
func (r *Reconnects) Asked() <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.asked == nil {
		r.asked = make(chan struct{})
	}
	return r.asked
}

// overTCP wraps the handler for HTTP/1.1 and HTTP/2. For the latter, net/http turns the header field into GOAWAY.
func (r *Reconnects) overTCP(h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, req *http.Request) {
		if r.asking.Load() {
			w.Header().Set("Connection", "close")
		}
		h.ServeHTTP(w, req)
	})
}

// overQUIC returns the server for HTTP/3.
func (r *Reconnects) overQUIC(newServer func() *http3.Server) *http3Servers {
	s := &http3Servers{reconnects: r, asked: r.Asked(), newServer: newServer, current: newServer()}
	s.retiring, s.closeRetired = context.WithCancel(context.Background())
	return s
}

// http3Servers is an HTTP/3 server that can send GOAWAY and still accept connections. An http3.Server sends it only when
// it shuts down, so a new one takes over the listener each time.
type http3Servers struct {
	reconnects   *Reconnects
	asked        <-chan struct{} // for the first server
	newServer    func() *http3.Server
	retiring     context.Context // of former servers that still have connections
	closeRetired context.CancelFunc

	mu      sync.Mutex // guards the rest
	current *http3.Server
	stopped bool
}

// ServeListener serves until Shutdown or Close, or until ln fails. It returns once the former servers have ended.
func (s *http3Servers) ServeListener(ln http3.QUICListener) error {
	var retired sync.WaitGroup
	defer retired.Wait()
	for server, asked := s.server(false), s.asked; ; {
		ended := make(chan error, 1)
		go func(server *http3.Server) { ended <- server.ServeListener(ln) }(server)
		select {
		case err := <-ended:
			if !errors.Is(err, http.ErrServerClosed) {
				s.closeRetired()
			}
			return err
		case <-asked:
		}
		asked = s.reconnects.Asked()
		old := server
		if server = s.replace(); server == nil {
			return <-ended
		}
		retired.Go(func() {
			ctx, cancel := context.WithTimeout(s.retiring, retireTimeout)
			defer cancel()
			_ = old.Shutdown(ctx) // fails only when ctx ends, and then closes the connections
		})
		<-ended
	}
}

// server returns the current server; with stop, it is the last.
func (s *http3Servers) server(stop bool) *http3.Server {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.stopped = s.stopped || stop
	return s.current
}

// replace makes a new current server, nil after a stop.
func (s *http3Servers) replace() *http3.Server {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.stopped {
		return nil
	}
	s.current = s.newServer()
	return s.current
}

// Shutdown sends GOAWAY on the connections that have not had it.
func (s *http3Servers) Shutdown(ctx context.Context) error { return s.server(true).Shutdown(ctx) }

// Close closes all connections.
func (s *http3Servers) Close() error {
	s.closeRetired()
	return s.server(true).Close()
}
