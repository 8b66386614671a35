package origins

import (
	"context"
	"io"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// balancer passes the connections of creators on to the origins that answer GET /healthz, in turn.
type balancer struct {
	ln      net.Listener
	origins []*harness.Node
	running sync.WaitGroup

	mu    sync.Mutex // guards the rest
	next  int
	open  map[net.Conn]*harness.Node
	sick  map[*harness.Node]bool
	ended bool
}

// Intervals of load balancers that look often.
const (
	lookEvery  = 500 * time.Millisecond
	lookWithin = time.Second
)

func balance(s *site) *balancer {
	t, origins := s.t, s.Nodes[:origins]
	t.Helper()
	ln, err := net.Listen("tcp", net.JoinHostPort(netlab.Driver, "0"))
	if err != nil {
		t.Fatal(err)
	}
	b := &balancer{ln: ln, origins: origins, open: map[net.Conn]*harness.Node{}, sick: map[*harness.Node]bool{}}
	ctx, cancel := context.WithCancel(context.Background())
	b.running.Go(b.accept)
	for _, p := range origins {
		b.running.Go(func() { b.look(ctx, s.NewViewer(), p) })
	}
	t.Cleanup(func() {
		cancel()
		_ = ln.Close()
		b.mu.Lock()
		b.ended = true
		b.closeAll(nil)
		b.mu.Unlock()
		b.running.Wait()
	})
	return b
}

func (b *balancer) url() string { return "https://" + b.ln.Addr().String() }

// closeAll closes the connections to an origin, nil for all. The caller holds b.mu.
func (b *balancer) closeAll(to *harness.Node) {
	for c, p := range b.open {
		if to == nil || p == to {
			_ = c.Close()
		}
	}
}

// look checks an origin again and again.
func (b *balancer) look(ctx context.Context, c viewer.Client, p *harness.Node) {
	c.HTTP.Timeout = lookWithin
	c.HTTP.Transport.(*http.Transport).DisableKeepAlives = true
	for ctx.Err() == nil {
		err := c.Served(ctx, p.Base+"/healthz")
		b.mu.Lock()
		if b.sick[p] = err != nil; err != nil {
			b.closeAll(p)
		}
		b.mu.Unlock()
		select {
		case <-time.After(lookEvery):
		case <-ctx.Done():
		}
	}
}

func (b *balancer) accept() {
	for {
		near, err := b.ln.Accept()
		if err != nil {
			return // closed
		}
		b.running.Go(func() { b.pass(near) })
	}
}

// choose returns the next origin that answers, nil if there is none.
func (b *balancer) choose() *harness.Node {
	b.mu.Lock()
	defer b.mu.Unlock()
	for range b.origins {
		b.next++
		if p := b.origins[b.next%len(b.origins)]; !b.sick[p] {
			return p
		}
	}
	return nil
}

func (b *balancer) pass(near net.Conn) {
	defer near.Close()
	p := b.choose()
	if p == nil {
		return
	}
	far, err := net.DialTimeout("tcp", p.Config.Origin.Addr, lookWithin)
	if err != nil {
		return
	}
	defer far.Close()
	b.mu.Lock()
	b.open[near], b.open[far] = p, p
	if b.ended {
		b.closeAll(nil)
	}
	b.mu.Unlock()
	done := make(chan struct{})
	go func() { // ends with the connections
		defer close(done)
		_, _ = io.Copy(far, near)
		_ = far.Close()
	}()
	_, _ = io.Copy(near, far)
	_ = near.Close()
	<-done
	b.mu.Lock()
	defer b.mu.Unlock()
	delete(b.open, near)
	delete(b.open, far)
}
