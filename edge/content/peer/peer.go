// Package peer serves blobs to the other edges of a region, from the cache or fetched for them,
// so that a region requests each blob from an origin once. That includes the parts and segments of running shows.
//
// Only nodes with an edge's certificate may use it. It serves ciphertext by content address,
// which the other edge verifies block by block. It knows nothing about sessions or keys. For outages of
// the origins, it also serves its cache to other regions, and has the routes of Outage.
package peer

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"strconv"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/graceful"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const (
	headerTimeout  = 5 * time.Second
	requestTimeout = cache.MaxFillTime
	idleTimeout    = 2 * time.Minute
	maxHeaderBytes = 16 << 10 // a path has up to 64 leaves
	stopTimeout    = 2 * time.Second
	maxStreams     = 250 // for each edge: about as many fills as it may have under way
)

// Blobs opens blobs. A *cache.Cache implements it.
type Blobs interface {
	Open(ctx context.Context, b model.Blob) (cache.Object, cache.Outcome, error)
	Holds(b model.Blob) bool
}

// Shows opens the blobs of running shows. A *live.Shows implements it.
type Shows interface {
	Relay(ctx context.Context, at upstream.InShow, b model.Blob) (cache.Object, error)
	StandBy(show model.VideoID)
}

// Config configures a Peer. All fields but Shows and Outage are required.
type Config struct {
	Listener net.Listener // closed by Run
	TLS      *tls.Config  // must require and verify the other node's certificate; cloned
	Blobs    Blobs
	Shows    Shows
	Outage   *Outage
	Metrics  *Metrics
	Log      *zap.Logger
}

// Peer serves other edges.
type Peer struct{ Config }

// New checks the configuration.
func New(cfg Config) (*Peer, error) {
	const op = "edge/content/peer.New"
	switch {
	case cfg.Listener == nil || cfg.Blobs == nil || cfg.Metrics == nil || cfg.Log == nil:
		return nil, fault.New(op, fault.Invalid, "listener, blobs, metrics and log are required")
	case cfg.TLS == nil || cfg.TLS.ClientAuth != tls.RequireAndVerifyClientCert:
		return nil, fault.New(op, fault.Invalid, "TLS must require and verify client certificates")
	}
	cfg.Log = cfg.Log.Named("peer")
	return &Peer{cfg}, nil
}

