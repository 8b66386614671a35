package join

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
)

// read returns a file of the machine's secrets.
func (m *machine) read(name string) []byte {
	m.t.Helper()
	b, err := os.ReadFile(filepath.Join(m.dir, "secrets", name))
	if err != nil {
		m.t.Fatal(err)
	}
	return b
}

// forge makes a certificate for an invented edge with a stolen CA, and returns a client with it.
func forge(t *testing.T, ca, key []byte) *http.Client {
	t.Helper()
	issuer, err := tlsutil.LoadIssuer(ca, key)
	if err != nil {
		t.Fatal(err)
	}
	own, err := tlsutil.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	cert, err := issuer.Node(own.Public(), "edge-9", []model.Role{model.EdgeRole}, time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	private, err := tlsutil.KeyPEM(own)
	if err != nil {
		t.Fatal(err)
	}
	file, cas := filepath.Join(t.TempDir(), "forged.pem"), filepath.Join(t.TempDir(), "ca.pem")
	for path, content := range map[string][]byte{file: append(cert, private...), cas: ca} {
		if err := os.WriteFile(path, content, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	certs, err := tlsutil.Load(tlsutil.Files{Cert: file, Key: file, CA: cas})
	if err != nil {
		t.Fatal(err)
	}
	conf := certs.Client()
	conf.VerifyConnection = nil // the thief accepts any server
	return &http.Client{Transport: &http.Transport{TLSClientConfig: conf, DisableKeepAlives: true}, Timeout: 5 * time.Second}
}

func TestRemovedOriginTakesTheCAWithIt(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a cluster")
	}
	t.Parallel()
	origin, c := found(t)
	video := origin.publish(`{"any":[{"allow":["` + alice.Address + `"]}]}`)
	join := func(n int, args ...string) (*machine, func()) {
		m := newMachine(t, n)
		return m, m.start(append(origin.invite(args...), "--data", m.dir, "--ports", strconv.Itoa(m.base), "--serve")...)
	}
	edge, _ := join(2, "--name", "edge-1")
	away, stop := join(3, "--name", "edge-2")
	ready := func(url string) {
		harness.Eventually(t, url+" is ready", func(ctx context.Context) error { return get(ctx, c, url+"/readyz") })
	}
	ready(edge.url(1))
	ready(away.url(1))
	worker, _ := join(4, "--roles", "worker")
	harness.Eventually(t, "the worker is ready", worker.isReady)
	token := c.Login(t, edge.url(1), alice)
	if _, err := c.Open(t, edge.url(1), token, video); err != nil {
		t.Fatal(err)
	}
	thief, _ := join(1, "--roles", "origin", "--name", "origin-2")
	ready(thief.url(0))
	stop()
	ca, key := thief.read("ca.pem"), thief.read("ca.key")
	peers := fmt.Sprintf("https://127.0.0.1:%d/facts/videos/%s", origin.base+12, video)
	ask := func() error {
		resp, err := forge(t, ca, key).Get(peers)
		if err == nil {
			err = resp.Body.Close()
		}
		return err
	}
	if err := ask(); err != nil {
		t.Fatalf("before the removal, a forged certificate: %v", err)
	}

	began := time.Now()
	out := origin.must("cluster", "remove", "origin-2", "--json")
	t.Logf("removal, new secrets and new CA took %v", time.Since(began))
	var removed struct {
		GossipKeyReplaced bool                     `json:"gossip_key_replaced"`
		WasOrigin         bool                     `json:"was_origin"`
		ClusterSecret     struct{ Replaced bool }  `json:"cluster_secret"`
		CA                *struct{ Replaced bool } `json:"ca"`
	}
	if err := json.Unmarshal([]byte(out), &removed); err != nil || !removed.GossipKeyReplaced || !removed.WasOrigin || !removed.ClusterSecret.Replaced || removed.CA == nil || !removed.CA.Replaced {
		t.Errorf("remove prints %s, %v", out, err)
	}
	if err := ask(); err == nil {
		t.Error("a certificate that the old CA signed is still accepted")
	}
	for _, m := range []*machine{origin, edge} {
		if now := m.read("ca.pem"); bytes.Contains(now, bytes.TrimSpace(ca)) || !bytes.Contains(m.read("ca-former.pem"), bytes.TrimSpace(ca)) {
			t.Errorf("%s accepts %d bytes of CAs", m.dir, len(now))
		}
	}
	if _, err := c.Open(t, edge.url(1), token, video); err != nil {
		t.Errorf("a viewer has to sign in again: %v", err)
	}

	// Nobody tells the worker, which is not a member of the cluster.
	harness.Eventually(t, "the worker has a certificate of the new CA", func(ctx context.Context) error {
		if bytes.Contains(worker.read("ca.pem"), bytes.TrimSpace(ca)) {
			return fmt.Errorf("it accepts the old one")
		}
		return worker.isReady(ctx)
	})

	away.start("serve", "--config", filepath.Join(away.dir, "streamgate.yaml"))
	harness.Eventually(t, "the edge that was away serves viewers again", func(context.Context) error {
		_, err := c.Open(t, away.url(1), token, video)
		return err
	})
	harness.Eventually(t, "it has dropped the old CA", func(context.Context) error {
		if bytes.Contains(away.read("ca.pem"), bytes.TrimSpace(ca)) {
			return fmt.Errorf("not yet")
		}
		return nil
	})
}
