package upstream

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"io"
	"net/http"
	"net/url"
	"sync"
	"sync/atomic"
	"time"

	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/propagation"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/content/lane"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
)

const (
	attemptTimeout = 2 * time.Second // for the header of a response, while its node sends nothing else
	callTimeout    = 5 * time.Second // for a small request to all origins in turn
	maxFactsBytes  = 32 << 20        // hours of segments as JSON
	keyBytes       = 16              // AES-128
)

// Origins lists the origins in order of preference.
type Origins interface {
	Origins() []model.Node
}

// Config configures a Client. Both TLS configurations have this node's certificate and verify the
// other node's role. They are cloned.
type Config struct {
	Origin *tls.Config
	Edge   *tls.Config // nil if there are no Peers
	// Removed reports whether an operator has removed a node that is not in the cluster any more.
	// Nil means that none was removed.
	Removed func(model.Node) bool
	// Admitted returns the addresses, host:port, at which other nodes reach the cluster's origins. It
	// includes those that are away, but not those that were removed. Nil if they are unknown.
	Admitted func() []string
	// Left returns when an origin last left the cluster without coming back. Nil if that is unknown.
	Left func() time.Time
	// Silent reports whether origins have stopped answering. Nil if that is unknown.
	Silent func() bool
	// IsOrigin says that this node is an origin too, and needs no relay for shows.
	IsOrigin bool
	Log      *zap.Logger // nil to log nothing
}

// Client calls other nodes. Safe for concurrent use.
type Client struct {
	originTLS *tls.Config
	edgeTLS   *tls.Config // nil without peers
	lanes     [kindsOfTraffic]atomic.Pointer[lane.Lane]
	origins   Origins
	peers     Peers
	silent    func() bool
	isOrigin  bool
	metrics   *Metrics
	health    nodeHealth
	videos    *videoOrigins
	restarts  *restarts
	vouchers  voucherCache

	originLatency, peerLatency latency
	minHedgeDelay              time.Duration // 0, except in tests on busy machines
	extraTime                  time.Duration // added to each timeout; 0, except in those tests
	budget                     budget
	keys                       keyBatcher
	closings                   sync.WaitGroup // calls started by KeepClosings
}

// New returns a client. The caller must close it. If peers is nil, all blocks come from origins.
func New(cfg Config, origins Origins, peers Peers, m *Metrics) (*Client, error) {
	if cfg.Origin == nil || origins == nil || m == nil || peers != nil && cfg.Edge == nil {
		return nil, fault.New("edge/content/upstream.New", fault.Invalid, "TLS, origins and metrics are required")
	}
	c := &Client{originTLS: cfg.Origin, edgeTLS: cfg.Edge, origins: origins, peers: peers, silent: cfg.Silent, metrics: m,
		videos: newVideoOrigins(cfg), restarts: newRestarts(cfg.Left),
		health: nodeHealth{avoidTime: avoidTime, log: cmp.Or(cfg.Log, zap.NewNop())}}
	c.isOrigin = cfg.IsOrigin
	c.vouchers = newVoucherCache()
	c.Renew()
	c.keys.life, c.keys.end = context.WithCancel(context.Background())
	c.keys.start = c.startBatch
	return c, nil
}

// Close ends the calls that several callers share, waits for them, and drops idle connections.
// After that, Key fails.
func (c *Client) Close() {
	c.keys.close()
	c.closings.Wait()
	c.Renew()
}

// abilities is what an origin of release 0.6 needs to hear before it sends partly packaged videos, shows and traced videos.
const abilities = "?beginnings&shows&variants"

// Facts gets the facts of a published video. It fails with NotFound only if no origin has the
// video, and with Unavailable if an origin that may have it does not respond. If that one may be
// starting again, Facts waits for it, unless the caller has older facts.
func (c *Client) Facts(ctx context.Context, id model.VideoID, older bool) (v *model.PublicVideo, err error) {
	if older {
		return c.facts(ctx, id)
	}
	err = c.await(ctx, &c.restarts.requests, func() error {
		v, err = c.facts(ctx, id)
		return err
	})
	return v, err
}

