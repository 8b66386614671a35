package edgeapi

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"io/fs"
	"net"
	"net/http"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/tcptune"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/rest"
)

// Blobs reads raw blocks by CID; *store.Store implements it.
type Blobs interface {
	Block(ctx context.Context, cid string) ([]byte, error)
	Size(ctx context.Context, cid string) (int64, error)
}

// Facts reads what edges may know about published videos; *catalog.Catalog and *poster.Posters implement it.
type Facts interface {
	Facts(ctx context.Context, id model.VideoID) (model.PublicVideo, error)
	// Revision changes with every write to a published video, and is cheap to read. It fails with NotFound for any other.
	Revision(ctx context.Context, id model.VideoID) (string, error)
	// Sites reads only the sites whose pages may show the video.
	Sites(ctx context.Context, id model.VideoID) ([]model.Site, error)
}

// Listing reads the videos for the edges' home page.
type Listing interface {
	Listed(ctx context.Context) ([]model.ListedVideo, error)
}

// Keys reads content keys with one query; *crypt.Keys implements it. It is called only after the right to
// the keys was checked.
type Keys interface {
	Read(ctx context.Context, windows []crypt.Window) ([]crypt.Result, error)
}

// Nonces marks login nonces as used; *catalog.Catalog implements it.
type Nonces interface {
	Consume(ctx context.Context, nonce string, expires time.Time) error
}

// Vouchers stores the signatures that contract accounts signed in with; *catalog.Catalog implements it.
type Vouchers interface {
	KeepVoucher(ctx context.Context, v model.Voucher, until time.Time) error
	Voucher(ctx context.Context, id model.VoucherID) (model.Voucher, error)
}

// Closings stores which sessions were closed and which logins were signed out; *catalog.Catalog implements it.
type Closings interface {
	KeepClosings(ctx context.Context, closings []model.Closing) error
	Ended(sessions []model.SessionID, logins []model.LoginID) (map[model.SessionID]bool, map[model.LoginID]bool, error)
	Closings(ctx context.Context, after model.ClosingCursor) (model.ClosingPage, error)
	LongList(ctx context.Context, at model.ClosingCursor) (model.ClosingPage, error)
	AwaitClosings(ctx context.Context, after model.ClosingCursor, within time.Duration)
}

// Accounts merges the members and keys of another origin with this origin's; *account.Accounts
// implements it.
type Accounts interface {
	Exchange(account.Records) (account.Records, error)
}

// Events keeps what edges report; *event.Stream implements it.
type Events interface {
	// Report returns the videos that this origin does not have. The events of others are on disk.
	Report(ctx context.Context, edge model.NodeName, events []model.Event) (unknown []model.VideoID, err error)
}

// Auditor writes the audit log, all lines of a call or none; *catalog.Catalog implements it.
type Auditor interface {
	AppendWith(ctx context.Context, p kv.Priority, lines ...catalog.Line) error
}

// Config configures the API. All fields but Around, LoginTTL and Log are required.
type Config struct {
	Listener net.Listener // closed by Run
	TLS      *tls.Config  // must require and verify client certificates; cloned
	// Name returns the name of the node at the other end of a verified connection.
	Name func(*tls.ConnectionState) model.NodeName
	// IsEdge reports whether that node has the role edge.
	IsEdge func(*tls.ConnectionState) bool
	// SignerOf checks that a receipt was signed by the node that it names, and returns that node's certificate.
	SignerOf func(model.Receipt) (*x509.Certificate, error)
	// CheckLogin verifies a login and returns its content. It fails with Unauthorized if this wallet did not sign in.
	CheckLogin func(model.Login, model.Wallet) (model.SignIn, error)
	// LoginTTL is how long after signing in CheckLogin accepts a login. Edges renew logins accordingly.
	LoginTTL time.Duration
	// Around serves further routes of this port, and passes the other requests on. Nil for none.
	Around func(http.Handler) http.Handler
	Log    *zap.Logger
}

