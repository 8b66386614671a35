package tlsutil_test

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"io"
	"net/http"
	"os"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// caller is a node that keeps its connection open.
type caller struct {
	t    *testing.T
	http *http.Client
	url  string
}

// newCaller makes a node that calls addr over HTTP/2 and accepts any server, because only the
// server's answer is tested.
func newCaller(t *testing.T, c *tlsutil.Certs, addr string) caller {
	t.Helper()
	conf := c.Client()
	conf.VerifyConnection = nil
	conf.ClientSessionCache = tls.NewLRUClientSessionCache(8) // as a malicious node might
	tr := &http.Transport{TLSClientConfig: conf, ForceAttemptHTTP2: true}
	t.Cleanup(tr.CloseIdleConnections)
	return caller{t, &http.Client{Transport: tr, Timeout: hang}, "https://" + addr}
}

func (c caller) answered() bool {
	c.t.Helper()
	r, err := c.http.Get(c.url)
	if err != nil {
		c.t.Logf("refused: %v", err)
		return false
	}
	defer r.Body.Close()
	_, err = io.Copy(io.Discard, r.Body)
	return err == nil && r.StatusCode == http.StatusOK
}

func TestConnectionIsClosedWhenItsCAIsRemoved(t *testing.T) {
	t.Parallel()
	old, next := authority(t), authority(t)
	files, err := next.Node("origin-1", []model.Role{model.OriginRole})
	if err != nil {
		t.Fatal(err)
	}
	at := place(t, files)
	put(t, at.CA, old.CAFile(), next.CAFile())
	origin := watch(t, at)
	addr := listen(t, origin.Server())
	left, stays := newCaller(t, node(t, old, "edge-1", model.EdgeRole), addr), newCaller(t, node(t, next, "edge-2", model.EdgeRole), addr)
	if !left.answered() || !stays.answered() {
		t.Fatal("a node of either CA is refused")
	}
	changed := origin.Changed()
	put(t, at.CA, next.CAFile())
	awaitReload(t, changed)
	if left.answered() {
		t.Error("a node whose CA was removed is answered")
	}
	if !stays.answered() {
		t.Error("the other node is refused")
	}
}

// fakeTrust is a Trust that tests control.
type fakeTrust struct {
	mu      sync.Mutex // guards all
	removed map[string]bool
	changed chan struct{}
}

func newFakeTrust() *fakeTrust {
	return &fakeTrust{removed: map[string]bool{}, changed: make(chan struct{})}
}

func (r *fakeTrust) Trusted(leaf *x509.Certificate) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return !r.removed[leaf.Subject.CommonName]
}

func (r *fakeTrust) Changed() <-chan struct{} {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.changed
}

func (r *fakeTrust) remove(name string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.removed[name] = true
	close(r.changed)
	r.changed = make(chan struct{})
}

func TestRemovedNodeLosesItsOpenConnections(t *testing.T) {
	t.Parallel()
	a, trust := authority(t), newFakeTrust()
	files, err := a.Node("origin-1", []model.Role{model.OriginRole})
	if err != nil {
		t.Fatal(err)
	}
	origin, err := tlsutil.Load(files)
	if err != nil {
		t.Fatal(err)
	}
	origin.SetTrust(trust)
	run(t, origin)
	begun, ended := make(chan struct{}), make(chan struct{})
	addr := serve(t, origin.Server(), func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != "/stream" {
			return
		}
		_ = http.NewResponseController(w).Flush()
		close(begun)
		<-r.Context().Done()
		close(ended)
	})
	removed, other := newCaller(t, node(t, a, "edge-1", model.EdgeRole), addr), newCaller(t, node(t, a, "edge-2", model.EdgeRole), addr)
	if !removed.answered() || !other.answered() {
		t.Fatal("a node is refused")
	}
	stream := removed
	stream.url += "/stream"
	result := make(chan bool, 1)
	go func() { result <- stream.answered() }()
	<-begun
	trust.remove("edge-1")
	select {
	case <-ended:
	case <-time.After(hang):
		t.Fatal("the response to the removed node continues")
	}
	if <-result {
		t.Error("the response to the removed node was completed")
	}
	if removed.answered() {
		t.Error("the removed node is answered on a new connection")
	}
	if !other.answered() {
		t.Error("the other node is refused")
	}
}

func TestRemovedServerIsRejected(t *testing.T) {
	t.Parallel()
	a, trust := authority(t), newFakeTrust()
	addr := listen(t, node(t, a, "origin-1", model.OriginRole).Server())
	edge := node(t, a, "edge-1", model.EdgeRole)
	edge.SetTrust(trust)
	conf := edge.ClientOf(model.OriginRole)
	if _, _, err := call(t, addr, conf); err != nil {
		t.Fatal(err)
	}
	trust.remove("origin-1")
	if answer, _, err := call(t, addr, conf); err == nil {
		t.Errorf("a removed origin was called: %q", answer)
	}
}

// shortLived makes an edge whose certificate expires soon.
func shortLived(t *testing.T, a *tlsutil.Authority, life time.Duration) (*tlsutil.Certs, time.Time) {
	t.Helper()
	files, err := a.Node("edge-1", []model.Role{model.EdgeRole})
	if err != nil {
		t.Fatal(err)
	}
	ca, err := tls.LoadX509KeyPair(a.CAFile(), strings.TrimSuffix(a.CAFile(), ".pem")+".key")
	if err != nil {
		t.Fatal(err)
	}
	pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	if err != nil {
		t.Fatal(err)
	}
	pair.Leaf.NotAfter = time.Now().Add(life).Truncate(time.Second)
	der, err := x509.CreateCertificate(rand.Reader, pair.Leaf, ca.Leaf, pair.Leaf.PublicKey, ca.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(files.Cert, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), 0o600); err != nil {
		t.Fatal(err)
	}
	c, err := tlsutil.Load(files)
	if err != nil {
		t.Fatal(err)
	}
	return c, pair.Leaf.NotAfter
}

func TestConnectionIsClosedWhenItsCertificateExpires(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	a := authority(t)
	origin := node(t, a, "origin-1", model.OriginRole)
	run(t, origin)
	addr := listen(t, origin.Server())
	life := 3 * time.Second
	certs, end := shortLived(t, a, life)
	edge := newCaller(t, certs, addr)
	for !edge.answered() { // on a busy machine it may have expired already
		if life *= 2; life > hang {
			t.Fatal("a node with a valid certificate is rejected")
		}
		certs, end = shortLived(t, a, life)
		edge = newCaller(t, certs, addr)
	}
	for edge.answered() {
		if time.Now().After(end.Add(hang)) {
			t.Fatal("the edge is answered long after its certificate expired")
		}
		<-time.After(50 * time.Millisecond)
	}
	if time.Now().Before(end) {
		t.Error("rejected before its certificate expired")
	}
}
