package upstream_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"io"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"
	"time"

	"github.com/ipfs/go-cid"
	"github.com/multiformats/go-multihash"
	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// members are the origins of the cluster.
type members []model.Node

func (m members) Origins() []model.Node { return m }

// node counts the requests to a node, which a test handles.
type node struct {
	requests atomic.Int32
	handle   http.HandlerFunc
}

// fakeCluster has origins and edges that respond as a test requires.
type fakeCluster struct {
	t       testing.TB
	ca      *tlsutil.Authority
	members members
	edges   edges // the others of the region
}

// edges are those that rank above and below this one, for every key.
type edges struct{ before, after []model.Node }

func (e edges) Before(string) []model.Node    { return e.before }
func (e edges) After(string) []model.Node     { return e.after }
func (e edges) Elsewhere(string) []model.Node { return nil }

func newCluster(t testing.TB) *fakeCluster {
	t.Helper()
	ca, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return &fakeCluster{t: t, ca: ca}
}

func (f *fakeCluster) certs(name model.NodeName, roles ...model.Role) *tlsutil.Certs {
	f.t.Helper()
	files, err := f.ca.Node(name, roles)
	if err != nil {
		f.t.Fatal(err)
	}
	c, err := tlsutil.Load(files)
	if err != nil {
		f.t.Fatal(err)
	}
	return c
}

// origin adds an origin, with mutual TLS and HTTP/2.
func (f *fakeCluster) origin(name model.NodeName, h http.HandlerFunc) *node {
	f.t.Helper()
	o, n := f.start(name, model.OriginRole, h)
	f.members = append(f.members, n)
	return o
}

// edgeAbove adds an edge that ranks above this one.
func (f *fakeCluster) edgeAbove(name model.NodeName, h http.HandlerFunc) *node {
	f.t.Helper()
	o, n := f.start(name, model.EdgeRole, h)
	f.edges.before = append(f.edges.before, n)
	return o
}

// edgeBelow adds an edge that ranks below this one.
func (f *fakeCluster) edgeBelow(name model.NodeName, h http.HandlerFunc) *node {
	f.t.Helper()
	o, n := f.start(name, model.EdgeRole, h)
	f.edges.after = append(f.edges.after, n)
	return o
}

func (f *fakeCluster) start(name model.NodeName, role model.Role, h http.HandlerFunc) (*node, model.Node) {
	f.t.Helper()
	o := &node{handle: h}
	s := httptest.NewUnstartedServer(http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		o.requests.Add(1)
		if r.ProtoMajor != 2 || tlsutil.PeerName(r.TLS) != "edge-1" {
			f.t.Errorf("HTTP/%d from %q", r.ProtoMajor, tlsutil.PeerName(r.TLS))
		}
		o.handle(rw, r)
	}))
	s.TLS = f.certs(name, role).Server()
	s.EnableHTTP2 = true
	s.StartTLS()
	f.t.Cleanup(s.Close)
	return o, model.Node{Name: name, PeerURL: s.URL, Roles: []model.Role{role}}
}

// client returns a client that sends no hedged requests, because busy machines are slow. It avoids
// nodes that failed until the test ends.
func (f *fakeCluster) client() *upstream.Client {
	f.t.Helper()
	c := f.impatientClient()
	c.SetMinHedgeDelay(time.Minute)
	c.ExtendTimeouts(time.Minute)
	return c
}

// impatientClient is like client, but with hedged requests.
func (f *fakeCluster) impatientClient() *upstream.Client {
	f.t.Helper()
	return f.clientOf(f.members, nil)
}

// clientOf is like impatientClient, with other origins. No request waits for one that is away.
func (f *fakeCluster) clientOf(origins upstream.Origins, removed func(model.Node) bool, admitted ...string) *upstream.Client {
	f.t.Helper()
	cfg := f.config()
	cfg.Removed, cfg.Admitted = removed, func() []string { return admitted }
	c, err := upstream.New(cfg, origins, f.edges, upstream.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		f.t.Fatal(err)
	}
	f.t.Cleanup(c.Close)
	c.SetAvoidTime(time.Hour)
	c.SetRestartTime(0)
	return c
}

func (f *fakeCluster) config() upstream.Config {
	f.t.Helper()
	certs := f.certs("edge-1", model.EdgeRole)
	return upstream.Config{Origin: certs.ClientOf(model.OriginRole), Edge: certs.ClientOf(model.EdgeRole)}
}

func leafOf(t testing.TB, b []byte) model.Leaf {
	t.Helper()
	sum := sha256.Sum256(b)
	mh, err := multihash.Encode(sum[:], multihash.SHA2_256)
	if err != nil {
		t.Fatal(err)
	}
	return model.Leaf{CID: cid.NewCidV1(cid.Raw, mh).String(), Size: int64(len(b))}
}

// sink receives one block and verifies it.
type sink struct {
	io.Writer
	leaf    model.Leaf
	got     bytes.Buffer
	trusted bool
}

func (s *sink) Write(p []byte) (int, error) {
	n, err := s.Writer.Write(p)
	s.got.Write(p[:n])
	return n, err
}

func (s *sink) Trust() { s.trusted = true }

func (s *sink) Restart() error {
	if s.trusted && s.got.Len() > 0 {
		return fault.New("sink", fault.Unavailable, "readers have a part of the block")
	}
	s.got.Reset()
	s.trusted = false
	if b, ok := s.Writer.(*bytes.Buffer); ok {
		b.Reset()
	}
	return nil
}

func (s *sink) Prove() error {
	sum := sha256.Sum256(s.got.Bytes())
	c, err := cid.Decode(s.leaf.CID)
	if err != nil || !bytes.HasSuffix(c.Bytes(), sum[:]) {
		return fault.New("sink", fault.Corrupt, "wrong bytes")
	}
	return nil
}

// fetch gets a blob of one block.
func fetch(ctx context.Context, c *upstream.Client, leaf model.Leaf, w io.Writer) error {
	return c.Fetch(ctx, model.Blob{CID: leaf.CID, Size: leaf.Size}, 0, &sink{Writer: w, leaf: leaf})
}