// Parts are the stores behind the API. All but Claims, Previews, Pages, Shop, Shows, ViewerLinks and Chunks are required.
type Parts struct {
	Shop     Shop
	Blobs    Blobs
	Facts    Facts
	Listing  Listing
	Keys     Keys
	Nonces   Nonces
	Vouchers Vouchers
	Closings Closings
	Events   Events
	Pairings Pairings
	Accounts Accounts
	Audit    Auditor
	Requests *rest.Metrics
	Metrics  *Metrics
	Claims   Claims // nil if this origin pays for no claims
	Previews Previews
	Pages    Pages
	Shows    Shows
	// ViewerLinks is optional: without it, the API does not have the route.
	ViewerLinks ViewerLinks
	Chunks      Chunks // nil if workers get none
}

// complete reports whether all required parts are set.
func (p Parts) complete() bool {
	required := []any{p.Blobs, p.Facts, p.Listing, p.Keys, p.Nonces, p.Vouchers, p.Closings, p.Events, p.Pairings, p.Accounts, p.Audit}
	return !slices.Contains(required, nil) && p.Requests != nil && p.Metrics != nil
}

// Server is the API for other nodes.
type Server struct {
	Parts
	cfg     Config
	reads   *readSlots
	parts   partBlocks
	files   *fileCache
	handler http.Handler

	stopping chan struct{} // closed to end the streams of shows
}

// New checks the configuration and makes the server.
func New(cfg Config, parts Parts) (*Server, error) {
	const op = "origin/api/edgeapi.New"
	switch {
	case cfg.Listener == nil || cfg.Name == nil || cfg.IsEdge == nil || cfg.SignerOf == nil || cfg.CheckLogin == nil:
		return nil, fault.New(op, fault.Invalid, "a field of Config is missing")
	case cfg.TLS == nil || cfg.TLS.ClientAuth != tls.RequireAndVerifyClientCert:
		return nil, fault.New(op, fault.Invalid, "the listener must verify client certificates")
	case !parts.complete():
		return nil, fault.New(op, fault.Invalid, "a field of Parts is missing")
	}
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	s := &Server{Parts: parts, cfg: cfg, reads: newReadSlots(blobReads), files: newFileCache(),
		stopping: make(chan struct{})}
	api := rest.API{Name: "peer", Log: cfg.Log, Metrics: parts.Requests}
	s.handler = api.Wrap(api.Mux(s.routes()))
	if cfg.Around != nil {
		s.handler = cfg.Around(s.handler)
	}
	return s, nil
}

// Run serves until ctx ends, then gives open requests a few seconds to finish.
func (s *Server) Run(ctx context.Context) error {
	ln := tcptune.ListenWithBackoff(s.cfg.Listener)
	return rest.Serve(ctx, ln, s.cfg.TLS, s.handler, func() { close(s.stopping) }, s.cfg.Log)
}

