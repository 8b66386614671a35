package ipfsgateway

import (
	"maps"
	"net/http"
	"strings"
	"time"

	"github.com/ipfs/boxo/blockservice"
	"github.com/ipfs/boxo/blockstore"
	"github.com/ipfs/boxo/exchange/offline"
	"github.com/ipfs/boxo/gateway"
	"github.com/ipfs/boxo/verifcid"
	"github.com/ipfs/go-cid"
	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/fairshare"
)

// Prefix is the start of all paths that the handler serves.
const Prefix = "/ipfs/"

const (
	// maxPath is enough for the longest CID and path in a video's tree.
	maxPath = 1024
	// maxNames limits the names after the CID. A video's tree has up to 8 folders.
	maxNames = 9
	// maxDepth limits the depth of a CAR. Our trees have folders, shards of large folders, and
	// files with two levels.
	maxDepth = 64
	// maxDuration limits a response to a slow client.
	maxDuration = 5 * time.Minute
)

// Config of a Gateway. Only Log is optional.
type Config struct {
	MaxRequests      int           // at a time; more get 429
	MaxResponseBytes int64         // of one response; larger ones get 410
	BytesPerSecond   int64         // of all responses together
	Timeout          time.Duration // until a response starts, and for each write to the client
	Log              *zap.Logger
}

// Gateway is an http.Handler for paths below Prefix. Safe for concurrent use.
type Gateway struct {
	cfg     Config
	inner   http.Handler
	clients *clients
	egress  *rate.Limiter
	metrics *Metrics
}

// New makes a gateway for blocks.
func New(cfg Config, blocks Blocks, m *Metrics) (*Gateway, error) {
	const op = "internal/net/ipfsgateway.New"
	if cfg.MaxRequests <= 0 || cfg.MaxResponseBytes <= 0 || cfg.BytesPerSecond <= 0 || cfg.Timeout <= 0 {
		return nil, fault.New(op, fault.Invalid, "a limit is missing")
	}
	if blocks == nil || m == nil {
		return nil, fault.New(op, fault.Invalid, "blocks or metrics missing")
	}
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	cfg.Log = cfg.Log.Named("gateway")
	// IdStore serves identity CIDs, which contain their own bytes.
	bs := blockstore.NewIdStore(readOnly{blocks, cfg.Log})
	// The offline exchange never asks other IPFS nodes.
	backend, err := gateway.NewBlocksBackend(blockservice.New(bs, offline.Exchange(bs)),
		gateway.WithNameSystem(noNames{}), gateway.WithMaxTraversalDepth(maxDepth))
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	inner := gateway.NewHandler(gateway.Config{
		NoDNSLink: true, DisableHTMLErrors: true,
		DeprecatedXIpfsPath: true, // required by the conformance suite
		RetrievalTimeout:    cfg.Timeout, MaxConcurrentRequests: cfg.MaxRequests, MaxRequestDuration: maxDuration,
		MaxUnixFSDAGResponseSize: cfg.MaxResponseBytes,
		MetricsRegistry:          prometheus.NewRegistry(), // unused: see Metrics
	}, backend)
	return &Gateway{cfg: cfg, inner: inner, clients: newClients(), metrics: m,
		egress: rate.NewLimiter(rate.Limit(cfg.BytesPerSecond), pieceBytes)}, nil
}

// ServeHTTP answers GET and HEAD.
func (g *Gateway) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Access-Control-Allow-Origin", "*")
	h.Set("Cross-Origin-Resource-Policy", "cross-origin")
	if err := checkRequest(r); err != nil {
		g.metrics.answered(fault.HTTPStatus(fault.KindOf(err)))
		fault.WriteProblem(w, fault.ProblemOf(err))
		return
	}
	leave, err := g.clients.enter(fairshare.Client(r.RemoteAddr))
	if err != nil {
		g.metrics.answered(http.StatusTooManyRequests)
		fault.WriteProblem(w, fault.ProblemOf(err))
		return
	}
	defer leave()

	// boxo overwrites header values in place, and the server may share them among all its responses.
	maps.Copy(h, h.Clone())

	out := newLimitedWriter(g, w, r)
	g.inner.ServeHTTP(out, withScope(r))
	g.metrics.answered(out.status())
	if out.over {
		panic(http.ErrAbortHandler) // too large: reset the connection, so that the client notices
	}
}

// withScope adds the dag-scope=entity that entity-bytes implies, because boxo does not.
func withScope(r *http.Request) *http.Request {
	q := r.URL.Query()
	if !q.Has("entity-bytes") || q.Has("dag-scope") {
		return r
	}
	q.Set("dag-scope", "entity")
	out, at := *r, *r.URL
	at.RawQuery = q.Encode()
	out.URL = &at
	return &out
}

// checkRequest rejects requests that boxo would answer but this gateway does not: names, redirects,
// weak hashes and long paths.
func checkRequest(r *http.Request) error {
	const op = "internal/net/ipfsgateway.checkRequest"
	if r.Method != http.MethodGet && r.Method != http.MethodHead {
		return fault.New(op, fault.Unsupported, "use GET or HEAD")
	}
	rest, ok := strings.CutPrefix(r.URL.Path, Prefix)
	if !ok || len(r.URL.Path) > maxPath || strings.Count(rest, "/") > maxNames {
		return fault.New(op, fault.NotFound, "want %s{cid}", Prefix)
	}
	q := r.URL.Query()
	if q.Has("uri") {
		return fault.At(op, fault.Invalid, "uri", "redirects are not supported")
	}
	if r.Header.Get("Accept") == "" && !q.Has("format") {
		return fault.At(op, fault.Invalid, "format", "want format=raw or format=car, or the matching Accept header")
	}
	text, _, _ := strings.Cut(rest, "/")
	c, err := cid.Decode(text)
	if err != nil {
		return fault.At(op, fault.Invalid, "cid", "%.80q is not a CID", text)
	}
	if err := verifcid.ValidateCid(verifcid.DefaultAllowlist, c); err != nil {
		return fault.At(op, fault.Invalid, "cid", "%w", err)
	}
	return nil
}
