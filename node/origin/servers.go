package origin

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/process/handover"
	"github.com/streamgate/streamgate/internal/security/pairing"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/api/edgeapi"
	"github.com/streamgate/streamgate/origin/api/studio"
	"github.com/streamgate/streamgate/origin/ingest/precheck"
	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/origin/media/detect"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/moneygrant"
	"github.com/streamgate/streamgate/origin/store/gateway"
	"github.com/streamgate/streamgate/web"
)

// serveCreators builds the public server with the creators' API.
func (r *role) serveCreators(m *rest.Metrics) error {
	c := r.Conf.Origin
	token, err := textfile.ReadFile(c.AdminTokenFile)
	if err != nil {
		return fault.As("origin.admin_token_file", fault.Invalid, err)
	}
	tls, err := r.PublicTLS(&r.parts, "origin certificate", c.TLS)
	if err != nil {
		return err
	}

	var ln net.Listener
	addr := c.Addr
	if !r.Conf.SharesPort() {
		ln, err = r.migration.shared.listeners.listenPublic(creatorsSocket, c.Addr)
		if err != nil {
			return fault.As("origin.addr", fault.Unavailable, err)
		}
		addr = ln.Addr().String()
	}

	if err := r.migration.shared.listeners.listenForEncoders(&r.parts, c, tls, r.shows.Receive); err != nil {
		return err
	}
	ipfs, err := r.Gateway(model.OriginRole, gateway.Blocks{Store: r.store, Catalog: r.catalog, Posters: r.posters})
	if err != nil {
		return err
	}
	checks, err := precheck.New(precheck.Config{Dir: filepath.Join(r.Conf.Node.DataDir, "checks"), Room: r.uploads.Room, Guest: api.IsTestKey, Log: r.Log}, r.prober)
	if err != nil {
		return err
	}
	archiver, inbox, err := r.buildArchive()
	if err != nil {
		return err
	}
	pages, err := studio.New(web.Studio(), r.edgeURLs)
	if err != nil {
		return err
	}
	pages.DressIn(r.claimPageLook())
	members, err := r.newWallets()
	if err != nil {
		return err
	}
	passkeys, err := r.newPasskeys()
	if err != nil {
		return err
	}
	if err := r.buildSSO(); err != nil {
		return err
	}
	finder, err := r.buildBuilder()
	if err != nil {
		return err
	}
	labels := label.NewStore(r.rows)
	if err := r.buildPasses(labels); err != nil {
		return err
	}
	if err := r.buildMail(); err != nil {
		return err
	}
	if err := r.buildCards(); err != nil {
		return err
	}
	if r.passes != nil {
		r.addIfActive("plans without videos", r.followStock)
	}
	if err := r.buildEmailLogin(); err != nil {
		return err
	}
	if err := r.buildChecks(); err != nil {
		return err
	}
	outbox := r.outbox
	if r.passes == nil {
		outbox = nil // it has no customers to write to
	}
	directory, err := r.buildCustomers(labels)
	if err != nil {
		return err
	}
	if r.viewers, err = r.buildViewers(members); err != nil {
		return err
	}
	traces, err := leaks.New(leaks.Config{Dir: filepath.Join(r.Conf.Node.DataDir, "copies"), Catalog: r.catalog, Prober: r.prober,
		Detector: detect.Detector{Sandbox: r.pipeline.Sandbox, Keys: r.keys, Blocks: r.store}, Room: r.uploads.Room,
		CatchUp: r.stream.viewings.CatchUp, Log: r.Log})
	if err != nil {
		return err
	}
	r.parts.AddService("traces", traces.Run)

	money := moneygrant.New(moneygrant.Config{Accounts: r.accounts, Catalog: r.catalog, Videos: videos{r}, Passes: r.passes,
		Cards: r.cards, Log: r.Log}, r.rows)
	r.parts.AddService("money grants", money.Run)

	longest, pixels := r.prober.Limits()
	r.creators, err = api.New(api.Config{Listener: ln, TLS: tls, Token: strings.TrimSpace(string(token)),
		Proxies: c.TrustedProxies.Networks(), Origins: c.AllowedOrigins, ReadGate: r.readGate, Ready: r.Health.Ready,
		CheckTestGate: r.checkTestGate, IsTestChain: chains.IsTest, PublicURL: strings.TrimSuffix(c.PublicURL, "/"),
		Limits:          api.Limits{Bytes: c.MaxUploadBytes, Duration: longest, Pixels: pixels},
		MaxArchiveBytes: c.QuotaBytes, Ingest: c.Ingest(), AV1: c.AV1, StripeStandIn: c.Cards.IsStandIn(), CheckLive: r.checkLivePayments,
		Around: func(h http.Handler) http.Handler { return r.Restored.Answer(promptingFor(h, r.promptBackup)) },
		Log:    r.Log},
		api.Parts{
			Videos: videos{r}, Posters: r.posters, Shows: r.shows,
			Captions: r.textTracks(), Transcriber: r.transcriber,
			Series: seriesOfVideos{r.series, r.gateChanged, r.watchURL}, Cluster: cluster{r}, Builder: finder,
			Previews: previews{r.previews, r}, Events: r.stream.events, Activity: r.stream.activity,
			Audit:      changeLog{r.catalog, r.Log, r.promptBackup},
			Statistics: r.stream.statistics, Webhooks: r.stream.webhooks, Viewers: r.viewers, Accounts: r.accounts, Wallets: members,
			Replies: r.catalog, Uploads: r.uploads, Checks: checks, Archive: importer{archiver, r.gateChanged},
			Inbox: inbox, Metrics: m, Gateway: ipfs, Studio: pages, Client: web.ClientPackage(), Losses: r.lossCounter(directory),
			Passes: r.passes, Labels: labels, Shop: r.catalog, Passkeys: passkeys, Customers: directory, Viewings: r.stream.viewings,
			Mail: outbox, Logins: r.logins, Cards: r.cards, Traces: traces, Money: money, Monitor: r.monitor, Setup: r.settings,
			Downloads: r.pipeline, Excerpts: r.excerpts, Trailers: r.trailers, Fetcher: r.fetcher, SSO: r.sso,
		})
	if err != nil {
		return err
	}

	if r.Conf.SharesPort() {
		r.Studio = &node.Studio{Host: c.Host(), TLS: tls, Handler: r.creators.PublicHandler(), Stopping: r.creators.EndStreams}
	}
	r.parts.AddService("index of videos", r.loadIndex)
	r.Log.Info("origin listening", zap.String("addr", addr), zap.String("url", c.PublicURL))
	return nil
}

