package edge

import (
	"bytes"
	"context"
	"crypto/tls"
	"encoding/json"
	"io"
	"net/http"
	"strings"
	"sync"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/chain/login/sig"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/trialvideo"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/trialplay"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// visitor makes requests with a pass, or as a viewer without one.
type visitor struct {
	t    *testing.T
	edge *triedEdge
	pass string
}

type visit struct {
	status              int
	Message, Token, HLS string
}

func (v visitor) do(method, path, login string, body map[string]any) (out visit) {
	v.t.Helper()
	text, _ := json.Marshal(body)
	r, err := http.NewRequestWithContext(v.t.Context(), method, v.edge.node.PublicURL+strings.TrimPrefix(path, "https://"+server.TrialDomain), bytes.NewReader(text))
	if err != nil {
		v.t.Fatal(err)
	}
	r.Host = server.TrialDomain
	if v.pass != "" {
		r.Header.Set(trialvideo.Header, v.pass)
	}
	if login != "" {
		r.Header.Set("Authorization", "Bearer "+login)
	}
	response, err := (&http.Transport{TLSClientConfig: &tls.Config{InsecureSkipVerify: true}, DisableKeepAlives: true}).RoundTrip(r)
	if err != nil {
		v.t.Fatal(err)
	}
	defer response.Body.Close()
	text, _ = io.ReadAll(response.Body)
	_ = json.Unmarshal(text, &out) // playlists are no JSON
	out.status = response.StatusCode
	return out
}

const trialSessions = "/v1/videos/trial/sessions"

// signIn returns the signed message and the login.
func (v visitor) signIn(k sig.Key) (signed map[string]any, login string) {
	v.t.Helper()
	message := v.do("POST", "/v1/auth/nonce", "", map[string]any{"address": k.Address().String(), "chain_id": 1}).Message
	signature, err := k.Sign(message)
	if err != nil {
		v.t.Fatal(err)
	}
	signed = map[string]any{"message": message, "signature": signature}
	return signed, v.do("POST", "/v1/auth/verify", "", signed).Token
}

func TestNothingOfAPlayOpensAVideoAndNothingOfAViewerOpensAPlay(t *testing.T) {
	e := startTriedEdge(t, withoutHTTP3)
	wallet, err := sig.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	viewer, player := visitor{t, e, ""}, visitor{t, e, e.begin(t, wallet.Address())}
	_, login := viewer.signIn(wallet)
	if got := viewer.do("POST", trialSessions, login, nil).status; got != 403 {
		t.Errorf("a viewer with the token of a play: %d, want 403", got)
	}
	e.viewers.mint(t.Context(), wallet.Address())
	for name, sides := range map[string][2]visitor{"a play": {player, viewer}, "a viewer": {viewer, player}} {
		own, other := sides[0], sides[1]
		signed, login := own.signIn(wallet)
		master := own.do("POST", trialSessions, login, nil).HLS
		key := strings.Replace(master, "master.m3u8", "key/0", 1)
		for _, c := range []struct {
			what      string
			got, want int
		}{
			{"own ticket", own.do("GET", key, "", nil).status, 200},
			{"signed message", other.do("POST", "/v1/auth/verify", "", signed).status, 401},
			{"login", other.do("POST", trialSessions, login, nil).status, 401},
			{"ticket for a playlist", other.do("GET", master, "", nil).status, 404},
			{"ticket for a key", other.do("GET", key, "", nil).status, 404},
		} {
			if c.got != c.want {
				t.Errorf("%s of %s: %d, want %d", c.what, name, c.got, c.want)
			}
		}
	}
	for _, path := range []string{"/v1/auth/device", "/v1/auth/codes", "/v1/videos/other/sessions", "/play/../v1/auth/device"} {
		if got := player.do("POST", path, "", nil).status; got != 404 {
			t.Errorf("POST %s with a pass: %d, want 404", path, got)
		}
	}
}

func TestStrangersGetNothingOfAPlay(t *testing.T) {
	e := startTriedEdge(t, withoutHTTP3)
	refused := func(pass string) {
		t.Helper()
		for _, path := range []string{"/v1/auth/nonce", trialSessions} {
			if got := (visitor{t, e, pass}).do("POST", path, "", nil).status; got != 404 {
				t.Errorf("POST %s: %d, want 404", path, got)
			}
		}
	}
	refused("invented")
	if e.plays.edge != nil {
		t.Error("a stranger made the edge prepare for plays")
	}
	pass := e.begin(t, model.Wallet{1})
	refused("invented")
	if _, err := e.Ask(t.Context(), e.node, "", &v1.EndPlayRequest{Pass: pass}); err != nil {
		t.Fatal(err)
	}
	refused(pass)
}

func TestOnlyObserversMayBeginAPlay(t *testing.T) {
	tier.Slow(t)
	certify := clustertest.Certificates(t)
	var running sync.WaitGroup
	t.Cleanup(running.Wait)
	var seeds []string
	start := func(role model.Role) *clustertest.Node {
		name := model.NodeName(role)
		n, err := clustertest.StartNode(clustertest.NodeConfig{Self: model.Node{Name: name, Roles: []model.Role{role}}, Files: certify(name, role), Seeds: seeds})
		if err != nil {
			t.Fatal(err)
		}
		seeds = append(seeds, n.Members.Addr())
		plays := newTrialPlays(conf.Default(), kittest.Kit(n.Transport.System(), zap.NewNop()), zap.NewNop())
		running.Go(func() {
			_ = n.Run(t.Context(), func(ctx context.Context) error { return plays.run(ctx, "127.0.0.1:1") })
		})
		return n
	}
	edge := start(model.EdgeRole)
	for n, forbidden := range map[*clustertest.Node]bool{edge: false, start(model.DNSRole): false, start(model.WatcherRole): true} {
		var err error
		wait.Until(t, "the edge answers", func() bool {
			ctx, cancel := context.WithTimeout(t.Context(), trialplay.Timeout)
			defer cancel()
			_, err = n.Asker.Ask(ctx, edge.Members.Self(), trialvideo.Actor, &v1.BeginPlayRequest{Wallet: make([]byte, 20)})
			return fault.KindOf(err) != fault.Unavailable
		})
		if forbidden && fault.KindOf(err) != fault.Forbidden || !forbidden && err != nil {
			t.Errorf("%s: %v", n.Members.Self().Name, err)
		}
	}
}
