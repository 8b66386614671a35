// Package removal removes an edge from a cluster.
package removal

import (
	"context"
	"crypto/tls"
	"encoding/json"
	"fmt"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// thief has a node's certificate and keeps connections to the other nodes.
type thief struct{ http *http.Client }

func steal(t *testing.T, c harness.Patient, node string) thief {
	t.Helper()
	base := filepath.Join(filepath.Dir(c.CA), node+"-node")
	certs, err := tlsutil.Load(tlsutil.Files{Cert: base + ".pem", Key: base + ".key", CA: c.CA})
	if err != nil {
		t.Fatal(err)
	}
	conf := certs.Client()
	conf.ClientSessionCache = tls.NewLRUClientSessionCache(8)
	tr := &http.Transport{TLSClientConfig: conf, ForceAttemptHTTP2: true}
	t.Cleanup(tr.CloseIdleConnections)
	return thief{&http.Client{Transport: tr, Timeout: wait.HangBound}}
}

// asks returns the status of a request to a node, or the connection error.
func (s thief) asks(ctx context.Context, method, url string) (int, error) {
	req, err := http.NewRequestWithContext(ctx, method, url, nil)
	if err != nil {
		return 0, err
	}
	resp, err := s.http.Do(req)
	if err != nil {
		return 0, err
	}
	return resp.StatusCode, resp.Body.Close()
}

// plays requests a playlist repeatedly until stop is called, which returns the first failure.
func plays(t *testing.T, c harness.Patient, url string) (stop func() error) {
	ctx, cancel := context.WithCancel(t.Context())
	failed := make(chan error, 1)
	client := c.Viewer()
	if tier.Timed() { // even a brief suspension counts
		client = c.Cluster.Viewer()
	}
	go func() {
		tick := time.NewTicker(50 * time.Millisecond)
		defer tick.Stop()
		for {
			if err := client.Served(ctx, url); err != nil && ctx.Err() == nil {
				failed <- err
				return
			}
			select {
			case <-ctx.Done():
				failed <- nil
				return
			case <-tick.C:
			}
		}
	}()
	return func() error { cancel(); return <-failed }
}

// operator runs a command against a cluster.
func operator(t *testing.T, c harness.Patient, args ...string) (string, error) {
	t.Helper()
	out, _, err := c.CLI().Run(t.Context(), args...)
	return out, err
}

type nodeFacts struct {
	model.Node
	Status *model.NodeStatus `json:"status"`
}

func TestRemovedNodesAreRefusedWhileOthersKeepServing(t *testing.T) {
	tier.Slow(t)
	start := func(t *testing.T) harness.Patient {
		return harness.Patient{Cluster: harness.Demo(t, harness.TinyFilm(t))}
	}
	t.Run("secrets are replaced and nobody is signed out", func(t *testing.T) { replacesSecrets(t, start(t)) })
	t.Run("its certificate is refused", func(t *testing.T) { refusesCertificate(t, start(t)) })
}

func refusesCertificate(t *testing.T, c harness.Patient) {
	alice := c.Wallet(t, "alice")
	token := c.Login(t, c.Edges[1], alice)
	if _, err := c.Open(t, c.Edges[1], token, c.Video); err != nil {
		t.Fatal(err)
	}
	stop := plays(t, c, c.Watch(t, c.Edges[0], alice).HLS)

	members := func(ctx context.Context) map[model.NodeName]nodeFacts {
		var list struct {
			Nodes []nodeFacts `json:"nodes"`
		}
		if err := c.Creator(t).Call(ctx, "GET", "/v1/nodes", nil, &list); err != nil {
			t.Fatal(err)
		}
		out := map[model.NodeName]nodeFacts{}
		for _, n := range list.Nodes {
			out[n.Name] = n
		}
		return out
	}
	all := members(t.Context())
	stolen := steal(t, c, "edge-2")
	doors := []struct {
		method, url string
		status      int // while edge-2 is a member, requests are answered, though the objects do not exist
	}{
		{"GET", all["origin-1"].PeerURL + "/facts/videos/" + c.Video, http.StatusOK},
		{"POST", all["origin-1"].PeerURL + "/keys", http.StatusBadRequest},
		{"GET", all["edge-1"].PeerURL + "/segments/x", http.StatusBadRequest},
	}
	for _, d := range doors {
		if got, err := stolen.asks(t.Context(), d.method, d.url); got != d.status {
			t.Fatalf("%s: %d, %v", d.url, got, err)
		}
	}

	out, err := operator(t, c, "cluster", "remove", "edge-2", "--json")
	if err != nil {
		t.Fatal(err)
	}
	var removed struct {
		Confirmed         []string `json:"confirmed"`
		GossipKeyReplaced bool     `json:"gossip_key_replaced"`
	}
	if err := json.Unmarshal([]byte(out), &removed); err != nil || !slices.Equal(removed.Confirmed, []string{"edge-1", "origin-1"}) || !removed.GossipKeyReplaced {
		t.Errorf("remove prints %s, %v", out, err)
	}
	for _, d := range doors {
		if got, err := stolen.asks(t.Context(), d.method, d.url); err == nil {
			t.Errorf("the removed edge gets status %d from %s", got, d.url)
		}
	}
	if s, err := c.Cluster.Open(t, c.Edges[1], token, c.Video); err == nil && s.State == "active" {
		t.Error("the removed edge accepts a viewer")
	}
	// After a restart it must not join again.
	c.Signal(t, "edge-2", syscall.SIGKILL)
	wait.Eventually(t, "edge-2 reports its removal", func(ctx context.Context) error {
		a, err := c.Get(ctx, c.Edges[1]+"/readyz")
		if err == nil && !strings.Contains(string(a.Body), "removed") {
			err = fmt.Errorf("%d %s", a.Status, a.Body)
		}
		return err
	})
	if now := members(t.Context()); len(now) != 2 || now["edge-1"].Status == nil || !now["edge-1"].Status.Ready {
		t.Errorf("nodes after the removal: %+v", now)
	}
	if err := stop(); err != nil {
		t.Errorf("a viewer of the other edge was interrupted: %v", err)
	}
	if out, err := operator(t, c, "cluster", "remove", "origin-1"); err == nil || !strings.Contains(err.Error(), "last origin") {
		t.Errorf("removing the last origin: %q, %v", out, err)
	}
}
