package edge

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/actors/admin/verdict"
	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/trialvideo"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/node/trialplay"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const wholePlay = "connect refusal sign-in sign-in refusal sign-in sign-in admission playlist playlist init key segment key segment cut-off cut-off close"

func wantGoodPlays(t *testing.T, got []model.TrialRequest, protocols ...string) {
	t.Helper()
	steps := map[string][]string{}
	for _, r := range got {
		if r.Problem != "" || r.Wrong {
			t.Errorf("%+v", r)
		}
		steps[r.Protocol] = append(steps[r.Protocol], r.Step)
	}
	delete(steps, "")
	for _, p := range protocols {
		if s := strings.Join(steps[p], " "); s != wholePlay {
			t.Errorf("steps over %s: %s", p, s)
		}
	}
	if len(steps) != len(protocols) {
		t.Errorf("played over %d protocols, want %v", len(steps), protocols)
	}
}

func TestEdgePlaysTheBuiltInVideoAndKeepsNoTrace(t *testing.T) {
	e := startTriedEdge(t, nil)
	wantGoodPlays(t, e.play(t), "h2", "h3")
	families, err := e.metrics.Gather()
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range families {
		for _, m := range f.GetMetric() {
			if n := m.GetCounter().GetValue() + float64(m.GetHistogram().GetSampleCount()); n != 0 {
				t.Errorf("%s%v is %v", f.GetName(), m.GetLabel(), n)
			}
		}
	}
	if e.logs.Len() != 0 {
		t.Errorf("logged %v", e.logs.All())
	}
	if len(e.plays.passes) != 0 || len(e.plays.edge.chain.tokens) != 0 {
		t.Errorf("%d passes and %d tokens are left", len(e.plays.passes), len(e.plays.edge.chain.tokens))
	}
}

// fullLoad is the load of an edge at capacity.
type fullLoad struct{ server.Load }

func (fullLoad) Percent() int                                 { return 100 }
func (fullLoad) Full() bool                                   { return true }
func (fullLoad) Enter(context.Context, overload.Arrival) bool { return false }

func TestEdgeThatTakesNoViewersStillPlays(t *testing.T) {
	e := startTriedEdge(t, func(_ *conf.Config, cfg *server.Config, p *server.Parts) {
		drain := operate.NewSwitch()
		drain.SetFor("trial", true)
		p.Drain, p.Load, p.Siblings = drain, fullLoad{p.Load}, siblings{"https://other.invalid"}
		p.Ready, p.Standing = func() error { return errors.New("no watcher") }, verdict.NewStanding(model.TrialWaiting)
		cfg.SegmentURL, cfg.PerSession, cfg.PerWallet = "https://cdn.invalid", 1, 1
	})
	wantGoodPlays(t, e.play(t), "h2", "h3")
	if !e.server.Moved().IsZero() {
		t.Error("a play counts as a player that was moved")
	}
}

func TestEdgePlaysBehindAProxyWithoutHTTP3OrLeases(t *testing.T) {
	e := startTriedEdge(t, func(c *conf.Config, cfg *server.Config, _ *server.Parts) {
		c.Edge.OriginGrace, c.Edge.ProxyProtocol, c.Edge.TrustedProxies = 0, true, conf.Proxies{"127.0.0.1"}
		cfg.NoHTTP3, cfg.ProxyProtocol, cfg.Proxies = true, true, c.Edge.TrustedProxies.Networks()
	})
	wantGoodPlays(t, e.play(t), "h2")
	if e.logs.Len() != 0 {
		t.Errorf("logged %v", e.logs.All())
	}
}

func TestPlayerFindsTheEdgeIfAnotherHasItsPublicURL(t *testing.T) {
	for _, shared := range []bool{false, true} {
		var asked atomic.Bool
		other := httptest.NewTLSServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { asked.Store(true) }))
		defer other.Close()
		e := startTriedEdge(t, withoutHTTP3)
		if e.node.PublicURL = other.URL; shared {
			e.others = []model.Node{{Name: "edge-2", Roles: e.node.Roles, PublicURL: other.URL}}
		}
		wantGoodPlays(t, e.play(t), "h2")
		if shared && asked.Load() {
			t.Error("the player used an address that edges share")
		}
	}
}

func withoutHTTP3(_ *conf.Config, cfg *server.Config, _ *server.Parts) { cfg.NoHTTP3 = true }

// changing returns a fault that changes the responses for paths with a suffix.
func changing(suffix string, change func(*httptest.ResponseRecorder)) func(http.Handler) http.Handler {
	return func(next http.Handler) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if !strings.HasSuffix(r.URL.Path, suffix) {
				next.ServeHTTP(w, r)
				return
			}
			got := httptest.NewRecorder()
			r.Header.Del("Accept-Encoding")
			next.ServeHTTP(got, r)
			change(got)
			maps.Copy(w.Header(), got.Header())
			w.Header().Del("Content-Length")
			w.WriteHeader(got.Code)
			_, _ = w.Write(got.Body.Bytes())
		})
	}
}

