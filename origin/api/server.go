package api

import (
	"context"
	"crypto/sha256"
	"crypto/tls"
	"encoding/json"
	"net"
	"net/http"
	"slices"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/fairshare"
	"github.com/streamgate/streamgate/internal/net/forwarded"
	"github.com/streamgate/streamgate/origin/access/siteviewer"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/account/oidc"
	"github.com/streamgate/streamgate/origin/account/webauthn"
	"github.com/streamgate/streamgate/origin/api/rpc"
	"github.com/streamgate/streamgate/origin/api/schema"
	"github.com/streamgate/streamgate/origin/api/setup"
	"github.com/streamgate/streamgate/origin/api/shop"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/events/viewing"
	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/customers"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/loss"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/moneygrant"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	// minToken is the minimum length of the admin token. Shorter tokens could be guessed.
	minToken = 16
	// defaultStreams is the limit of open event streams if Config.Streams is 0.
	defaultStreams = 256
)

// Limits for clients that have not yet sent a token. One address may use at most a fifth of each,
// 1,638, while others need none. That is room for a thousand buyers on a venue's Wi-Fi.
const (
	maxConnections = 8192
	maxRequests    = 8192 // including uploads and event streams
)

// Config configures the API. Listener, TLS, Token and ReadGate are required.
type Config struct {
	Listener net.Listener // closed by Run; nil if an edge serves PublicHandler
	TLS      *tls.Config  // cloned
	Token    string       // the bearer token
	Origins  []string     // pages that may call the API (CORS), for example https://studio.example
	// Proxies may name the client in X-Forwarded-For, in PublicHandler only.
	Proxies forwarded.Proxies
	// Around, if it is not nil, wraps all routes.
	Around func(http.Handler) http.Handler
	// ReadGate checks a gate as a creator wrote it and returns it as it is stored. Its errors have
	// JSON pointers into the creator's JSON.
	ReadGate func(json.RawMessage) (json.RawMessage, error)
	// Ready returns the reason why the origin cannot work now, or nil. It must return quickly.
	Ready func() error
	// CheckTestGate refuses a stored gate that names a chain of real value. Nil accepts all.
	CheckTestGate func(json.RawMessage) error
	// IsTestChain reports whether a chain's tokens have no value. Nil stands for all chains.
	IsTestChain func(model.ChainID) bool
	// CheckLive, if it is not nil, fails while the site must take no real money. It needs IsTestChain.
	CheckLive func() error
	// PublicURL is the address of this origin for people, without a slash at the end. If it is empty,
	// links name the host of the request.
	PublicURL string
	// Ingest has the addresses for encoders, none if shows are off.
	Ingest  []string
	Streams int // limit of open event streams, 0 for 256
	// Limits are what GET /v1/formats reports.
	Limits Limits
	// AV1 is whether new files get AV1 by default, which that route reports too.
	AV1 bool
	// StripeStandIn is whether something else answers for Stripe, which the studio then says.
	StripeStandIn bool
	// MaxArchiveBytes is the limit for an archive that is imported in one request; 0 allows none.
	MaxArchiveBytes int64
	Log             *zap.Logger
}

// Parts are the services that the API calls. All but Gateway, Studio, Client, Passes, Cards, Logins, Mail and SSO are required.
type Parts struct {
	Videos      Videos
	Posters     Posters
	Captions    Captions
	Transcriber Transcriber
	Series      Series
	Shop        Shop
	Shows       Shows
	Cluster     Cluster
	Builder     Builder
	Previews    Previews
	Audit       Auditor
	// Accounts know the members, keys and links. Wallets and Passkeys sign members in.
	Accounts *account.Accounts
	Wallets  Wallets
	Passkeys *webauthn.Verifier
	SSO      *oidc.Provider // nil without single sign-on
	Events   Events
	Replies  Replies
	Uploads  Uploads
	Checks   Checks
	Archive  Archive
	Inbox    Inbox
	Metrics  *rest.Metrics

	Downloads Downloads
	Excerpts  Excerpts
	Trailers  Trailers
	Fetcher   Fetcher

	Activity   Activity
	Statistics Statistics
	Webhooks   Webhooks
	// Viewers has the wallets that viewers linked to their accounts at customers' sites.
	Viewers *siteviewer.Viewers

	// Gateway serves content by CID to everyone. If it is nil, the API does not serve content by
	// CID.
	Gateway http.Handler
	// Studio has the pages for creators. If it is nil, there are none.
	Studio Studio
	// Client is the TypeScript client as npm installs it. If it is empty, the API does not serve it.
	Client []byte
	// Passes makes passes for creators who have none; nil if the operator pays for none.
	Passes    *passes.Service
	Labels    *label.Store
	Customers *customers.Directory
	Losses    *loss.Counter
	Money     *moneygrant.Registry
	// Mail sends claim links; nil or off without a server.
	Mail *mail.Outbox
	// Logins signs customers in by email; nil without Passes.
	Logins *emaillogin.Service
	// Cards sells passes through Stripe; nil like Passes.
	Cards    *cards.Service
	Viewings *viewing.Store
	Traces   *leaks.Service
	// Monitor has the site's checks and alerts.
	Monitor *alert.Monitor
	// Setup has what owners enter in the studio.
	Setup setup.Service
}