// readGate checks a creator's gate and returns it as it is stored.
func (r *role) readGate(raw json.RawMessage) (json.RawMessage, error) {
	raw, err := gate.Read(raw, r.Gates)
	if err != nil {
		return nil, err
	}
	return raw, gate.Storable(raw)
}

const creatorsSocket = "origin tcp"

// listenPublic is listen for a port that also stays open while the node switches its release.
func (d *listeners) listenPublic(name, addr string) (net.Listener, error) {
	if d.kept[addr] == nil {
		f, err := handover.TakeSocket(name, addr)
		if err != nil {
			return nil, err
		}
		if d.kept == nil {
			d.kept = map[string]*os.File{}
		}
		d.kept[addr] = f
	}
	ln, err := d.listen(addr)
	if err != nil {
		return nil, err
	}
	return ln, handover.KeepSocket(name, addr, d.open[addr].(*net.TCPListener))
}

// loadIndex finishes the catalog's index while the origin serves. If the database fails meanwhile, the role starts again.
func (r *role) loadIndex(ctx context.Context) error {
	if err := r.catalog.Run(ctx); err != nil {
		return fmt.Errorf("%w: %w", err, node.ErrChanged)
	}
	return nil
}

// loginDomains returns the hosts of the admitted nodes; nil if the operator makes their certificates.
func (r *role) loginDomains() func() []string {
	if r.admission != nil {
		return r.admission.Domains // it knows new nodes first
	}
	return r.MoreDomains()
}

// serveNodes builds the server for edges and other origins.
func (r *role) serveNodes(m *rest.Metrics) error {
	ln, err := r.migration.shared.listeners.listen(r.Conf.Cluster.PeerAddr)
	if err != nil {
		return fault.As("cluster.peer_addr", fault.Unavailable, err)
	}
	accepted := login.Config{Domains: r.Conf.Origin.LoginDomains, More: r.loginDomains(), Sites: true, TTL: r.Conf.Origin.LoginTTL, VisitKey: r.visitKey}
	certs, around := r.Certs.Server(), func(h http.Handler) http.Handler { return h }
	if r.admission != nil {
		certs, around = r.admission.TLS(certs), r.admission.Handler
	}
	claims, err := r.buildSponsor()
	if err != nil {
		return err
	}
	logins := login.NewPolicy(accepted)
	content := &trialContent{role: r}
	r.parts.OriginPath = content
	s, err := edgeapi.New(edgeapi.Config{Listener: ln, TLS: certs, Around: func(h http.Handler) http.Handler {
		return withSettings(r.Conf.Cluster.Zone, r.Conf.Chains, r.Restored.Answer(around(r.passedOn(h))))
	}, Name: tlsutil.PeerName, IsEdge: tlsutil.IsEdge,
		SignerOf: receipt.TrustedSigner(receipt.NewVerifier(r.Certs.Pool), r.Trust.Trusted), CheckLogin: logins.SignIn, LoginTTL: r.Conf.Origin.LoginTTL,
		Log: r.Log},
		edgeapi.Parts{
			Blobs: rehearsalBlobs{content, r.shows}, Keys: rehearsalKeys{r.keys, r.shows},
			Facts: r.posters, Listing: pages{r}, Pages: pages{r}, Shop: edgeShop{r.catalog, r}, Nonces: r.catalog, Vouchers: r.catalog,
			Shows:    r.shows,
			Closings: deviceClosings{r.catalog, r.logins},
			Events:   r.stream.activity.Intake(r.stream.events, r.edgeRunning), Pairings: pairing.New(), Accounts: r.accounts, Audit: r.catalog,
			Requests: m, Metrics: edgeapi.NewMetrics(r.Metrics), Claims: claims, Previews: previews{r.previews, r}, ViewerLinks: r.viewers, Chunks: r.chunks,
		})
	if err != nil {
		return err
	}
	r.parts.AddService("servers for creators and nodes", func(ctx context.Context) error {
		both, ctx := errgroup.WithContext(ctx) // to stop, each says goodbye to its clients, which takes a moment
		both.Go(func() error { return r.creators.Run(ctx) })
		both.Go(func() error { return s.Run(ctx) })
		return both.Wait()
	})
	r.answerHeldCalls(ln.Addr())
	r.parts.AddService("chunks for workers", r.chunks.Run)
	return nil
}
