package join

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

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
	return &http.Client{Transport: &http.Transport{TLSClientConfig: conf, DisableKeepAlives: true}, Timeout: wait.HangBound}
}

func TestRemovedOriginTakesTheCAWithIt(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	origin, c := found(t)
	video := origin.publish(`{"any":[{"allow":["` + alice.Address + `"]}]}`)
	edge, away, worker := origin.add("--name", "edge-1"), origin.add("--name", "edge-2"), origin.add("--roles", "worker")
	token := c.Login(t, edge.edgeURL(), alice)
	if _, err := c.Open(t, edge.edgeURL(), token, video); err != nil {
		t.Fatal(err)
	}
	thief := origin.add("--roles", "origin", "--name", "origin-2")
	away.stop()
	ca, key := thief.read("ca.pem"), thief.read("ca.key")
	peers := "https://" + origin.ports.Addr(peerPort) + "/facts/videos/" + video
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
	origin.trustedBy(c)
	if _, err := c.Open(t, edge.edgeURL(), token, video); err != nil {
		t.Errorf("a viewer has to sign in again: %v", err)
	}

	// Nobody tells the worker, which is not a member of the cluster.
	wait.Eventually(t, "the worker has a certificate of the new CA", func(ctx context.Context) error {
		if bytes.Contains(worker.read("ca.pem"), bytes.TrimSpace(ca)) {
			return fmt.Errorf("it accepts the old one")
		}
		return worker.Ready(ctx)
	})

	away.serve()
	wait.Eventually(t, "the edge that was away serves viewers again", func(context.Context) error {
		_, err := c.Open(t, away.edgeURL(), token, video)
		return err
	})
	wait.Eventually(t, "it has dropped the old CA", func(context.Context) error {
		if bytes.Contains(away.read("ca.pem"), bytes.TrimSpace(ca)) {
			return fmt.Errorf("not yet")
		}
		return nil
	})
}
