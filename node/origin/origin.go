// Package origin builds the origin role: it transcodes and packages uploads, serves the creators'
// API, and serves content, content keys and the catalog to edges.
package origin

import (
	"context"
	"net"
	"path/filepath"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/actors/admin/rollout"
	"github.com/streamgate/streamgate/actors/query/holders"
	"github.com/streamgate/streamgate/actors/rotate/authority"
	"github.com/streamgate/streamgate/actors/rotate/keyring"
	"github.com/streamgate/streamgate/actors/rotate/secrets"
	"github.com/streamgate/streamgate/actors/transcode"
	"github.com/streamgate/streamgate/actors/video"
	"github.com/streamgate/streamgate/chain/payer"
	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/postgres"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/node/checks"
	"github.com/streamgate/streamgate/node/settings"
	"github.com/streamgate/streamgate/origin/access/preview"
	"github.com/streamgate/streamgate/origin/access/siteviewer"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/account/oidc"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/catalog/series"
	"github.com/streamgate/streamgate/origin/catalog/trailer"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/ingest/excerpt"
	"github.com/streamgate/streamgate/origin/ingest/fetch"
	"github.com/streamgate/streamgate/origin/ingest/live"
	"github.com/streamgate/streamgate/origin/ingest/pipeline"
	"github.com/streamgate/streamgate/origin/ingest/transcribe"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/encode"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/origin/media/poster"
	"github.com/streamgate/streamgate/origin/media/probe"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/emaillogin"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/sponsor"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/workers/dispatch"
)

// role holds the components that the parts of the origin share.
type role struct {
	*node.Base
	parts node.Parts
	rows  *kv.DB                      // catalog, content keys, members and more: Base.DB, or the database that origins share
	leads func(context.Context) error // fails if another origin leads; nil without a shared database

	catalog     *catalog.Catalog
	store       *store.Store  // content
	copies      objects.Store // of uploads, for the other origins; nil without a shared database
	keys        *crypt.Keys   // content keys
	uploads     *upload.Server
	tools       tools
	prober      *probe.Prober
	pipeline    *pipeline.Pipeline // the steps from an upload to a packaged video
	videos      *video.Videos      // runs them
	pool        *transcode.Pool    // runs the chunks, here or on workers
	chunks      *dispatch.Service  // gives them to workers
	posters     *poster.Posters
	stream      stream
	migration   migration
	history     history
	series      *series.Service
	excerpts    *excerpt.Service
	trailers    *trailer.Service
	fetcher     *fetch.Fetcher
	addresses   *crypt.Sealer // of the files that it fetches
	providers   *crypt.Sealer // their URLs, in the registry of nodes
	texts       *crypt.Sealer // of generated captions
	transcriber *transcribe.Service
	cardKeys    cardKeys
	cards       *cards.Service // nil like passes

	outbox   *mail.Outbox // nil if neither the file nor the studio can name a mail server
	settings *settings.Service

	loginKeys loginKeys
	logins    *emaillogin.Service // nil like passes

	checked checks.Site // each part adds itself
	monitor *alert.Monitor

	shows          *live.Shows
	passedEncoders chan net.Conn // from standbys

	nodes       *operate.Client                                 // asks nodes for their status
	rollouts    *rollout.Runner                                 // upgrades them
	gossipKeys  *keyring.Rotator                                // replaces the keys that gossip is encrypted with
	replacer    *secrets.Replacer                               // replaces the cluster's secret
	authorities *authority.Replacer                             // replaces the CA; nil without its key
	payers      []*payer.Payer                                  // the operator's key on each chain that it pays on
	providerUse map[model.ChainID]func() []model.ProviderStatus // of the payers
	ledger      *sponsor.Ledger                                 // budget and open payments of that key
	claimLimits *sponsor.Limits
	passKey     []byte             // derives claim links
	passes      *passes.Service    // that were made for creators; nil if nobody pays for them
	previews    *preview.Previews  // what members see as viewers will
	indexes     *holders.Client    // asks watchers who holds which tokens
	admission   *admission.Service // admits nodes; nil if the operator makes their certificates
	accounts    *account.Accounts  // who may use the creators' API
	sso         *oidc.Provider     // nil without single sign-on
	creators    *api.Server
	signer      *receipt.Signer     // signs decisions
	viewers     *siteviewer.Viewers // of customers' sites
	visitKey    []byte              // of the sessions that customers' sites open here
	gateChanges chan struct{}       // has a value after a gate has changed
}

