package worker_test

import (
	"net"
	"sync"
	"testing"
)

// link is a connection between a worker and its origin that can fail.
type link struct {
	addr string
	to   string

	mu    sync.Mutex // guards all below
	conns []net.Conn
	down  bool
	thaw  chan struct{} // closed unless the link is frozen
}

func newLink(t *testing.T, to string) *link {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	l := &link{addr: ln.Addr().String(), to: to, thaw: make(chan struct{})}
	close(l.thaw)
	t.Cleanup(func() { _ = ln.Close(); l.heal(); l.cut() })
	go func() {
		for {
			c, err := ln.Accept()
			if err != nil {
				return
			}
			l.join(c)
		}
	}()
	return l
}

func (l *link) join(c net.Conn) {
	l.mu.Lock()
	defer l.mu.Unlock()
	s, err := net.Dial("tcp", l.to)
	if err != nil || l.down {
		_ = c.Close()
		return
	}
	l.conns = append(l.conns, c, s)
	go l.copy(c, s)
	go l.copy(s, c)
}

func (l *link) copy(to, from net.Conn) {
	defer to.Close()
	buf := make([]byte, 32<<10)
	for {
		n, err := from.Read(buf)
		l.mu.Lock()
		thaw := l.thaw
		l.mu.Unlock()
		<-thaw
		if _, failed := to.Write(buf[:n]); err != nil || failed != nil {
			return
		}
	}
}

// cut closes all connections and refuses new ones.
func (l *link) cut() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.down = true
	for _, c := range l.conns {
		_ = c.Close()
	}
	l.conns = nil
}

// freeze holds back everything that is sent.
func (l *link) freeze() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.thaw = make(chan struct{})
}

// heal ends both.
func (l *link) heal() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.down = false
	select {
	case <-l.thaw:
	default:
		close(l.thaw)
	}
}
