// Package lane sends one kind of an edge's requests to other nodes, on HTTP/2 connections that carry nothing else. So a
// lease never waits behind a segment, or for the retransmission of one.
//
// # A slow link is not a dead node
//
// A response may be late only because others fill the link. So a request times out when its node has fallen silent on
// all lanes, and not when the request itself has waited for a while.
//
// # Several connections without BBR
//
// On a lossy path, cubic limits each connection to a fraction of the link. While a node says that it lacks BBR and
// that the link has room, concurrent requests get more connections, one at a time. Otherwise they return to sharing one,
// because competing flows keep the link's queue full, which would delay revocations.
package lane

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"net/url"
	"sync"
	"time"

	"github.com/hashicorp/golang-lru/v2/simplelru"

	"github.com/streamgate/streamgate/internal/net/tcptune"
)

const (
	// maxConnections is the limit for a node that sends without BBR.
	maxConnections = 8
	// widenEvery keeps the slow starts of new connections apart. Together, they would flood a narrow link.
	widenEvery = 500 * time.Millisecond
	// maxNodes limits the addresses that a lane remembers. The connections of others close when they are idle.
	maxNodes = 1024
	idleTime = 90 * time.Second
	// A silent connection gets a ping after pingAfter, or Config.RelayPing, and is closed after deadAfter.
	pingAfter = 5 * time.Second
	deadAfter = 8 * time.Second
	// frameBytes is HTTP/2's minimum. Responses take turns by frames, and only whole frames can be read.
	frameBytes = 16 << 10
	// transferBytes tells the packets of a transfer from pings and short answers, which delay nothing.
	transferBytes = 1024
)

// Config configures a Lane.
type Config struct {
	Activity    *Activity     // shared by the lanes to the same nodes
	TLS         *tls.Config   // cloned
	DialTimeout time.Duration // for TCP, and again for TLS
	Compress    bool          // accept gzip
	// RelayPing is set if the nodes pass on what they fetch, perhaps slowly. They get a ping after that much silence, and
	// one that answers it is not silent.
	RelayPing time.Duration
}

// Lane is safe for concurrent use.
type Lane struct {
	cfg  Config
	dial func(ctx context.Context, network, addr string) (net.Conn, error)

	mu    sync.Mutex                    // guards nodes and their connections
	nodes *simplelru.LRU[string, *node] // by host:port
}

type node struct {
	heard       *lastTime
	connections []*connection
	width       int // how many of them get new requests
	widened     time.Time
	spread      bool // the node's latest advice
}

// connection reconnects when necessary.
type connection struct {
	transport *http.Transport
	requests  int // under way
}

// New returns a lane without connections.
func New(cfg Config) *Lane {
	nodes, _ := simplelru.NewLRU[string, *node](maxNodes, nil) // fails only for a size below 1
	return &Lane{cfg: cfg, dial: tcptune.Dialer(cfg.DialTimeout), nodes: nodes}
}

// Do sends a request, and follows no redirect. The caller closes the body. Do and the body fail with ErrSilent after
// a timeout.
func (l *Lane) Do(req *http.Request, timeouts Timeouts) (*http.Response, error) {
	n, c := l.take(req.URL.Host)
	ctx, cancel := context.WithCancelCause(req.Context())
	w := watch(n.heard, timeouts, cancel)
	end := sync.OnceFunc(func() {
		w.stop()
		cancel(nil)
		l.release(c)
	})

	resp, err := c.transport.RoundTrip(req.WithContext(ctx))
	if err != nil {
		end()
		// Package fault keeps errors of this type from viewers, because they name internal addresses.
		return nil, &url.Error{Op: req.Method, URL: req.URL.String(), Err: explain(ctx, err)}
	}

	w.gotHeader()
	l.noteAdvice(n, resp.Header.Get(tcptune.SpreadHeader))
	resp.Body = &watchedBody{body: resp.Body, ctx: ctx, watchdog: w, end: end}
	return resp, nil
}

// CloseIdle closes the connections that have no request.
func (l *Lane) CloseIdle() {
	var all []*connection
	l.mu.Lock()
	for _, n := range l.nodes.Values() {
		all = append(all, n.connections...)
	}
	l.mu.Unlock()

	for _, c := range all {
		c.transport.CloseIdleConnections()
	}
}

// take chooses the connection for a request, and counts the request.
func (l *Lane) take(addr string) (*node, *connection) {
	l.mu.Lock()
	defer l.mu.Unlock()

	n, known := l.nodes.Get(addr)
	if !known {
		n = &node{heard: l.cfg.Activity.of(addr), width: 1}
		l.addConnection(n)
		l.nodes.Add(addr, n)
	}

	c := l.leastBusy(n)
	c.requests++
	return n, c
}

// leastBusy prefers the older connections, whose congestion windows are open. The caller holds l.mu.
func (l *Lane) leastBusy(n *node) *connection {
	best := n.connections[0]
	for _, c := range n.connections[:n.width] {
		if c.requests < best.requests {
			best = c
		}
	}

	mayWiden := n.spread && n.width < maxConnections && time.Since(n.widened) >= widenEvery
	if best.requests == 0 || !mayWiden {
		return best
	}

	n.width++
	n.widened = time.Now()
	if n.width > len(n.connections) {
		l.addConnection(n)
	}
	return n.connections[n.width-1]
}

func (l *Lane) release(c *connection) {
	l.mu.Lock()
	defer l.mu.Unlock()
	c.requests--
}

// noteAdvice takes the value of tcptune.SpreadHeader. Only an origin's responses with video have one.
func (l *Lane) noteAdvice(n *node, advice string) {
	if advice == "" {
		return
	}

	l.mu.Lock()
	defer l.mu.Unlock()
	n.spread = advice == "true"
	if !n.spread {
		n.width = max(n.width/2, 1)
	}
}

// addConnection does not dial yet. The caller holds l.mu.
func (l *Lane) addConnection(n *node) {
	ping, leastBytes := pingAfter, transferBytes
	if l.cfg.RelayPing > 0 {
		ping, leastBytes = l.cfg.RelayPing, 1
	}

	dial := func(ctx context.Context, network, addr string) (net.Conn, error) {
		c, err := l.dial(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		return watchedConn{Conn: c, heard: n.heard, leastBytes: leastBytes}, nil
	}
	c := &connection{transport: &http.Transport{
		DialContext:         dial,
		TLSClientConfig:     l.cfg.TLS.Clone(),
		TLSHandshakeTimeout: l.cfg.DialTimeout,
		ForceAttemptHTTP2:   true,
		IdleConnTimeout:     idleTime,
		DisableCompression:  !l.cfg.Compress,
		HTTP2:               &http.HTTP2Config{SendPingTimeout: ping, PingTimeout: deadAfter - ping, MaxReadFrameSize: frameBytes},
	}}

	n.connections = append(n.connections, c)
}