// build builds the origin role.
func build(ctx context.Context, b *node.Base, s *shared) (node.Parts, error) {
	r := &role{Base: b, migration: migration{shared: s}, nodes: operate.NewClient(b.Asker), indexes: holders.NewClient(b.Asker, b.Members), gateChanges: make(chan struct{}, 1)}
	if err := r.openStorage(ctx, s.engine); err != nil {
		return r.parts, err
	}
	if err := r.buildSettings(); err != nil {
		return r.parts, err
	}
	r.gossipKeys = keyring.NewRotator(b.Asker, b.Members, b.Log)
	r.parts.AddService("gossip key reconciliation", r.gossipKeys.Run)
	r.replacer = secrets.NewReplacer(b.SecretsService, b.Asker, b.Members)
	r.parts.AddService("cluster secret reconciliation", r.replacer.Run)
	if b.Conf.Cluster.CAKey != "" {
		r.authorities = authority.NewReplacer(b.Authorities, b.Asker, b.Members)
		r.parts.AddService("replacement of the CA", r.authorities.Run)
	}
	if err := r.buildPipeline(ctx); err != nil {
		return r.parts, err
	}
	if err := r.buildShows(); err != nil {
		return r.parts, err
	}
	if err := r.buildAdmission(); err != nil {
		return r.parts, err
	}
	var err error
	if r.signer, err = receipt.NewSigner(b.Conf.Node.Name, b.Certs.Current); err != nil {
		return r.parts, err
	}
	if err := r.buildPayers(); err != nil {
		return r.parts, err
	}
	if r.previews, err = preview.Open(r.rows, r.signer, r.catalog); err != nil {
		return r.parts, err
	}
	metrics := rest.NewMetrics(b.Metrics)
	if err := r.serveCreators(metrics); err != nil {
		return r.parts, err
	}
	r.parts.AddService("revocation of lapsed grants", r.creators.EndLapsed)
	if err := r.serveNodes(metrics); err != nil {
		return r.parts, err
	}
	if err := r.buildRollouts(); err != nil {
		return r.parts, err
	}
	if err := r.buildBackups(); err != nil {
		return r.parts, err
	}
	r.parts.AddService("checks", r.monitor.Run) // after all that it checks, so that it stops first
	err = r.buildMigration()
	return r.parts, err
}

// addIfActive adds a service that acts on the outside world, unless this origin is a passive copy. Its work waits.
func (r *role) addIfActive(name string, run func(context.Context) error) {
	if !r.Restored.IsPassive() {
		r.parts.AddService(name, run)
	}
}

// openStorage opens the catalog, the content store and the content keys.
func (r *role) openStorage(ctx context.Context, engine *postgres.Engine) error {
	master, err := conf.ReadSecret(r.Conf.Origin.MasterKeyFile, 32)
	if err != nil {
		return err
	}
	if r.passKey, err = passKey(master); err != nil {
		return err
	}
	if r.visitKey, err = visitKey(master); err != nil {
		return err
	}
	if engine == nil {
		r.useEmbedded()
	}
	if r.rows = r.DB; engine != nil {
		if err := r.openDatabase(engine, master); err != nil {
			return err
		}
	}
	metrics := store.NewMetrics(r.Metrics)
	blobs, err := r.openContent(ctx, metrics) // first, so that a database that it refuses stays unchanged
	if err != nil {
		return err
	}
	if r.texts, err = crypt.NewSealer(master, "generated captions"); err != nil {
		return err
	}
	if err := r.openCatalog(); err != nil {
		return err
	}
	r.parts.Feeds = append(r.parts.Feeds, r.catalogFeed())
	if r.Conf.Origin.Content.URL == "" {
		r.migration.content = store.NewMover(blobs)
		blobs = r.migration.content
	}
	if r.store, err = store.New(store.Config{Verify: true, Keep: r.keepsContent}, blobs, metrics); err != nil {
		return err
	}
	if r.keys, err = crypt.NewKeys(r.rows.Bucket("key"), master); err != nil {
		return err
	}
	if r.addresses, err = crypt.NewSealer(master, "addresses of files"); err != nil {
		return err
	}
	if r.cardKeys, err = newCardKeys(master); err != nil {
		return err
	}
	if r.loginKeys, err = newLoginKeys(master); err != nil {
		return err
	}
	if r.providers, err = crypt.NewSealer(master, "addresses of providers"); err != nil {
		return err
	}
	if err := r.buildAccounts(); err != nil { // webhooks depend on them
		return err
	}
	return r.openEvents(master)
}

