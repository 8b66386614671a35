package pgtest

import (
	"fmt"
	"net"
	"strings"
	"sync"
	"testing"
	"time"
)

// Link is a connection to a server that a test can disturb, on a free port of loopback.
type Link struct {
	URL string // of the server's first database, through the link

	server string
	ln     net.Listener
	open   sync.WaitGroup

	mu      sync.Mutex        // guards all below
	conns   map[net.Conn]bool // false for those that Strand has cut for ever
	delay   time.Duration     // of each packet
	mended  chan struct{}     // closed while bytes pass
	stopped bool
	ended   chan struct{}
}

// NewLink makes a link, which ends with the test.
func (s *Server) NewLink(t testing.TB) *Link {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l := &Link{server: fmt.Sprintf("127.0.0.1:%d", s.Port), ln: ln, conns: map[net.Conn]bool{}, mended: make(chan struct{}), ended: make(chan struct{})}
	close(l.mended)
	l.URL = strings.Replace(s.URL, l.server, ln.Addr().String(), 1)
	l.open.Go(l.accept)
	t.Cleanup(l.close)
	return l
}

// Cut lets no byte pass, in either direction, and does not tell the two ends.
func (l *Link) Cut() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.mended = make(chan struct{})
}

// Mend ends Cut. Bytes that waited arrive.
func (l *Link) Mend() {
	l.mu.Lock()
	defer l.mu.Unlock()
	close(l.mended)
}

// Strand cuts all connections for ever and does not tell the two ends. New ones work.
func (l *Link) Strand() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.conns {
		l.conns[c] = false
	}
}

// Slow delays what passes in each direction.
func (l *Link) Slow(by time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.delay = by
}

func (l *Link) accept() {
	for {
		near, err := l.ln.Accept()
		if err != nil {
			return // closed
		}
		far, err := net.Dial("tcp", l.server)
		if err != nil {
			_ = near.Close()
			continue
		}
		l.mu.Lock()
		l.conns[near], l.conns[far] = true, true
		if l.stopped {
			_, _ = near.Close(), far.Close()
		}
		l.mu.Unlock()
		l.open.Go(func() { l.pass(near, far) })
		l.open.Go(func() { l.pass(far, near) })
	}
}

// pass copies what one end sends until either has closed.
func (l *Link) pass(from, to net.Conn) {
	defer func() {
		_, _ = from.Close(), to.Close()
		l.mu.Lock()
		defer l.mu.Unlock()
		delete(l.conns, from)
		delete(l.conns, to)
	}()
	buf := make([]byte, 64<<10)
	for {
		n, err := from.Read(buf)
		l.mu.Lock()
		delay, mended := l.delay, l.mended
		works, open := l.conns[from]
		l.mu.Unlock()
		if open && !works {
			<-l.ended
			return
		}
		<-mended
		time.Sleep(delay)
		if _, werr := to.Write(buf[:n]); werr != nil || err != nil {
			return
		}
	}
}

func (l *Link) close() {
	_ = l.ln.Close()
	l.mu.Lock()
	l.stopped = true
	close(l.ended)
	select {
	case <-l.mended:
	default:
		close(l.mended)
	}
	for c := range l.conns {
		_ = c.Close()
	}
	l.mu.Unlock()
	l.open.Wait()
}
