package tcptune

import (
	"net"
	"sync"
	"time"
)

const (
	// A sample covers at least sampleTime and samplePackets. After forgetAfter, it says nothing about the link.
	sampleTime    = time.Second
	samplePackets = 20
	forgetAfter   = 10 * time.Second
	// limitTime ends a limit whatever the samples say. A longer route looks like a queue that never drains.
	limitTime = time.Minute
	// heavyLoss is well above the random loss of a path between data centres.
	heavyLoss = 0.04

	// Each sample multiplies the limit by one of these.
	afterOverflow = 0.85
	whileQueued   = 0.97
	whileClear    = 1.1
)

// WithBackoff returns a connection that slows down while it overflows a router's queue.
//
// Linux's BBR ignores loss. On a full link, several such flows keep the queue overflowing, and then revocations and
// gossip lose packet after packet, although they have connections of their own.
func WithBackoff(c net.Conn) net.Conn { return &backoffConn{Conn: c} }

// ListenWithBackoff applies WithBackoff to each connection that a Listener accepts.
func ListenWithBackoff(ln net.Listener) net.Listener { return backoffListener{ln} }

type backoffListener struct{ net.Listener }

// Accept implements net.Listener.
func (l backoffListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return WithBackoff(c), nil
}

type backoffConn struct {
	net.Conn

	mu      sync.Mutex // guards the rest
	sampled time.Time
	backoff backoff
}

// NetConn returns the underlying connection, as tls.Conn does.
func (c *backoffConn) NetConn() net.Conn { return c.Conn }

// Write implements net.Conn. Few bytes wait in the kernel, so a busy connection calls it often enough for sampling.
func (c *backoffConn) Write(p []byte) (int, error) {
	c.mu.Lock()
	if time.Since(c.sampled) >= sampleTime {
		c.sampled = time.Now()
		withSocket(c.Conn, c.adjust)
	}
	c.mu.Unlock()

	return c.Conn.Write(p)
}

func (c *backoffConn) adjust(fd int) {
	now, err := readCounters(fd)
	if err != nil {
		return
	}

	before := c.backoff.limit
	c.backoff.update(now)
	if c.backoff.limit != before {
		limitRate(fd, c.backoff.limit)
	}
}

// counters are the kernel's totals for a connection, and its current round-trip times.
type counters struct {
	at                             time.Time
	sent, retransmitted, delivered uint32 // packets
	packetBytes                    uint32
	busy                           time.Duration // with something to send
	roundTrip, shortest            time.Duration
}

// queued reports whether packets wait for a full link.
func (c counters) queued() bool { return c.roundTrip > c.shortest*5/4 }

// backoff decides on the rate of a connection. Rates are in bytes a second.
type backoff struct {
	limit      float64   // 0 for none
	share      float64   // what was delivered when the limit began
	limited    time.Time // when that was
	overflowed bool      // in the last sample
	last       counters
}

func (b *backoff) update(now counters) {
	if now.at.Sub(b.last.at) > forgetAfter {
		*b = backoff{last: now}
		return
	}
	sent, busy := now.sent-b.last.sent, now.busy-b.last.busy
	if sent < samplePackets || busy <= 0 {
		return
	}

	delivered := float64(now.delivered-b.last.delivered) * float64(now.packetBytes) / busy.Seconds()
	overflows := now.queued() && float64(now.retransmitted-b.last.retransmitted) > heavyLoss*float64(sent)

	switch {
	case b.limit == 0:
		if overflows && b.overflowed { // every slow start overflows once
			b.limited = now.at
			b.share = delivered
			b.limit = afterOverflow * delivered
		}
	case now.at.Sub(b.limited) > limitTime:
		b.limit = 0
	case overflows:
		b.limit = max(afterOverflow*b.limit, b.share/2) // no lower, because other traffic may be the cause
	case now.queued():
		b.limit = max(whileQueued*b.limit, b.share/2)
	case b.limit < 4*b.share:
		b.limit *= whileClear
	default:
		b.limit = 0
	}
	b.overflowed, b.last = overflows, now
}
