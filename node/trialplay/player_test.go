package trialplay

import (
	"context"
	"net/netip"
	"net/url"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/internal/media/trialvideo"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/proto/codec"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

// node answers all requests between nodes.
type node func(context.Context, proto.Message) (proto.Message, error)

func (n node) Ask(ctx context.Context, _ model.Node, _ string, m proto.Message) (proto.Message, error) {
	return n(ctx, m)
}

func (node) Tell(context.Context, model.Node, string, proto.Message) error { return nil }

func (node) Members() ask.Members { return nil }

func TestWatcherMustDecideAnAllowList(t *testing.T) {
	for name, c := range map[string]struct {
		admits func(listed bool) bool
		want   [2]string
	}{
		"good":             {func(listed bool) bool { return listed }, [2]string{}},
		"admits everybody": {func(bool) bool { return true }, [2]string{1: "admitted a wallet without the right"}},
		"admits nobody":    {func(bool) bool { return false }, [2]string{0: "refused a wallet with the right"}},
	} {
		got := New(node(func(_ context.Context, m proto.Message) (proto.Message, error) {
			q := m.(*v1.DecideRequest)
			_, err := gate.Parse(q.GetGateJson(), gate.Known{})
			return codec.Verdict(model.Verdict{Allowed: c.admits(strings.Contains(string(q.GetGateJson()), model.Wallet(q.GetWallet()).String()))}), err
		})).WithPatience(time.Minute, 0).Decide(t.Context(), model.Node{})
		if !slices.EqualFunc(got, c.want[:], func(r model.TrialRequest, want string) bool { return r.Problem == want && r.Wrong == (want != "") }) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}

func TestSilenceFailsAfterTheTimeoutUnlessTheCallerGivesUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := New(node(func(ctx context.Context, _ proto.Message) (proto.Message, error) { <-ctx.Done(); return nil, ctx.Err() }))
		want := model.TrialRequest{Step: "begin", Took: Timeout, Problem: "start of a play: no answer within 2s"}
		if got := p.Play(t.Context(), model.Node{}); !slices.Equal(got, []model.TrialRequest{want, want}) {
			t.Errorf("%+v", got)
		}
		ctx, cancel := context.WithTimeout(t.Context(), Timeout/2)
		defer cancel()
		if got := p.Play(ctx, model.Node{}); len(got) != 0 {
			t.Errorf("an interrupted play reported %+v", got)
		}
	})
}

func TestRoutesToAnEdge(t *testing.T) {
	edge := model.Node{Name: "a", Roles: []model.Role{model.EdgeRole}, ActorAddr: "10.0.0.1:7000", PublicURL: "https://a.example"}
	twin, addressed := edge, edge
	twin.Name, addressed.Public = "b", []netip.Addr{netip.MustParseAddr("2001:db8::1")}
	for name, c := range map[string]struct {
		target, other model.Node
		listen        string
		proxies       []string
		want          string
	}{
		"public name first":       {edge, edge, "[::]:8443", nil, "a.example:443 10.0.0.1:8443"},
		"public addresses":        {addressed, edge, "0.0.0.0:8443", nil, "[2001:db8::1]:443 10.0.0.1:8443"},
		"bound to one address":    {edge, edge, "10.9.0.1:443", nil, "a.example:443 10.9.0.1:443"},
		"the same address":        {addressed, edge, "[2001:db8::1]:443", nil, "[2001:db8::1]:443"},
		"behind a balancer":       {edge, twin, "[::]:8443", nil, "10.0.0.1:8443"},
		"with the PROXY protocol": {edge, edge, "[::]:8443", []string{"10.0.0.0/8"}, "10.0.0.1:8443 a.example:443"},
	} {
		var got []string
		for _, r := range routesTo(c.target, &url.URL{Host: "a.example"}, []model.Node{c.other}, &v1.BeginPlayReply{ListenAddr: c.listen, ProxyNetworks: c.proxies}) {
			got = append(got, r.address)
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s: %v, want %s", name, got, c.want)
		}
	}
}

func FuzzPlaylists(f *testing.F) {
	m, blobs := trialvideo.Package()
	f.Add(blobs[m.Master.CID])
	f.Add(blobs[m.Renditions[0].Playlist.CID])
	f.Add([]byte("#EXTM3U\n#EXT-X-MAP:URI=\"i\"\n0.m4s\n1.m4s\n#EXT-X-ENDLIST\n#EXT-X-STREAM-INF:"))
	f.Fuzz(func(t *testing.T, playlist []byte) {
		at := &url.URL{Path: "/play/ticket/index.m3u8"}
		firstVariant(at, playlist)
		if m := parseMedia(at, playlist); m != nil && (m.init == nil || slices.ContainsFunc(m.segments, func(s segment) bool { return s.file == nil || s.key == nil })) {
			t.Errorf("accepted a playlist that lacks a file: %+v", m)
		}
	})
}