// buildPipeline builds everything from the upload server to the packaged video.
func (r *role) buildPipeline(ctx context.Context) error {
	c, dir := r.Conf.Origin, r.Conf.Node.DataDir
	err := r.testTools(ctx)
	if err != nil {
		return err
	}
	box := r.tools.box
	if r.prober, err = probe.New(probe.Config{}, box); err != nil {
		return err
	}
	ffmpeg, err := encode.New(encode.Config{Preset: c.Preset, Threads: encode.Threads(c.Workers)}, box)
	if err != nil {
		return err
	}
	events := &pipeline.UploadEvents{Log: r.Log} // completed below: uploads and videos need each other
	if r.uploads, err = upload.New(upload.Config{Dir: filepath.Join(dir, "uploads"), Base: "/v1/uploads",
		MaxBytes: c.MaxUploadBytes, MinFree: 2 * r.Conf.Node.MinFreeBytes, QuotaBytes: c.QuotaBytes, Expiry: c.UploadTTL,
		Creator: api.Creator, Copies: r.copies, Keep: r.keepsUploads, Log: r.Log}, events, upload.NewMetrics(r.Metrics)); err != nil {
		return err
	}
	if r.pipeline, err = pipeline.New(pipeline.Parts{Catalog: r.catalog, Store: r.store, Keys: r.keys, Uploads: r.uploads, Prober: r.prober,
		Transcoder: ffmpeg, Sandbox: box, Ladder: ladder.Config{MaxHeight: c.MaxHeight, Segment: c.Segment, Preset: c.Preset}, Dir: filepath.Join(dir, "work"), Log: r.Log}); err != nil {
		return err
	}
	if err := r.buildPool(ffmpeg); err != nil {
		return err
	}
	// This origin owns all videos of its catalog, which no other origin has.
	records := transcribedCatalog{recordingCatalog{r.catalog, r.history.local}, r}
	if r.videos, err = video.New(r.Kit.System, video.Ports{Catalog: records, Prober: r.pipeline, Planner: r.pipeline,
		Chunks: r.pool, Packager: markingPackager{r.pipeline, r.history.History}, Janitor: r.pipeline,
		Supplier: supplier{r}, ParseGate: r.ParseGate, AV1ByDefault: c.AV1}, r.Log, video.NewMetrics(r.Metrics)); err != nil {
		return err
	}
	if err := r.buildTranscription(); err != nil {
		return err
	}
	events.Videos, events.Catalog = r.videos, r.catalog
	if r.posters, err = poster.New(poster.Parts{Catalog: r.catalog, Blobs: r.store, Setter: r.videos, Keys: r.keys, Box: box, Log: r.Log}); err != nil {
		return err
	}
	r.series = series.New(r.catalog, r.videos, r.Log)
	if err := r.buildSupply(); err != nil {
		return err
	}
	r.parts.AddService("gates of series", r.series.Run)
	r.parts.AddService("transcoding", r.pool.Run)
	r.parts.AddService("videos", r.videos.Run)
	r.parts.AddService("contracts to index", r.trackGates)
	r.parts.AddService("uploads", r.uploads.Run)
	sweeper := &pipeline.Sweeper{Pipeline: r.pipeline, Videos: r.videos, Paused: r.keepsLeftovers}
	r.parts.AddService("leftovers of videos", sweeper.Run)
	return r.removeOrphans(ctx)
}