// complete reports whether all required parts are set, and Cards comes with Passes.
func (p Parts) complete() bool {
	required := []any{
		p.Videos, p.Posters, p.Captions, p.Series, p.Shop, p.Shows, p.Previews, p.Statistics,
		p.Uploads, p.Checks, p.Archive, p.Inbox, p.Downloads, p.Excerpts, p.Trailers, p.Fetcher,
		p.Cluster, p.Setup, p.Builder, p.Wallets, p.Replies,
		p.Events, p.Activity, p.Webhooks, p.Audit,
	}
	// A nil pointer in an interface is not nil, so the pointers are compared one by one.
	return !slices.Contains(required, nil) && p.Accounts != nil && p.Viewers != nil && p.Metrics != nil &&
		p.Labels != nil && p.Passkeys != nil && p.Customers != nil && p.Viewings != nil && p.Traces != nil &&
		p.Losses != nil && p.Money != nil && p.Monitor != nil && (p.Cards == nil) == (p.Passes == nil)
}

// Server is the creators' API.
type Server struct {
	Parts
	cfg      Config
	token    [32]byte        // hash of the bearer token
	streams  chan struct{}   // has an element for each open event stream
	archives chan struct{}   // has an element for each running export, import or download
	stop     context.Context // ends when shutdown begins
	ended    context.CancelFunc
	calls    map[string]schema.Call // by route
	handler  http.Handler
	erasures erasures
	shop     shop.Handlers
}

// New checks the configuration and creates the API.
func New(cfg Config, parts Parts) (*Server, error) {
	const op = "origin/api.New"
	switch {
	case cfg.TLS == nil || cfg.ReadGate == nil:
		return nil, fault.New(op, fault.Invalid, "TLS or ReadGate is missing")
	case len(cfg.Token) < minToken:
		return nil, fault.New(op, fault.Invalid, "the admin token has %d characters, minimum %d", len(cfg.Token), minToken)
	case !parts.complete():
		return nil, fault.New(op, fault.Invalid, "a field of Parts is missing")
	}
	if cfg.Log == nil {
		cfg.Log = zap.NewNop()
	}
	if cfg.Ready == nil {
		cfg.Ready = func() error { return nil }
	}
	if cfg.Streams <= 0 {
		cfg.Streams = defaultStreams
	}
	s := &Server{Parts: parts, cfg: cfg, token: sha256.Sum256([]byte(cfg.Token)), streams: make(chan struct{}, cfg.Streams),
		archives: make(chan struct{}, maxArchives)}
	s.stop, s.ended = context.WithCancel(context.Background())
	s.shop = shop.Handlers{Passes: s.Passes, Cards: s.Cards, Mail: s.Mail, Logins: s.Logins, Labels: s.Labels, Customers: s.Customers,
		Accounts: s.Accounts, Cluster: s.Cluster, Offers: s.Shop, Videos: s.Videos, GetSeries: s.Series.GetSeries,
		ClaimPage: s.studio(Studio.ClaimPage), PageURL: s.pageURL, ReadJPEG: s.readJPEG, Money: s.Money,
		PublicURL: cfg.PublicURL, IsTestChain: cfg.IsTestChain, StripeStandIn: cfg.StripeStandIn, CheckLive: cfg.CheckLive}

	all, err := calls()
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	s.calls = byRoute(all)
	api := rest.API{Name: "public", Log: cfg.Log, Metrics: parts.Metrics}
	h := api.Mux(s.routes())
	calls, err := rpc.New(rpc.Config{Calls: all, REST: h, Known: s.hasToken, Ready: cfg.Ready, Stopped: s.stop})
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	h = calls.Or(h)
	pages := h
	if len(cfg.Origins) > 0 { // cors.New allows all origins if it gets none
		pages = allowOrigins(cfg.Origins).Handler(h)
	}
	h = s.allowLinks(h, pages)
	if cfg.Around != nil {
		h = cfg.Around(h)
	}
	s.handler = api.Wrap(fairshare.Handler(fairshare.New(maxRequests, 0), h))
	return s, nil
}

// Handler serves the API on another listener. Run must run too.
func (s *Server) Handler() http.Handler { return s.handler }

// PublicHandler is Handler for a public listener, whose clients may be proxies.
func (s *Server) PublicHandler() http.Handler {
	h := s.cfg.Proxies.Handler(s.handler, s.handler, "origin.trusted_proxies", s.cfg.Log)
	h = s.cfg.Proxies.RestoreHost(h, forwarded.HostOf(s.cfg.PublicURL), "origin.trusted_proxies", s.cfg.Log)
	return s.cfg.Proxies.WarnOfBalancer(h, s.cfg.PublicURL, "origin.trusted_proxies", s.cfg.Log)
}

// EndStreams ends the responses that never end by themselves, because the listener is stopping.
func (s *Server) EndStreams() { s.ended() }

// Run serves until ctx ends, then gives open requests a few seconds to finish. Without a Listener it only waits.
func (s *Server) Run(ctx context.Context) error {
	if s.cfg.Listener == nil {
		<-ctx.Done()
		s.ended()
		return nil
	}

	ln := fairshare.ListenBehind(s.cfg.Listener, fairshare.New(maxConnections, 0), s.cfg.Proxies.Trusts)
	return rest.Serve(ctx, rest.Behind{Listener: ln, Proxies: s.cfg.Proxies}, s.cfg.TLS, s.PublicHandler(), s.ended, s.cfg.Log)
}
