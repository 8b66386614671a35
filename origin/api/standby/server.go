package standby

import (
	"context"
	"crypto/tls"
	"net"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// drainTime is how long calls may take after a handover. Only streams of events and large uploads take longer, and
	// their clients resume them.
	drainTime = time.Minute
	// drainEvery is how often the open calls are counted meanwhile.
	drainEvery = 20 * time.Millisecond
)

// Server serves the calls of creators with a Proxy. End it with Close or HandOver.
type Server struct {
	proxy    *Proxy
	listener *yielding
	drained  atomic.Bool // calls that arrive while the server stops may finish
	stop     func()
	done     chan struct{}
	err      error // set before done closes
}

// Serve starts a server, which owns ln and ends with ctx at the latest.
func (p *Proxy) Serve(ctx context.Context, ln net.Listener, certs *tls.Config) *Server {
	s := &Server{proxy: p, listener: &yielding{Listener: ln, closed: make(chan struct{})}, done: make(chan struct{})}
	ctx, s.stop = context.WithCancel(ctx)
	go func() { // Close waits for it
		defer close(s.done)
		defer p.Stop()
		s.err = rest.Serve(ctx, s.listener, certs, p, func() {
			if !s.drained.Load() {
				p.Stop()
			}
		}, p.log)
	}()
	return s
}

// Done returns a channel that closes when the server has ended. Close then says why.
func (s *Server) Done() <-chan struct{} { return s.done }

// Close fails the calls under way and waits until the server has ended.
func (s *Server) Close() error {
	s.stop()
	<-s.done
	return s.err
}

// HandOver is for a node that has become the leader, and accepts connections on a duplicate of the listener. The server
// stops accepting, passes its calls to the node's own address, and ends once they are answered or ctx ends.
func (s *Server) HandOver(ctx context.Context, own string) error {
	s.listener.yield()
	s.proxy.Lead(own)
	defer context.AfterFunc(ctx, s.proxy.Stop)()
	ctx, cancel := context.WithTimeout(ctx, drainTime)
	defer cancel()
	tick := time.NewTicker(drainEvery)
	defer tick.Stop()
	for s.proxy.open.Load() > 0 && ctx.Err() == nil {
		<-tick.C
	}
	s.drained.Store(true)
	return s.Close()
}

// yielding is a listener that can stop accepting without ending its server.
type yielding struct {
	net.Listener
	yielded atomic.Bool
	closed  chan struct{}
	closing sync.Once
}

func (l *yielding) yield() {
	l.yielded.Store(true)
	_ = l.Listener.Close() // it may be closed
}

// Accept implements net.Listener.
func (l *yielding) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil && l.yielded.Load() {
		<-l.closed
	}
	return c, err
}

// Close implements net.Listener.
func (l *yielding) Close() error {
	l.closing.Do(func() { close(l.closed) })
	_ = l.Listener.Close() // yield may have closed it
	return nil
}
