package edgeapi_test

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"net"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/chain/login"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/pairing"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/api/edgeapi"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/events/event"
	"github.com/streamgate/streamgate/origin/media/crypt"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/store/storetest"
)

// theGate is the gate of video v1.
const theGate = `{"allow":["0x0102030000000000000000000000000000000000"]}`

// thePreview is the preview of v1.
var thePreview = model.PreviewID("abc")

var wallet = model.Wallet{1, 2, 3}

// origin serves the API for nodes on loopback.
type origin struct {
	t        *testing.T
	catalog  *catalog.Catalog
	accounts *account.Accounts
	events   *event.Stream
	store    *store.Store
	ca       *tlsutil.Authority
	url      string
	queries  atomic.Int32          // by key checks
	lowest   atomic.Int32          // the lowest kv.Priority for which the disk has room
	broken   atomic.Pointer[error] // of the catalog
}

func start(t *testing.T) *origin {
	t.Helper()
	db, err := kv.Open(kv.Config{})
	must(t, err)
	t.Cleanup(func() { _ = db.Close() })
	o := &origin{t: t}
	o.catalog, err = catalog.Open(catalog.Config{}, db)
	must(t, err)
	o.accounts, err = account.Open(account.Config{Self: "origin-1"}, db)
	must(t, err)
	o.events, err = event.Open(event.Config{DB: db, Title: func(_ context.Context, id model.VideoID) (string, error) { return o.catalog.Title(id) }})
	must(t, err)
	reg := prometheus.NewRegistry()
	o.store, err = store.New(store.Config{}, &storetest.Memory{}, store.NewMetrics(reg))
	must(t, err)
	o.ca, err = tlsutil.NewAuthority(t.TempDir())
	must(t, err)
	certs := o.certs("origin-1", model.OriginRole)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	logins := login.NewChecker(login.Config{Domains: []string{"watch.example"}, Sites: true})
	counted := countedCatalog{o.catalog, o}
	server, err := edgeapi.New(edgeapi.Config{
		Listener: l, TLS: certs.Server(), Name: tlsutil.PeerName,
		IsEdge:   func(s *tls.ConnectionState) bool { return tlsutil.PeerHas(s, model.EdgeRole) },
		SignerOf: receipt.NewVerifier(certs.Pool).Signer,
		CheckLogin: func(l model.Login, who model.Wallet) (model.SignIn, error) {
			return logins.Check(l, who, time.Now())
		},
	}, edgeapi.Parts{Blobs: o.store, Facts: counted, Listing: listing{o.catalog}, Keys: keys{&o.queries}, Nonces: o.catalog, Vouchers: o.catalog, Closings: counted, Events: o.events, Pairings: pairing.New(), Accounts: o.accounts, Audit: counted,
		Requests: rest.NewMetrics(reg), Metrics: edgeapi.NewMetrics(reg), Previews: previews{thePreview}, ViewerLinks: links{map[model.Wallet]bool{}}, Chunks: chunks{}})
	must(t, err)
	o.url = "https://" + l.Addr().String()
	ctx, cancel := context.WithCancel(context.Background())
	var wg sync.WaitGroup
	wg.Go(func() {
		if err := server.Run(ctx); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(func() { cancel(); wg.Wait() })
	return o
}

// certs makes the certificate of a node.
func (o *origin) certs(name model.NodeName, roles ...model.Role) *tlsutil.Certs {
	o.t.Helper()
	files, err := o.ca.Node(name, roles)
	must(o.t, err)
	certs, err := tlsutil.Load(files)
	must(o.t, err)
	return certs
}

// client makes a client with a node's certificate.
func (o *origin) client(certs *tlsutil.Certs) *http.Client {
	return o.clientWith(certs.Client())
}

func (o *origin) clientWith(conf *tls.Config) *http.Client {
	tr := &http.Transport{TLSClientConfig: conf, ForceAttemptHTTP2: true}
	o.t.Cleanup(tr.CloseIdleConnections)
	return &http.Client{Transport: tr}
}

// publish adds the published video v1 to the catalog.
func (o *origin) publish() {
	o.t.Helper()
	_, err := o.catalog.Create(o.t.Context(), model.Video{ID: "v1", Title: "t", State: model.Published, Publish: true,
		Gate: json.RawMessage(theGate), Manifest: &model.Manifest{Video: "v1", KeyWindows: 4}})
	must(o.t, err)
}

// keys is a key store with one key of v1, and all keys of the video film. It counts its queries.
type keys struct{ queries *atomic.Int32 }

func (k keys) Read(_ context.Context, windows []crypt.Window) (out []crypt.Result, _ error) {
	k.queries.Add(1)
	for _, w := range windows {
		switch {
		case w.Video == "film":
			out = append(out, crypt.Result{Key: [16]byte{byte(w.Number), byte(w.Number >> 8)}})
		case w.Video != "v1" || w.Number != 3:
			out = append(out, crypt.Result{Err: fault.New("test", fault.NotFound, "no key %d", w.Number)})
		default:
			out = append(out, crypt.Result{Key: [16]byte([]byte("0123456789abcdef"))})
		}
	}
	return out, nil
}

// countedCatalog counts the queries of key checks, and can fail them.
type countedCatalog struct {
	*catalog.Catalog
	o *origin
}

func (c countedCatalog) Revision(ctx context.Context, id model.VideoID) (string, error) {
	c.o.queries.Add(1)
	if err := c.o.broken.Load(); err != nil {
		return "", *err
	}
	return c.Catalog.Revision(ctx, id)
}

func (c countedCatalog) Sites(ctx context.Context, id model.VideoID) ([]model.Site, error) {
	c.o.queries.Add(1)
	return c.Catalog.Sites(ctx, id)
}

func (c countedCatalog) Ended(s []model.SessionID, l []model.LoginID) (map[model.SessionID]bool, map[model.LoginID]bool, error) {
	c.o.queries.Add(1)
	return c.Catalog.Ended(s, l)
}

func (c countedCatalog) AppendWith(ctx context.Context, p kv.Priority, lines ...catalog.Line) error {
	c.o.queries.Add(1)
	if p < kv.Priority(c.o.lowest.Load()) {
		return fault.New("test", fault.Unavailable, "the disk is full")
	}
	return c.Catalog.AppendWith(ctx, p, lines...)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// listing lists videos without posters.
type listing struct{ *catalog.Catalog }

func (l listing) Listed(ctx context.Context) (out []model.ListedVideo, err error) {
	all, err := l.Catalog.Listed(ctx)
	for _, v := range all {
		out = append(out, model.ListedVideo{ID: v.ID, Title: v.Title, Gate: v.Gate})
	}
	return out, err
}
