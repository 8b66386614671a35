package api_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"net"
	"net/http"
	"net/netip"
	"os"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/client/clienttest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/account/oidc"
	"github.com/streamgate/streamgate/origin/account/oidc/oidctest"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/catalog/series"
	"github.com/streamgate/streamgate/origin/catalog/trailer"
	"github.com/streamgate/streamgate/origin/events/activity"
	streams "github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/events/statistics"
	"github.com/streamgate/streamgate/origin/events/viewing"
	"github.com/streamgate/streamgate/origin/events/webhook"
	"github.com/streamgate/streamgate/origin/ingest/excerpt"
	"github.com/streamgate/streamgate/origin/ingest/fetch"
	"github.com/streamgate/streamgate/origin/ingest/pipeline"
	"github.com/streamgate/streamgate/origin/ingest/transcribe"
	"github.com/streamgate/streamgate/origin/ingest/upload"
	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/media/poster"
	"github.com/streamgate/streamgate/origin/media/remux"
	"github.com/streamgate/streamgate/origin/media/speech"
	"github.com/streamgate/streamgate/origin/media/texttrack"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/rest/resttest"
	"github.com/streamgate/streamgate/origin/shop/customers"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/loss"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/moneygrant"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/store/storetest"
	"github.com/streamgate/streamgate/origin/transfer/archive"
)

const (
	token = "0123456789abcdef-admin"
	hang  = time.Minute // only ends a test that would otherwise wait for ever
)

var wallet = model.Wallet{1, 2, 3}

// origin is an origin that serves the creators' API on loopback.
type origin struct {
	awaitsBackup atomic.Bool
	money        *moneygrant.Registry
	stripe       *fakestripe.Server
	db           *kv.DB
	t            *testing.T
	catalog      *catalog.Catalog
	store        *store.Store
	uploads      *upload.Server
	archive      *archive.Archiver
	inbox        *archive.Inbox
	secrets      *crypt.Keys
	accounts     *account.Accounts
	reg          *prometheus.Registry
	videos       *videos
	url          string // base URL of the API
	posters      *poster.Posters
	events       *streams.Stream
	ca           *tlsutil.Authority
	client       *http.Client // a creator's client
	stop         func()       // stops the server and waits

	activity   *activity.Tracker
	statistics *statistics.Store
	viewings   *viewing.Store
	webhooks   *webhook.Hooks
	claims     passes.Claims
	setup      setupCounter
	skew       atomic.Int64 // how far the clock of the accounts is ahead
	codes      chan mail.Code
	idp        *oidctest.Provider // nil without withSSO
	sso        *oidc.Provider
}

func open(t *testing.T, cl cluster, options ...func(*origin)) *origin {
	t.Helper()
	db, err := kv.Open(kv.Config{})
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	w := &origin{t: t, reg: prometheus.NewRegistry()}
	w.db = db
	w.catalog, err = catalog.Open(catalog.Config{ParseGate: parseGate}, db)
	must(t, err)
	reg := w.reg
	w.store, err = store.New(store.Config{}, &storetest.Memory{}, store.NewMetrics(reg))
	must(t, err)
	w.videos = &videos{cat: w.catalog, progress: make(chan model.Progress, 8)}
	w.uploads, err = upload.New(upload.Config{Dir: t.TempDir(), Creator: api.Creator, LockWait: hang}, uploads{w.videos}, upload.NewMetrics(reg))
	must(t, err)
	w.accounts, err = account.Open(account.Config{Self: "origin", Now: func() time.Time { return time.Now().Add(time.Duration(w.skew.Load())) }}, db)
	must(t, err)
	w.secrets, err = crypt.NewKeys(db.Bucket("key"), bytes.Repeat([]byte{1}, 32))
	must(t, err)
	w.archive, err = archive.New(archive.Config{CheckTitle: api.CheckTitle, CheckGate: checkGate}, w.store, w.secrets, w.catalog)
	must(t, err)
	w.inbox, err = archive.NewInbox(w.archive, w.uploads, func() {}, zap.NewNop())
	must(t, err)
	w.posters, err = poster.New(poster.Parts{Catalog: w.catalog, Blobs: w.store, Setter: w.videos, Keys: w.secrets, Box: fakeFFmpeg{}, Log: zap.NewNop()})
	must(t, err)
	w.statistics = statistics.New(db, w.catalog, nil)
	w.events, err = streams.Open(streams.Config{DB: db, Counts: w.statistics, Title: func(_ context.Context, id model.VideoID) (string, error) { return w.catalog.Title(id) }})
	must(t, err)
	w.activity = activity.New(w.events, nil, zap.NewNop())
	secrets, err := crypt.NewSealer(bytes.Repeat([]byte{1}, 32), "webhook secrets")
	must(t, err)
	w.webhooks, err = webhook.Open(webhook.Config{DB: db, Events: w.events, Secrets: secrets, Team: w.accounts,
		Networks: []netip.Prefix{netip.MustParsePrefix("127.0.0.0/8")}})
	must(t, err)
	w.ca, err = tlsutil.NewAuthority(t.TempDir())
	must(t, err)
	for _, option := range options {
		option(w)
	}
	w.serve(db, rest.NewMetrics(reg), cl)
	return w
}