func TestPlayerReportsWhatAReleaseBreaks(t *testing.T) {
	e := startTriedEdge(t, withoutHTTP3)
	flip := func(r *httptest.ResponseRecorder) { r.Body.Bytes()[r.Body.Len()/2] ^= 1 }
	status := func(from, to int) func(*httptest.ResponseRecorder) {
		return func(r *httptest.ResponseRecorder) {
			if r.Code == from {
				r.Code = to
				r.Body.Reset()
			}
		}
	}
	for _, c := range []struct {
		name, suffix string
		change       func(*httptest.ResponseRecorder)
		want         string
	}{
		{"corrupt segment", "/1.m4s", flip, "wrong: segment 1 over HTTP/2 had wrong bytes"},
		{"corrupt init segment", "/init.mp4", flip, "wrong: init segment over HTTP/2 had wrong bytes"},
		{"other key", "/key/1", flip, "wrong: key 1 over HTTP/2 had wrong bytes"},
		{"short playlist", "/index.m3u8", func(r *httptest.ResponseRecorder) { r.Body.Truncate(r.Body.Len() - 20) }, "wrong: playlist over HTTP/2 had wrong bytes"},
		{"failing key", "/key/0", status(200, 500), "key 0 over HTTP/2: 500"},
		{"admits everybody", "/sessions", status(403, 201), "wrong: admitted a wallet without the right"},
		{"admits guests", "/sessions", status(401, 201), "wrong: admitted a viewer who had not signed in"},
		{"admits nobody", "/sessions", status(201, 403), "wrong: refused a wallet with the right"},
		{"is overloaded", "/sessions", status(201, 503), "admission over HTTP/2: 503"},
		{"a proxy refuses", "/sessions", func(r *httptest.ResponseRecorder) {
			if r.Code == 201 {
				status(201, 403)(r)
				r.Header().Del(trialvideo.Header)
			}
		}, "admission over HTTP/2: 403 from a server that does not know this trial"},
	} {
		t.Run(c.name, func(t *testing.T) {
			e.fault = changing(c.suffix, c.change)
			if got := problems(e.play(t)); !slices.Equal(got, []string{c.want}) {
				t.Errorf("problems %q, want %q", got, c.want)
			}
		})
	}
}

func problems(requests []model.TrialRequest) (out []string) {
	for _, r := range requests {
		if r.Wrong {
			out = append(out, "wrong: "+r.Problem)
		} else if r.Problem != "" {
			out = append(out, r.Problem)
		}
	}
	return out
}

func TestPlayAtAHungEdgeFailsOnceAndFreesItsSlot(t *testing.T) {
	e := startTriedEdge(t, nil)
	e.begin(t, model.Wallet{1})
	e.fault = func(http.Handler) http.Handler {
		return http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
	}
	got := problems(trialplay.New(e).WithPatience(50*time.Millisecond, 0).Play(t.Context(), e.node))
	if len(got) != 2 || !strings.HasSuffix(got[0], ": no answer within 50ms") || !strings.HasSuffix(got[1], ": no answer within 50ms") {
		t.Errorf("problems %q, want a timeout for each protocol", got)
	}
	if n := len(e.plays.passes); n != 1 {
		t.Errorf("%d passes are left, want only the test's own", n)
	}
}

// deaf passes no change of ownership on to the sessions.
type deaf struct{ chainListener }

func (deaf) OwnershipChanged(context.Context, model.OwnershipChange) {}

func TestPlayerReportsAReleaseThatNeverRevokes(t *testing.T) {
	e := startTriedEdge(t, withoutHTTP3)
	e.begin(t, model.Wallet{1})
	e.plays.edge.chain.changes = deaf{e.plays.edge.chain.changes}
	got := problems(trialplay.New(e).WithPatience(time.Minute, 0).Play(t.Context(), e.node))
	if want := []string{"wrong: kept serving a wallet that lost the right"}; !slices.Equal(got, want) {
		t.Errorf("problems %q, want %q", got, want)
	}
}

func (e *triedEdge) begin(t *testing.T, w model.Wallet) (pass string) {
	t.Helper()
	reply, err := e.Ask(t.Context(), e.node, "", &v1.BeginPlayRequest{Wallet: w[:]})
	if err != nil {
		t.Fatal(err)
	}
	return reply.(*v1.BeginPlayReply).GetPass()
}

func TestPlaysAreLimitedInNumberAndTime(t *testing.T) {
	e := startTriedEdge(t, withoutHTTP3)
	begin := func(n int, at time.Time) (string, error) {
		e.plays.mu.Lock()
		defer e.plays.mu.Unlock()
		return e.plays.begin(t.Context(), model.Wallet{byte(n), byte(n >> 8), 1}, at)
	}
	now := time.Now()
	expired, err := begin(0, now.Add(-passTTL-time.Second))
	if err != nil || e.plays.Handler(expired) != nil {
		t.Fatalf("an expired pass is accepted: %v", err)
	}
	for n := 1; n <= maxPlays; n++ { // the last one replaces the expired play
		if _, err := begin(n, now); err != nil {
			t.Fatal(n, err)
		}
	}
	if _, err := begin(0, now); fault.KindOf(err) != fault.TooMany {
		t.Errorf("one play more than the limit: %v", err)
	}
	if _, err := begin(0, now.Add(3*passTTL)); err != nil || len(e.plays.passes) != 1 || len(e.plays.edge.chain.tokens) != 1 {
		t.Errorf("after all have expired: %d passes, %d tokens, %v", len(e.plays.passes), len(e.plays.edge.chain.tokens), err)
	}
	if _, err := e.Ask(t.Context(), e.node, "", &v1.BeginPlayRequest{Wallet: []byte{1}}); fault.KindOf(err) != fault.Invalid {
		t.Errorf("a short wallet: %v", err)
	}
}

func TestGatesOfVideosCannotNameTheTrialChain(t *testing.T) {
	r := node.Base{Gates: gate.Known{Chains: map[model.ChainID]uint64{1: 0}}}
	if _, err := r.ParseGate(json.RawMessage(trialGate)); fault.KindOf(err) != fault.Invalid {
		t.Errorf("the gate of the built-in video: %v", err)
	}
	if _, err := r.ParseGate(json.RawMessage(strings.Replace(trialGate, fmt.Sprint(uint64(trialChainID)), "1", 1))); err != nil {
		t.Errorf("the same gate on a configured chain: %v", err)
	}
}
