package upstream

import (
	"sync"
	"time"
)

const (
	// The client asks a second node if the first has not responded after a delay. While no latency
	// is known, that is firstHedgeDelay. Later it is longer than nearly all responses take, but
	// between minHedgeDelay and maxHedgeDelay.
	firstHedgeDelay = 300 * time.Millisecond
	minHedgeDelay   = 50 * time.Millisecond
	maxHedgeDelay   = time.Second
	// minPeerHedgeDelay is the minimum delay for another edge of the region. An edge that is down
	// refuses the connection at once. If it is only busy, it is about to fetch the blob, and a
	// hedged request would fetch the blob from the origin a second time.
	minPeerHedgeDelay = 500 * time.Millisecond

	// One request in hedgeShare may be hedged, with a burst of hedgeBurst. If all nodes are slow,
	// more requests would make them slower.
	hedgeShare = 10
	hedgeBurst = 10
)

// hedgeDelay returns how long to wait for a target before asking another one too.
func (c *Client) hedgeDelay(t target) time.Duration {
	d := c.latency(t).hedgeDelay()
	if t.peer {
		d = max(d, minPeerHedgeDelay)
	}
	return max(d, c.minHedgeDelay)
}

func (c *Client) latency(t target) *latency {
	if t.peer {
		return &c.peerLatency
	}
	return &c.originLatency
}

// mayHedge reports whether the budget allows another hedge, and spends it.
func (c *Client) mayHedge() bool {
	if c.budget.spend() {
		c.metrics.hedged.WithLabelValues("asked").Inc()
		return true
	}
	c.metrics.hedged.WithLabelValues("denied").Inc()
	return false
}

// latency estimates how long nodes take to respond, with mean and deviation as for a
// retransmission timer (RFC 6298). The zero latency is ready to use.
type latency struct {
	mu        sync.Mutex // guards the rest
	known     bool
	mean, dev time.Duration
}

func (l *latency) record(took time.Duration) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.known {
		l.known, l.mean, l.dev = true, took, took/2
		return
	}
	l.dev += ((l.mean - took).Abs() - l.dev) / 4
	l.mean += (took - l.mean) / 8
}

func (l *latency) hedgeDelay() time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	if !l.known {
		return firstHedgeDelay
	}
	return min(max(l.mean+4*l.dev, minHedgeDelay), maxHedgeDelay)
}

// budget limits hedges to a share of the requests. The zero budget is full.
type budget struct {
	mu    sync.Mutex // guards spent
	spent int        // each hedge adds hedgeShare; at most hedgeShare*hedgeBurst
}

// earn adds the share that one request earns.
func (b *budget) earn() {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.spent = max(0, b.spent-1)
}

// spend spends one hedge. It returns false if none is left.
func (b *budget) spend() bool {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.spent+hedgeShare > hedgeShare*hedgeBurst {
		return false
	}
	b.spent += hedgeShare
	return true
}
