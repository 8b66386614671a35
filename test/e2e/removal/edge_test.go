package removal

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"math/big"
	"net"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"syscall"
	"testing"
	"time"

	"go.yaml.in/yaml/v3"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
)

// edgePorts is the offset of a further edge's ports from the demo's first port.
const edgePorts = 30

// addEdge starts another edge, with its own copies of the cluster's secrets.
func addEdge(t *testing.T, c *harness.Cluster, name string) {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join(c.Data, "edge-2.yaml"))
	if err != nil {
		t.Fatal(err)
	}
	var cfg conf.Config
	if err := yaml.Unmarshal(raw, &cfg); err != nil {
		t.Fatal(err)
	}
	origin, err := url.Parse(c.Origin)
	if err != nil {
		t.Fatal(err)
	}
	first, err := strconv.Atoi(origin.Port())
	if err != nil {
		t.Fatal(err)
	}
	addr := func(n int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(first+edgePorts+n)) }
	dir := filepath.Dir(c.CA)
	for from, to := range map[string]*string{"edge-2-gossip.key": &cfg.Cluster.GossipKey, "edge-2-cluster.secret": &cfg.Cluster.Secret} {
		b, err := os.ReadFile(filepath.Join(dir, from))
		if err != nil {
			t.Fatal(err)
		}
		*to = filepath.Join(dir, name+from[len("edge-2"):])
		if err := os.WriteFile(*to, b, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	cfg.Node.Name, cfg.Node.DataDir = model.NodeName(name), filepath.Join(c.Data, name)
	cfg.Cluster.GossipAddr, cfg.Cluster.ActorAddr, cfg.Cluster.PeerAddr, cfg.Admin.Addr = addr(0), addr(1), addr(2), addr(3)
	cfg.Edge.Addr, cfg.Edge.PublicURL, cfg.Trace.File = addr(4), "https://"+addr(4), ""
	cfg.Cluster.TLS.Cert, cfg.Cluster.TLS.Key = certify(t, c.CA, name)
	b, err := conf.Write(cfg)
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join(c.Data, name+".yaml")
	if err := os.WriteFile(file, b, 0o600); err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(c.Bin, "serve", "--config", file)
	log, err := os.Create(filepath.Join(c.Data, "logs", name+".log"))
	if err != nil {
		t.Fatal(err)
	}
	cmd.Stderr = log
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait() // its exit code does not matter
		_ = log.Close()
	})
	harness.Eventually(t, name+" is ready", func(ctx context.Context) error { return c.Served(ctx, "http://"+addr(3)+"/readyz") })
}

// certify issues an edge's certificate with the demo's CA.
func certify(t *testing.T, ca, name string) (certFile, keyFile string) {
	t.Helper()
	dir := filepath.Dir(ca)
	parent, err := tls.LoadX509KeyPair(ca, filepath.Join(dir, "ca.key"))
	if err != nil {
		t.Fatal(err)
	}
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		t.Fatal(err)
	}
	cert := &x509.Certificate{
		SerialNumber: big.NewInt(time.Now().UnixNano()), Subject: pkix.Name{CommonName: name, OrganizationalUnit: []string{string(model.EdgeRole)}},
		DNSNames: []string{tlsutil.NodeServerName}, KeyUsage: x509.KeyUsageDigitalSignature,
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth},
		NotBefore:   time.Now().Add(-time.Hour), NotAfter: time.Now().Add(time.Hour),
	}
	der, err := x509.CreateCertificate(rand.Reader, cert, parent.Leaf, key.Public(), parent.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	keyDER, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		t.Fatal(err)
	}
	certFile, keyFile = filepath.Join(dir, name+"-node.pem"), filepath.Join(dir, name+"-node.key")
	for file, block := range map[string]*pem.Block{certFile: {Type: "CERTIFICATE", Bytes: der}, keyFile: {Type: "PRIVATE KEY", Bytes: keyDER}} {
		if err := os.WriteFile(file, pem.EncodeToMemory(block), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	return certFile, keyFile
}
