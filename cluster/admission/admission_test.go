package admission_test

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// fakeCluster is a cluster whose nodes the test decides.
type fakeCluster struct {
	mu      sync.Mutex // guards all below
	origins []model.Node
	here    map[model.NodeName]bool
	removed map[model.NodeName]time.Time
	changed chan struct{}
}

func newCluster() *fakeCluster {
	return &fakeCluster{here: map[model.NodeName]bool{}, removed: map[model.NodeName]time.Time{}, changed: make(chan struct{})}
}

func (c *fakeCluster) Here(n model.NodeName) bool { c.mu.Lock(); defer c.mu.Unlock(); return c.here[n] }
func (c *fakeCluster) RemovedAt(n model.NodeName) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.removed[n]
}
func (c *fakeCluster) Origins() []model.Node    { c.mu.Lock(); defer c.mu.Unlock(); return c.origins }
func (c *fakeCluster) Changed() <-chan struct{} { c.mu.Lock(); defer c.mu.Unlock(); return c.changed }

func (c *fakeCluster) set(f func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	f()
	close(c.changed)
	c.changed = make(chan struct{})
}

// origin is an origin with its port for nodes.
type origin struct {
	*admission.Service
	dir     string
	addr    string
	cluster *fakeCluster
	files   admission.Files
	stop    func()
}

// secrets makes the files of a cluster in a folder.
func secrets(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	ca, err := tlsutil.NewIssuer("My cluster", 365*24*time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	caKey, err := ca.KeyPEM()
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(dir, "ca.pem"), string(ca.CertPEM()))
	write(t, filepath.Join(dir, "ca.key"), string(caKey))
	certify(t, dir, "origin-1")
	write(t, filepath.Join(dir, "gossip.key"), "gossip\n")
	write(t, filepath.Join(dir, "cluster.secret"), "secret\n")
	write(t, filepath.Join(dir, "admin.token"), "token\n")
	return dir
}

// certify writes the certificate and key of an origin.
func certify(t *testing.T, dir string, name model.NodeName) {
	t.Helper()
	ca, err := tlsutil.LoadIssuer([]byte(read(t, filepath.Join(dir, "ca.pem"))), []byte(read(t, filepath.Join(dir, "ca.key"))))
	if err != nil {
		t.Fatal(err)
	}
	key, err := tlsutil.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	cert, err := ca.Node(key.Public(), name, []model.Role{model.OriginRole}, time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	private, err := tlsutil.KeyPEM(key)
	if err != nil {
		t.Fatal(err)
	}
	write(t, filepath.Join(dir, string(name)+"-node.pem"), string(cert))
	write(t, filepath.Join(dir, string(name)+"-node.key"), string(private))
}

func write(t *testing.T, path, text string) {
	t.Helper()
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func read(t *testing.T, path string) string {
	t.Helper()
	b, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return string(b)
}

type option func(*admission.Config)

// start starts an origin from its files. It stops when the test ends, or with stop.
func start(t *testing.T, dir string, name model.NodeName, options ...option) *origin {
	t.Helper()
	o := &origin{dir: dir, cluster: newCluster(), files: admission.Files{CA: filepath.Join(dir, "ca.pem"), CAKey: filepath.Join(dir, "ca.key"),
		GossipKeys: filepath.Join(dir, "gossip.key"), ClusterSecrets: filepath.Join(dir, "cluster.secret"), AdminToken: filepath.Join(dir, "admin.token")}}
	certs, err := tlsutil.Load(nodeFiles(dir, string(name)+"-node"))
	if err != nil {
		t.Fatal(err)
	}
	run(t, certs.Run)
	db, err := kv.Open(kv.Config{Dir: filepath.Join(dir, "db")})
	if err != nil {
		t.Fatal(err)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	o.addr = ln.Addr().String()
	cfg := admission.Config{Self: admission.Node{Name: name, Roles: []model.Role{model.OriginRole}, Domain: "origin.example", Hosts: []string{"origin.example"}, PeerAddr: o.addr, GossipAddr: o.addr},
		Files: o.files, Certs: certs, Secrets: sealer(t), Log: zaptest.NewLogger(t, zaptest.Level(zap.WarnLevel)),
		Audit: func(context.Context, string, model.NodeName, error) error { return nil }}
	for _, set := range options {
		set(&cfg)
	}
	if o.Service, err = admission.NewService(cfg, db.Bucket("admission"), o.cluster); err != nil {
		t.Fatal(err)
	}
	rest := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = w.Write([]byte("for nodes")) })
	srv := &http.Server{Handler: o.Handler(rest), TLSConfig: o.TLS(certs.Server())}
	served := make(chan struct{})
	go func() { defer close(served); _ = srv.ServeTLS(ln, "", "") }()
	o.stop = sync.OnceFunc(func() {
		_ = srv.Close()
		<-served
		if err := db.Close(); err != nil {
			t.Error(err)
		}
	})
	t.Cleanup(o.stop)
	return o
}

func nodeFiles(dir, base string) tlsutil.Files {
	return tlsutil.Files{Cert: filepath.Join(dir, base+".pem"), Key: filepath.Join(dir, base+".key"), CA: filepath.Join(dir, "ca.pem")}
}

// know makes origins see each other in the cluster.
func know(all ...*origin) {
	for _, o := range all {
		o.cluster.set(func() {
			o.cluster.origins = nil
			for _, other := range all {
				if other != o {
					o.cluster.origins = append(o.cluster.origins, model.Node{Name: "another", PeerURL: "https://" + other.addr})
				}
			}
		})
	}
}

func clientWithout(serverName string) *http.Client {
	return &http.Client{Transport: &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{ServerName: serverName, InsecureSkipVerify: true}}}
}
