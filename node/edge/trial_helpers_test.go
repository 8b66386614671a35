package edge

import (
	"context"
	"crypto/tls"
	"net/http"
	"path/filepath"
	"sync"
	"testing"
	"testing/fstest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"
	"google.golang.org/protobuf/proto"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/actors/admin/verdict"
	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/edge/access/pairing"
	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/node/trialplay"
)

// triedEdge is an edge's server with its trial plays. It is the Asker of its player.
//
// What it serves to viewers is another trial edge, so only keys and instances separate the two: they have the same video
// id, chain and domain.
type triedEdge struct {
	plays   *trialPlays
	server  *server.Server
	node    model.Node
	others  []model.Node
	viewers *trialChain // gives rights to real viewers
	metrics *prometheus.Registry
	logs    *observer.ObservedLogs
	// fault wraps the handler of plays; nil for none. Set it between plays.
	fault func(http.Handler) http.Handler
}

func startTriedEdge(t *testing.T, configure func(*conf.Config, *server.Config, *server.Parts)) *triedEdge {
	t.Helper()
	must := func(err error) {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
	}
	files, err := tlsutil.SelfSigned(filepath.Join(t.TempDir(), "edge"), "localhost")
	must(err)
	cert, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	must(err)
	core, logs := observer.New(zap.InfoLevel)
	e := &triedEdge{metrics: prometheus.NewRegistry(), logs: logs}
	c, log, system := conf.Default(), zap.New(core), kittest.System(t)
	var services node.Parts
	parts, chain, err := buildTrialEdge(c, system, zap.NewNop(), &services)
	must(err)
	e.viewers = chain
	parts.Ready, parts.Drain, parts.Load, parts.Siblings = func() error { return nil }, operate.NewSwitch(), overload.NewLoad(0), siblings{}
	parts.Page, parts.Metrics, parts.Log = fstest.MapFS{}, server.NewMetrics(e.metrics), log
	parts.Pairings, parts.Rights = struct{ pairing.Store }{}, struct{ pairing.Rights }{}
	parts.Standing, parts.Plays = verdict.NewStanding(model.TrialProven), e
	cfg := server.Config{Addr: "127.0.0.1:0", TLS: &tls.Config{Certificates: []tls.Certificate{cert}}, Node: "edge-1",
		PublicURL: "https://" + server.TrialDomain, Domains: []string{server.TrialDomain}, FixedProcessors: true}
	if configure != nil {
		configure(&c, &cfg, &parts)
	}
	e.plays = newTrialPlays(c, kittest.Kit(system, log), log)
	e.server, err = server.New(cfg, parts)
	must(err)
	logs.TakeAll() // of the UDP buffers
	e.node = model.Node{Name: "edge-1", Roles: []model.Role{model.EdgeRole}, ActorAddr: "127.0.0.1:1", PublicURL: "https://" + e.server.Addr(), NoHTTP3: cfg.NoHTTP3}
	services.AddService("server", e.server.Run)
	var running sync.WaitGroup
	for _, s := range services.Services {
		running.Go(func() {
			if err := s.Run(t.Context()); err != nil {
				t.Error(err)
			}
		})
	}
	t.Cleanup(func() { running.Wait(); e.plays.close() })
	return e
}

// play plays with a timeout that no busy machine reaches.
func (e *triedEdge) play(t *testing.T) []model.TrialRequest {
	return trialplay.New(e).WithPatience(time.Minute, time.Second).Play(t.Context(), e.node)
}

func (e *triedEdge) Handler(pass string) http.Handler {
	h := e.plays.Handler(pass)
	if h != nil && e.fault != nil {
		return e.fault(h)
	}
	return h
}

func (e *triedEdge) Ask(ctx context.Context, _ model.Node, _ string, m proto.Message) (proto.Message, error) {
	return e.plays.answer(ctx, m, e.server.Addr())
}

func (e *triedEdge) Tell(ctx context.Context, n model.Node, name string, m proto.Message) error {
	_, err := e.Ask(ctx, n, name, m)
	return err
}

func (e *triedEdge) Members() ask.Members     { return e }
func (e *triedEdge) Self() model.Node         { return e.node }
func (e *triedEdge) Changed() <-chan struct{} { return nil }
func (e *triedEdge) View() *membership.View {
	return &membership.View{Nodes: append([]model.Node{e.node}, e.others...)}
}

// siblings are other edges, which take all viewers.
type siblings []string

func (s siblings) ForViewers(string) []string         { return s }
func (s siblings) ForSession(string, string) []string { return s }
func (s siblings) Better(string) []string             { return s }
func (s siblings) All() []string                      { return s }
func (s siblings) Changed() <-chan struct{}           { return nil }