func (c *Client) facts(ctx context.Context, id model.VideoID) (*model.PublicVideo, error) {
	var v model.PublicVideo
	err := c.call(ctx, "edge/content/upstream.Facts", id, http.MethodGet, "/facts/videos/"+url.PathEscape(string(id))+abilities, nil, func(body io.Reader) error {
		v = model.PublicVideo{} // another origin may have sent a part
		err := json.NewDecoder(io.LimitReader(body, maxFactsBytes)).Decode(&v)
		if err == nil && (v.ID != id || v.Manifest == nil) {
			err = fault.New("edge/content/upstream.Facts", fault.Unavailable, "the response for video %q has id %q, manifest %t", id, v.ID, v.Manifest != nil)
		}
		return err
	})
	if err != nil {
		return nil, err
	}
	return &v, nil
}

// call sends a small request about a video to the origin that has it. Several origins may receive
// the request.
func (c *Client) call(ctx context.Context, op string, video model.VideoID, method, path string, in any, read func(io.Reader) error) error {
	var body []byte
	if in != nil {
		var err error
		if body, err = json.Marshal(in); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return c.find(ctx, op, c.videos.of(video), func(attempt context.Context, origin model.Node) error {
		if trafficOf(target{}, path) == originFacts {
			attempt = ctx // a long answer may outlast the search, as long as it keeps arriving
		}
		err := c.ask(attempt, origin, method, path, body, read)
		if err == nil {
			c.videos.known.Add(video, origin.Name)
		}
		return err
	})
}

// ask sends a small request to one origin.
func (c *Client) ask(ctx context.Context, origin model.Node, method, path string, body []byte, read func(io.Reader) error) error {
	ctx, cancel := context.WithTimeout(ctx, trafficOf(target{}, path).wholeTime()+c.extraTime)
	defer cancel()
	req, err := c.request(ctx, method, origin, path, body)
	if err != nil {
		return err
	}
	resp, err := c.do(target{Node: origin}, req)
	if err != nil {
		return err
	}
	defer resp.Body.Close()
	return fault.As("edge/content/upstream.ask", fault.Unavailable, read(resp.Body))
}

func noOrigin(op string) error {
	return fault.New(op, fault.Unavailable, "the cluster has no origin")
}

// retryable reports whether another node may succeed after this error.
func retryable(err error) bool {
	k := fault.KindOf(err)
	return k == fault.Unavailable || k == fault.Internal || k == fault.TooMany
}

func (c *Client) request(ctx context.Context, method string, node model.Node, path string, body []byte) (*http.Request, error) {
	req, err := http.NewRequestWithContext(ctx, method, node.PeerURL+path, bytes.NewReader(body))
	if err != nil {
		return nil, fault.As("edge/content/upstream.request", fault.Internal, err)
	}
	if body != nil {
		req.Header.Set("Content-Type", "application/json")
	}
	if id := obs.RequestID(ctx); id != "" {
		req.Header.Set(obs.RequestIDHeader, id)
	}
	otel.GetTextMapPropagator().Inject(ctx, propagation.HeaderCarrier(req.Header))
	return req, nil
}

func (c *Client) do(t target, req *http.Request) (*http.Response, error) {
	resp, err := c.sendOnLane(t, req)
	if !t.peer && !errors.Is(err, context.Canceled) {
		c.restarts.record(t.Name, err == nil, time.Now())
	}
	if err != nil {
		return nil, fault.As("edge/content/upstream.do", fault.Unavailable, err)
	}
	if resp.StatusCode < 300 {
		return resp, nil
	}
	defer resp.Body.Close()
	return nil, fault.FromResponse(t.String(), resp)
}
