package release_test

import (
	"context"
	"reflect"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/release"
	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestMain(m *testing.M) { clustertest.Main(m, map[string]clustertest.Program{"node": node}) }

var (
	at    = time.UnixMilli(1_800_000_000_000).UTC()
	state = model.NodeReleases{Staging: true, Running: "2", Committed: "1", Ready: true,
		Staged:   []model.Release{{Version: "3", Formats: model.Formats{Reads: 4, Writes: 2, WritesAfterCommit: 3}, StagedAt: at, Problem: "p"}, {Version: "0"}},
		Trial:    model.Trial{Stage: model.TrialWaiting, Reason: "r", Inconclusive: true},
		Reverted: &model.Reversal{Version: "3", Reason: "exit status 1", At: at}}
)

// refusing names each order in its error.
type refusing struct{}

func (refusing) State(context.Context) (model.NodeReleases, error) { return state, nil }
func (refusing) Revert(context.Context) error                      { return nil }
func (refusing) Switch(_ context.Context, v string) error {
	return fault.New("test", fault.Conflict, "no switch to %s", v)
}

func (refusing) Commit(_ context.Context, v string) error {
	return fault.New("test", fault.Conflict, "no commit of %s", v)
}

// view has this node alone.
type view struct{ self model.Node }

func (v view) Self() model.Node         { return v.self }
func (v view) Changed() <-chan struct{} { return nil }
func (v view) View() *membership.View {
	return &membership.View{Epoch: 1, Nodes: []model.Node{v.self}}
}

func TestOrdersAndStateReachTheOtherSide(t *testing.T) {
	system := kittest.System(t)
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() {
		ended <- release.Service{Kit: kittest.Kit(system, zap.NewNop()), Releases: refusing{}, Log: zap.NewNop()}.Run(ctx)
	}()
	defer func() { cancel(); <-ended }()
	c := release.NewClient(ask.New(system, view{model.Node{Name: "new", Trial: model.TrialProven}}))
	got, err := c.State(ctx, "new")
	for end := time.Now().Add(clustertest.Hang); fault.KindOf(err) == fault.Unavailable && time.Now().Before(end); { // until the actor runs
		got, err = c.State(ctx, "new")
	}
	if err != nil || !reflect.DeepEqual(got, state) {
		t.Errorf("state: %+v, %v", got, err)
	}
	if err := c.Revert(ctx, "new"); err != nil {
		t.Error(err)
	}
	for _, e := range []struct {
		err  error
		kind fault.Kind
		says string
	}{
		{c.Switch(ctx, "new", "3"), fault.Conflict, "no switch to 3"},
		{c.Commit(ctx, "new", "2"), fault.Conflict, "no commit of 2"},
		{c.Revert(ctx, "away"), fault.NotFound, "no node"},
	} {
		if fault.KindOf(e.err) != e.kind || !strings.Contains(e.err.Error(), e.says) {
			t.Errorf("got %v, want %v: %s", e.err, e.kind, e.says)
		}
	}
}

type output struct{ Gossip, Error string }

// node serves, and asks the node "origin" to switch at each command.
func node(ctx context.Context, raw []byte) error {
	n, k, err := kittest.StartNode(raw)
	if err != nil {
		return err
	}
	clustertest.Say(output{Gossip: n.Members.Addr()})
	return n.Run(ctx, release.Service{Kit: k, Releases: refusing{}, Log: zap.NewNop()}.Run,
		clustertest.RunCommands(func(ctx context.Context, _ string) error {
			_, err := n.Asker.Ask(ctx, origin(n.Members), "release", &v1.SwitchReleaseRequest{Version: "3"})
			clustertest.Say(output{Error: err.Error()})
			return nil
		}))
}

func origin(m *membership.Members) model.Node {
	for {
		changed := m.Changed()
		if n, ok := m.View().Node("origin"); ok {
			return n
		}
		<-changed
	}
}

func TestOnlyOriginsSwitchReleases(t *testing.T) {
	tier.Slow(t)
	certify := clustertest.Certificates(t)
	var seeds []string
	start := func(role model.Role) *clustertest.Process {
		name := model.NodeName(role)
		p := clustertest.Start(t, "node", clustertest.NodeConfig{Self: model.Node{Name: name, Roles: []model.Role{role}}, Files: certify(name, role), Seeds: seeds})
		seeds = []string{clustertest.Expect(p, "start", func(o output) bool { return o.Gossip != "" }).Gossip}
		return p
	}
	start(model.OriginRole)
	edge := start(model.EdgeRole)
	edge.Send("switch")
	got := clustertest.Expect(edge, "answer", func(o output) bool {
		if strings.Contains(o.Error, "no actor") { // the origin is still starting
			edge.Send("switch")
			return false
		}
		return o.Error != ""
	})
	if !strings.Contains(got.Error, "may not send") {
		t.Errorf("an edge's order got %q", got.Error)
	}
}
