package removal

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/internal/security/ticket"
	"github.com/streamgate/streamgate/test/harness"
)

// remaining are the nodes that stay.
var remaining = []string{"origin-1", "edge-1", "edge-2"}

func secretFile(c harness.Patient, node string) string {
	return filepath.Join(filepath.Dir(c.CA), node+"-cluster.secret")
}

func secretsOf(t *testing.T, c harness.Patient, node string) []secret.Secret {
	t.Helper()
	raw, err := os.ReadFile(secretFile(c, node))
	if err != nil {
		t.Fatal(err)
	}
	all, err := secret.Parse(raw)
	if err != nil {
		t.Fatal(err)
	}
	return all
}

// captured is what a removed edge has of a viewer: the login that the wallet signed, and the cluster's
// secret to make tokens and tickets with it.
type captured struct {
	viewer  model.Viewer
	tokens  *signin.Tokens
	tickets *ticket.Sealer
}

func capture(t *testing.T, c harness.Patient, token string, w harness.Wallet) captured {
	t.Helper()
	book, err := secret.Open(secretFile(c, "edge-3"))
	if err != nil {
		t.Fatal(err)
	}
	var claims struct{ Login []byte }
	body, err := base64.RawURLEncoding.DecodeString(strings.Split(token, ".")[1])
	if err == nil {
		err = json.Unmarshal(body, &claims)
	}
	if err != nil || len(claims.Login) == 0 {
		t.Fatalf("login in the token: %d bytes, %v", len(claims.Login), err)
	}
	address, err := evm.ParseAddress(w.Address)
	if err != nil {
		t.Fatal(err)
	}
	out := captured{viewer: model.Viewer{Wallet: address, Signed: model.Login(claims.Login)}}
	if out.tokens, err = signin.NewTokens(book.Keys("viewer token"), time.Hour, nil); err != nil {
		t.Fatal(err)
	}
	if out.tickets, err = ticket.New(book.Keys("ticket")); err != nil {
		t.Fatal(err)
	}
	return out
}

// forge makes a token and a ticket that are dated now.
func (x captured) forge(t *testing.T, c harness.Patient) (token, playlist string) {
	t.Helper()
	token, _, err := x.tokens.Issue(x.viewer, time.Now())
	if err != nil {
		t.Fatal(err)
	}
	sealed, err := x.tickets.Seal(ticket.Claims{Session: "forged", Video: model.VideoID(c.Video), Wallet: x.viewer.Wallet, Login: x.viewer.Signed,
		Opened: time.Now(), Expires: time.Now().Add(time.Hour)})
	if err != nil {
		t.Fatal(err)
	}
	return token, "/play/" + string(sealed) + "/master.m3u8"
}

// wander signs viewers in at one edge and lets another one recognize them, until stop is called. No
// edge may ask them to sign in again.
func wander(t *testing.T, c harness.Patient, w harness.Wallet) (stop func() (int, error)) {
	ctx, cancel := context.WithCancel(t.Context())
	var n int
	var failed error
	var done sync.WaitGroup
	done.Go(func() {
		for ; ctx.Err() == nil && failed == nil; n++ {
			token := c.Login(t, c.Edges[n%2], w)
			// Bob has no pass: an edge that knows him refuses him for that reason alone.
			if _, err := c.Open(t, c.Edges[(n+1)%2], token, c.Video); fault.KindOf(err) != fault.Forbidden {
				failed = fmt.Errorf("%s about a viewer of the other edge: %w", c.Edges[(n+1)%2], err)
			}
			select {
			case <-ctx.Done():
			case <-time.After(20 * time.Millisecond):
			}
		}
	})
	return func() (int, error) { cancel(); done.Wait(); return n, failed }
}

func replacesSecrets(t *testing.T, c harness.Patient) {
	c.AddNode(t, "edge-3", "edge-2", model.EdgeRole)
	alice, bob := c.Wallet(t, "alice"), c.Wallet(t, "bob")
	token := c.Login(t, c.Edges[0], alice)
	thief := capture(t, c, token, alice)
	{
		forged, playlist := thief.forge(t, c)
		if _, err := c.Open(t, c.Edges[0], forged, c.Video); err != nil {
			t.Fatalf("before the removal, a token of edge-3: %v", err)
		}
		if err := c.Served(t.Context(), c.Edges[1]+playlist); err != nil {
			t.Fatalf("before the removal, a ticket of edge-3: %v", err)
		}
	}
	first, second := c.Watch(t, c.Edges[0], alice).HLS, c.Watch(t, c.Edges[1], alice).HLS
	watching := []func() error{plays(t, c, first), plays(t, c, second), plays(t, c, strings.Replace(first, c.Edges[0], c.Edges[1], 1))}
	stop := wander(t, c, bob)
	was := secretsOf(t, c, "edge-3")

	began := time.Now()
	out, err := operator(t, c, "cluster", "remove", "edge-3", "--json")
	took := time.Since(began)
	if err != nil {
		t.Fatal(err)
	}
	var removed struct {
		ClusterSecret struct {
			Replaced         bool
			Pending, Unsaved []any
		} `json:"cluster_secret"`
		WasOrigin bool `json:"was_origin"`
	}
	if err := json.Unmarshal([]byte(out), &removed); err != nil || !removed.ClusterSecret.Replaced || len(removed.ClusterSecret.Unsaved) > 0 || removed.WasOrigin {
		t.Errorf("remove prints %s, %v", out, err)
	}
	if now := secretsOf(t, c, "edge-3"); len(now) != 1 || now[0].ID != was[0].ID {
		t.Errorf("the removed edge got the new secrets: %v", now)
	}
	for _, node := range remaining {
		now := secretsOf(t, c, node)
		if len(now) != 2 || now[0].ID == was[0].ID || now[1].ID != was[0].ID || now[1].Retired.IsZero() || now[1].Until.IsZero() || now[0].ID != secretsOf(t, c, remaining[0])[0].ID {
			t.Errorf("%s has the secrets %v", node, now)
		}
	}
	forged, playlist := thief.forge(t, c)
	for _, edge := range c.Edges {
		if _, err := c.Open(t, edge, forged, c.Video); fault.KindOf(err) != fault.Unauthorized {
			t.Errorf("%s about a forged token: %v", edge, err)
		}
		if a, err := c.Get(t.Context(), edge+playlist); err != nil || a.Status == http.StatusOK {
			t.Errorf("%s about a forged ticket: %d, %v", edge, a.Status, err)
		}
		if _, err := c.Open(t, edge, token, c.Video); err != nil {
			t.Errorf("%s asks a viewer to sign in again: %v", edge, err)
		}
	}
	n, err := stop()
	t.Logf("removal and new secrets took %v; %d logins meanwhile", took, n)
	if err != nil || n == 0 {
		t.Errorf("%d logins: %v", n, err)
	}
	for i, stop := range watching {
		if err := stop(); err != nil {
			t.Errorf("viewer %d was interrupted: %v", i+1, err)
		}
	}
	again, err := operator(t, c, "cluster", "remove", "edge-3")
	if now := secretsOf(t, c, "edge-1"); err != nil || len(now) != 2 || !slices.Contains(strings.Split(again, "\n"), "the cluster secret is replaced; viewers stay signed in") {
		t.Errorf("again: %q, %v; secrets %v", again, err, now)
	}
}