func (w *origin) serve(db *kv.DB, m *rest.Metrics, cl cluster) {
	t := w.t
	files, err := w.ca.Public("origin", "127.0.0.1")
	must(t, err)
	certs, err := tlsutil.Load(files)
	must(t, err)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	content := &pipeline.Pipeline{Parts: pipeline.Parts{Catalog: w.catalog, Store: w.store, Keys: w.secrets}}
	addresses, err := crypt.NewSealer(bytes.Repeat([]byte{1}, 32), "addresses")
	must(t, err)
	allSeries := series.New(w.catalog, w.videos, zap.NewNop())
	labels := label.NewStore(db)
	collections := w.passes(db, labels)
	w.claims = collections.Claims
	byCard := w.cards(db, collections)
	logins := w.logins(db, collections)
	directory := w.customers(db, customers.Config{Collections: customers.CollectionsOf(collections), Index: cl, Names: labels,
		Cards: byCard, Logins: logins})
	losses := &loss.Counter{Videos: w.catalog.Promised, SeriesGate: allSeries.Gate, ParseGate: parseGate, Customers: directory.Current,
		Courses: w.catalog.Courses, Passes: collections, Cards: byCard}
	w.money = moneygrant.New(moneygrant.Config{Accounts: w.accounts, Catalog: w.catalog, Videos: w.videos, Passes: collections, Cards: byCard}, db)
	traces, err := leaks.New(leaks.Config{Dir: t.TempDir(), Catalog: w.catalog, Room: w.uploads.Room, Log: zap.NewNop()})
	must(t, err)
	outbox := w.outbox(db, collections)
	// It does not run, so requests stay as they were made.
	transcriber, err := transcribe.Open(transcribe.Config{Server: speech.Client{}, Host: "speech.example", Store: db.Bucket("transcription"),
		Videos: w.catalog})
	must(t, err)
	server, err := api.New(api.Config{
		Listener: l, TLS: certs.Public(), Token: token, Origins: []string{"https://studio.example"}, ReadGate: readGate, Streams: 2, MaxArchiveBytes: 1 << 20,
		Ingest:      []string{"rtmps://origin.example:1936/live"},
		IsTestChain: func(id model.ChainID) bool { return id == 31337 }, CheckLive: w.checkLive,
		Limits: api.Limits{Bytes: 64 << 30, Duration: 6 * time.Hour, Pixels: 8192 * 4608},
	}, api.Parts{Videos: w.videos, Posters: w.posters, Captions: texttrack.Tracks{Catalog: w.catalog, Setter: w.videos, Blobs: w.store, Keys: w.secrets},
		Shows: w.shows(t, db), Transcriber: transcriber,
		Downloads: content, Fetcher: fetch.New(fetch.Config{Networks: []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}}, w.uploads, addresses),
		Excerpts: excerpt.New(excerpt.Parts{Catalog: w.catalog, Videos: w.videos, Content: content, Uploads: w.uploads,
			Files: remux.Source{Keys: w.secrets, Blocks: w.store}}),
		Shop:     w.catalog,
		Trailers: trailer.New(w.catalog, w.videos, allSeries, zap.NewNop()),
		Series:   allSeries, Cluster: cl, Builder: finder{}, Previews: w.previews(db), Passes: collections,
		Labels: labels, Audit: w.catalog, Events: w.events, Activity: w.activity, Statistics: w.statistics,
		Webhooks: w.webhooks, Viewers: w.viewers(), Client: []byte("a package"), Accounts: w.accounts, Wallets: signers{},
		Passkeys: w.passkeys(), SSO: w.sso, Customers: directory, Viewings: w.viewings, Traces: traces,
		Setup: &w.setup, Monitor: w.monitor(db, outbox), Mail: outbox, Logins: logins, Cards: byCard, Losses: losses, Money: w.money,
		Replies: w.catalog, Uploads: w.uploads, Checks: w.checks(), Archive: w.archive, Inbox: w.inbox, Metrics: m})
	must(t, err)
	w.url = "https://" + l.Addr().String()
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	for _, run := range []func(context.Context) error{server.Run, server.EndLapsed, directory.Run, w.inbox.Run, w.activity.Run, w.webhooks.Run,
		logins.Run, func(ctx context.Context) error { return w.events.Follow(ctx, w.catalog) }} {
		wg.Go(func() {
			if err := run(ctx); err != nil {
				t.Error(err)
			}
		})
	}
	w.stop = sync.OnceFunc(func() { cancel(); wg.Wait() })
	t.Cleanup(w.stop)
	w.client = w.newClient(true)
}

