package upgrade

import (
	"context"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"maps"
	"math/big"
	"net"
	"net/url"
	"os"
	"path/filepath"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.yaml.in/yaml/v3"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/supervise"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
)

// The demo's origin is also the watcher. Here the watcher is a separate node, so that the two are
// upgraded one after another.
const watcherName = "watcher-1"

// watcherPorts is the offset of the watcher's ports from the demo's first port.
const watcherPorts = 24

// watcher is that node.
type watcher struct {
	pid atomic.Int64
	url string // of its admin port
}

// settings is a node's configuration file, or a part of it.
type settings map[string]any

func (s settings) part(name string) settings { return s[name].(settings) }

// startWatcher starts the watcher and removes that role from the origin.
func (s *site) startWatcher(t *testing.T) {
	t.Helper()
	file := filepath.Join(s.Data, "origin-1.yaml")
	raw, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	// Read without our own types, because the first release rejects unknown settings.
	var c settings
	if err := yaml.Unmarshal(raw, &c); err != nil {
		t.Fatal(err)
	}
	write := func(file string) {
		b, err := yaml.Marshal(c)
		if err == nil {
			err = os.WriteFile(file, b, 0o600)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	c["roles"] = []model.Role{model.OriginRole}
	write(file)

	origin, err := url.Parse(s.Origin)
	if err != nil {
		t.Fatal(err)
	}
	first, err := strconv.Atoi(origin.Port())
	if err != nil {
		t.Fatal(err)
	}
	addr := func(n int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(first+watcherPorts+n)) }
	c["roles"] = []model.Role{model.WatcherRole}
	maps.Copy(c.part("node"), settings{"name": watcherName, "data_dir": filepath.Join(s.Data, watcherName)})
	maps.Copy(c.part("cluster"), settings{"bootstrap": false, "gossip_addr": addr(0), "actor_addr": addr(1), "peer_addr": addr(2)})
	certs := c.part("cluster").part("tls")
	certs["cert"], certs["key"] = s.certificate(t, certs["ca"].(string), watcherName, model.WatcherRole)
	c.part("admin")["addr"] = addr(3)
	c.part("trace")["file"] = ""
	file = filepath.Join(s.Data, watcherName+".yaml")
	write(file)

	s.watcher.url = "http://" + addr(3)
	ctx, stop := context.WithCancel(context.WithoutCancel(t.Context()))
	ended := make(chan error, 1)
	go func() {
		ended <- supervise.Run(ctx, supervise.Config{Name: watcherName, Path: filepath.Join(s.dir, "streamgate"), Args: []string{"serve", "--config", file},
			LogFile: filepath.Join(s.Data, "logs", watcherName+".log"), Restart: true, Log: zap.NewNop()}, func(pid int) { s.watcher.pid.Store(int64(pid)) })
	}()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	harness.Eventually(t, watcherName+" is ready", func(ctx context.Context) error { return s.Served(ctx, s.watcher.url+"/readyz") })
	s.run(t, "origin-1", s.was)
}

// certificate issues a node certificate with the demo's CA.
func (s *site) certificate(t *testing.T, ca, name string, role model.Role) (certFile, keyFile string) {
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
		SerialNumber: big.NewInt(time.Now().UnixNano()), Subject: pkix.Name{CommonName: name, OrganizationalUnit: []string{string(role)}},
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
	write := func(kind, ending string, der []byte) string {
		file := filepath.Join(dir, fmt.Sprintf("%s-node.%s", name, ending))
		if err := os.WriteFile(file, pem.EncodeToMemory(&pem.Block{Type: kind, Bytes: der}), 0o600); err != nil {
			t.Fatal(err)
		}
		return file
	}
	return write("CERTIFICATE", "pem", der), write("PRIVATE KEY", "key", keyDER)
}