// Run serves until ctx ends, then gives requests under way two seconds to finish.
func (p *Peer) Run(ctx context.Context) error {
	const op = "edge/content/peer.Run"
	debugLog, err := zap.NewStdLogAt(p.Log, zap.DebugLevel) // mostly failed handshakes
	if err != nil {
		return fault.Wrap(op, err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("GET /segments/{cid}", p.segment)
	if p.Shows != nil {
		mux.HandleFunc("GET /shows/{video}/segments/{cid}", p.segment)
		mux.HandleFunc("POST /standby/{video}", forEdges(func(r *http.Request) (any, error) {
			p.Shows.StandBy(model.VideoID(r.PathValue("video")))
			return nil, nil
		}))
	}
	if p.Outage != nil {
		p.Outage.addRoutes(mux)
	}
	srv := &http.Server{Handler: mux, TLSConfig: p.TLS.Clone(), ReadHeaderTimeout: headerTimeout, WriteTimeout: requestTimeout, IdleTimeout: idleTimeout,
		MaxHeaderBytes: maxHeaderBytes, ErrorLog: debugLog,
		HTTP2: &http.HTTP2Config{MaxConcurrentStreams: maxStreams, SendPingTimeout: 15 * time.Second, PingTimeout: 10 * time.Second}}
	shutDown := graceful.Counting(srv)
	failed := make(chan error, 1)
	go func() { failed <- srv.ServeTLS(p.Listener, "", "") }()
	select {
	case err := <-failed:
		return fault.As(op, fault.Unavailable, err)
	case <-ctx.Done():
	}
	shutDown(stopTimeout)
	_ = srv.Close() // the other edges request the rest elsewhere
	if err := <-failed; !errors.Is(err, http.ErrServerClosed) {
		return fault.As(op, fault.Unavailable, err)
	}
	return nil
}

// segment answers GET /segments/{cid} with a range of a blob, as it arrives. It sends the header
// at once, to show the other edge that this one is fetching the blob. Otherwise, the other edge
// would also request it from an origin.
func (p *Peer) segment(w http.ResponseWriter, r *http.Request) {
	sent, err := p.send(w, r)
	p.Metrics.answered(err, sent)
	switch {
	case err == nil:
	case sent < 0:
		prob := fault.ProblemOf(err)
		prob.Request = r.Header.Get(obs.RequestIDHeader)
		fault.WriteProblem(w, prob)
	default:
		panic(http.ErrAbortHandler) // resets the stream
	}
}

// send returns how many bytes it sent, or -1 if it has not even sent the header.
func (p *Peer) send(w http.ResponseWriter, r *http.Request) (int64, error) {
	const op = "edge/content/peer.send"
	if r.TLS == nil || !tlsutil.IsEdge(r.TLS) {
		return -1, fault.New(op, fault.Forbidden, "only edges may request segments")
	}
	b, err := upstream.ParseSegment(r.PathValue("cid"), r.URL.Query())
	if err != nil {
		return -1, err
	}
	from, to, ok := parseRange(r.Header.Get("Range"), b.Size)
	if !ok {
		return -1, fault.New(op, fault.Invalid, "range %.80q: want bytes=first-last within %d bytes", r.Header.Get("Range"), b.Size)
	}

	ctx := upstream.ForPeer(obs.WithRequestID(r.Context(), r.Header.Get(obs.RequestIDHeader)))
	if upstream.IsPrefetch(r) {
		ctx = cache.Prefetching(ctx)
	}
	open := p.openStored
	if r.PathValue("video") != "" {
		open = p.openInShow
	}
	o, err := open(ctx, r, b)
	if err != nil {
		return -1, err
	}

	h := w.Header()
	h.Set("Content-Type", "application/octet-stream")
	h.Set("Content-Length", strconv.FormatInt(to-from, 10))
	h.Set("Content-Range", "bytes "+strconv.FormatInt(from, 10)+"-"+strconv.FormatInt(to-1, 10)+"/"+strconv.FormatInt(b.Size, 10))
	w.WriteHeader(http.StatusPartialContent)
	out := flushWriter{w, http.NewResponseController(w)}
	if err := out.c.Flush(); err != nil {
		return 0, err
	}
	return o.CopyTo(r.Context(), out, from, to)
}

func (p *Peer) openStored(ctx context.Context, r *http.Request, b model.Blob) (cache.Object, error) {
	const op = "edge/content/peer.openStored"
	if !cache.Rooted(b) {
		return cache.Object{}, fault.New(op, fault.Invalid, "the CID %.80q does not match its %d leaves", b.CID, len(b.Leaves))
	}

	// A response that breaks off would make the other edge avoid this one, also for the blobs that it has.
	cannotFetch := p.Outage != nil && p.Outage.Silent()
	if (cannotFetch || upstream.WantsCachedOnly(r)) && !p.Blobs.Holds(b) {
		return cache.Object{}, fault.New(op, fault.NotFound, "blob %s is not in the cache", b.CID)
	}

	o, _, err := p.Blobs.Open(ctx, b)
	return o, err
}

func (p *Peer) openInShow(ctx context.Context, r *http.Request, b model.Blob) (cache.Object, error) {
	const op = "edge/content/peer.openInShow"
	at, err := upstream.ParseInShow(r.PathValue("video"), r.URL.Query())
	if err != nil {
		return cache.Object{}, err
	}

	// The CID of a long part does not prove its leaves, so these bytes must not be cached under it.
	if !cache.Rooted(b) {
		b.CID = upstream.SegmentPath(b)
	}

	o, err := p.Shows.Relay(ctx, at, b)
	if err != nil { // NotFound would mean that this edge relays no shows
		return o, fault.As(op, fault.Unavailable, err)
	}
	return o, nil
}

// flushWriter flushes after each write, because the other edge is waiting for the bytes.
type flushWriter struct {
	w http.ResponseWriter
	c *http.ResponseController
}

func (f flushWriter) Write(p []byte) (int, error) {
	n, err := f.w.Write(p)
	if err == nil {
		err = f.c.Flush()
	}
	return n, err
}

// parseRange accepts only `bytes=first-last`, within size bytes. Edges send no other form.
func parseRange(s string, size int64) (from, to int64, ok bool) {
	s, ok = strings.CutPrefix(s, "bytes=")
	first, last, two := strings.Cut(s, "-")
	from, err := strconv.ParseInt(first, 10, 64)
	if !ok || !two || err != nil {
		return 0, 0, false
	}
	to, err = strconv.ParseInt(last, 10, 64)
	return from, to + 1, err == nil && from >= 0 && from <= to && to < size
}
