package netlab

import (
	"net"
	"sync"
	"testing"
	"time"
)

// Link forwards TCP connections on loopback, and lets a test disturb them.
type Link struct {
	ln     net.Listener
	target string
	open   sync.WaitGroup

	mu       sync.Mutex        // guards all below
	conns    map[net.Conn]bool // false for those that Strand has cut for ever
	delay    time.Duration     // of each packet
	mended   chan struct{}     // closed while bytes pass
	refusing bool
	ended    chan struct{}
}

// NewLink listens on a free port until the test ends.
func NewLink(t testing.TB, target string) *Link {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l := &Link{target: target, ln: ln, conns: map[net.Conn]bool{}, mended: make(chan struct{}), ended: make(chan struct{})}
	close(l.mended)
	l.open.Go(l.accept)
	t.Cleanup(l.close)
	return l
}

// Addr returns the address to dial.
func (l *Link) Addr() string { return l.ln.Addr().String() }

// Cut holds back all bytes until Mend, in both directions, and does not tell the two ends.
func (l *Link) Cut() {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.passing() {
		l.mended = make(chan struct{})
	}
}

// Reset closes all connections. New ones work.
func (l *Link) Reset() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for c := range l.conns {
		_ = c.Close() // both ends notice
	}
}

// Refuse closes all connections, and new ones until Mend.
func (l *Link) Refuse() {
	l.mu.Lock()
	l.refusing = true
	l.mu.Unlock()
	l.Reset()
}

// Mend ends Cut and Refuse. Bytes that were held back arrive.
func (l *Link) Mend() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.refusing = false
	if !l.passing() {
		close(l.mended)
	}
}

// passing reports whether bytes pass. The caller holds l.mu.
func (l *Link) passing() bool {
	select {
	case <-l.mended:
		return true
	default:
		return false
	}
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
		far, err := l.dial()
		if err != nil {
			_ = near.Close()
			continue
		}
		l.mu.Lock()
		l.conns[near], l.conns[far] = true, true
		if l.refusing {
			_, _ = near.Close(), far.Close()
		}
		l.mu.Unlock()
		l.open.Go(func() { l.pass(near, far) })
		l.open.Go(func() { l.pass(far, near) })
	}
}

func (l *Link) dial() (net.Conn, error) {
	l.mu.Lock()
	refusing := l.refusing
	l.mu.Unlock()
	if refusing {
		return nil, net.ErrClosed
	}
	return net.Dial("tcp", l.target)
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
	close(l.ended)
	l.Mend()
	l.Refuse()
	l.open.Wait()
}