func (s *Server) routes() []rest.Route {
	routes := []rest.Route{
		{Pattern: "GET /blobs/{cid}", Handle: s.blob},
		{Pattern: "GET /facts/videos/{video}", Handle: s.facts},
		{Pattern: "GET /facts/listed", Handle: s.listed},
		{Pattern: "POST /keys/{video}/{window}", Handle: s.edgesOnly(s.key)},
		{Pattern: "POST /keys", Handle: s.edgesOnly(s.keys)},
		{Pattern: "POST /leases", Handle: s.edgesOnly(s.lease)},
		{Pattern: "POST /nonces/{nonce}", Handle: s.edgesOnly(s.nonce)},
		{Pattern: "PUT /vouchers/{voucher}", Handle: s.edgesOnly(s.putVoucher)},
		{Pattern: "GET /vouchers/{voucher}", Handle: s.edgesOnly(s.getVoucher)},
		{Pattern: "POST /closings", Handle: s.edgesOnly(s.postClosings)},
		{Pattern: "GET /closings", Handle: s.edgesOnly(s.getClosings), Stream: true, Quiet: true},
		{Pattern: "GET /facts/closings", Handle: s.edgesOnly(s.getLongList)},
		{Pattern: "POST /events", Handle: s.edgesOnly(s.postEvents)},
		{Pattern: "GET /claims/{video}", Handle: s.edgesOnly(s.claimsPaid)},
		{Pattern: "POST /claims/{video}", Handle: s.edgesOnly(s.claim)},
		{Pattern: "GET /claims/{video}/{claim}", Handle: s.edgesOnly(s.claimStatus)},
		{Pattern: "GET /pairings", Handle: s.edgesOnly(s.canPair), Quiet: true},
		{Pattern: "POST /pairings", Handle: s.edgesOnly(s.addPairing)},
		{Pattern: "GET /pairings/{code}", Handle: s.edgesOnly(s.getPairing), Stream: true, Quiet: true},
		{Pattern: "PUT /pairings/{code}", Handle: s.edgesOnly(s.changePairing)},
		{Pattern: "POST /accounts", Handle: s.accounts},
	}
	if s.Pages != nil {
		routes = append(routes, rest.Route{Pattern: "GET /facts/series/{series}", Handle: s.edgesOnly(s.series)},
			rest.Route{Pattern: "GET /facts/announced/{video}", Handle: s.edgesOnly(s.announcement)},
			rest.Route{Pattern: "GET /facts/pictures/{video}", Handle: s.edgesOnly(s.pictures)},
			rest.Route{Pattern: "POST /facts/membership", Handle: s.edgesOnly(s.membership)},
			rest.Route{Pattern: "POST /facts/positions", Handle: s.edgesOnly(s.positions)},
			rest.Route{Pattern: "POST /positions", Handle: s.edgesOnly(s.keepPositions)},
			rest.Route{Pattern: "GET /facts/passes", Handle: s.edgesOnly(s.managedPasses)},
			rest.Route{Pattern: "GET /facts/passes/{chain}/{contract}", Handle: s.edgesOnly(s.passVideos)})
	}
	if s.Shop != nil {
		routes = append(routes, rest.Route{Pattern: "GET /facts/storefront", Handle: s.edgesOnly(s.storefront), Quiet: true},
			rest.Route{Pattern: "PUT /brand", Handle: s.edgesOnly(s.putEdgeBrand)},
			rest.Route{Pattern: "GET /facts/promotions", Handle: s.edgesOnly(s.promotions)})
	}
	if s.Shows != nil {
		routes = append(routes, rest.Route{Pattern: "GET /shows/{video}", Handle: s.edgesOnly(s.show), Stream: true})
	}
	if s.ViewerLinks != nil {
		routes = append(routes, rest.Route{Pattern: "POST /viewer_links", Handle: s.edgesOnly(s.viewerLinks)})
	}
	for i := range routes {
		routes[i].Handle = notForWorkers(s.hidingPaths(routes[i].Handle))
	}
	routes = append(routes, rest.Route{Pattern: "GET /healthz", Quiet: true, Handle: func(w http.ResponseWriter, _ *http.Request) error {
		return rest.SendText(w, http.StatusOK, "ok")
	}})
	return append(routes, s.workerRoutes()...)
}

// edgesOnly refuses nodes without the role edge.
func (s *Server) edgesOnly(h rest.Handler) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if r.TLS == nil || !s.cfg.IsEdge(r.TLS) {
			return fault.New("origin/api/edgeapi.edgesOnly", fault.Forbidden, "only edges may request this")
		}
		return h(w, r)
	}
}

// hidingPaths keeps the names of this origin's files out of answers, which edges pass on to viewers. It logs them instead.
func (s *Server) hidingPaths(h rest.Handler) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		err := h(w, r)
		if _, ok := errors.AsType[*fs.PathError](err); !ok || fault.KindOf(err) == fault.Internal { // internal errors have no detail
			return err
		}
		s.cfg.Log.Warn("file access failed", zap.String("route", r.Pattern), zap.Error(err))
		return fault.Hide("origin/api/edgeapi.hidingPaths", fault.KindOf(err), "the server cannot access its storage: try again later", err)
	}
}