// newClient makes a creator's client with its own connections.
func (w *origin) newClient(h2 bool) *http.Client {
	pem, err := os.ReadFile(w.ca.CAFile())
	must(w.t, err)
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(pem)
	tr := &http.Transport{TLSClientConfig: &tls.Config{RootCAs: pool, MinVersion: tls.VersionTLS12}, ForceAttemptHTTP2: h2}
	w.t.Cleanup(tr.CloseIdleConnections)
	return &http.Client{Transport: againstSchema{w.t, tr}}
}

func (w *origin) do(method, path, body string, headers ...string) resttest.Answer {
	w.t.Helper()
	return resttest.Send(w.t, w.client, method, w.url+path, body, append([]string{"Authorization", "Bearer " + token}, headers...)...)
}

// want sends a request, fails the test unless the answer has this status, and decodes the body into out.
func (w *origin) want(status int, out any, method, path, body string, headers ...string) resttest.Answer {
	w.t.Helper()
	a := w.do(method, path, body, headers...)
	if a.StatusCode != status {
		w.t.Fatalf("%s %s: %s %s", method, path, a.Status, a.Bytes)
	}
	if out != nil {
		must(w.t, json.Unmarshal(a.Bytes, out))
	}
	return a
}

// await polls for a state that the server reaches without telling a client.
func (w *origin) await(what string, reached func() bool) {
	w.t.Helper()
	tick, end := time.NewTicker(2*time.Millisecond), time.After(hang)
	defer tick.Stop()
	for !reached() {
		select {
		case <-tick.C:
		case <-end:
			w.t.Fatalf("timed out waiting for %s", what)
		}
	}
}

// readGate accepts one gate.
func readGate(raw json.RawMessage) (json.RawMessage, error) {
	return bytes.TrimSpace(raw), checkGate(raw)
}

var seatsInGate = regexp.MustCompile(`"seats_per_token":\d+,`)

func checkGate(raw json.RawMessage) error {
	raw = seatsInGate.ReplaceAll(raw, nil)
	if !slices.Contains([]string{`{"public":true}`, courseGate, laxCrewGate}, string(bytes.TrimSpace(raw))) {
		return fault.At("test", fault.Invalid, "/any/0", "not a gate")
	}
	return nil
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (w *origin) api(url string) *client.Client {
	w.t.Helper()
	c, err := client.New(client.Config{Base: url, Token: token, CAFile: w.ca.CAFile()})
	must(w.t, err)
	w.t.Cleanup(c.CloseIdle)
	return c
}

// line is a client behind an unreliable network.
func (w *origin) line() (*clienttest.Line, *client.Client) {
	l := clienttest.NewLine(w.t, strings.TrimPrefix(w.url, "https://"))
	return l, w.api("https://" + l.Addr())
}

func meta(pairs ...string) string {
	var out []string
	for i := 0; i+1 < len(pairs); i += 2 {
		out = append(out, pairs[i]+" "+base64.StdEncoding.EncodeToString([]byte(pairs[i+1])))
	}
	return strings.Join(out, ",")
}
