package trust_test

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/actors/admin/trust"
	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/actors/rotate/keyring"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"node": node})
}

// config of a node.
type config struct {
	clustertest.NodeConfig
	Record   string // path of its record
	Fresh    bool
	Released bool // behaves like the first release
	Previous bool // keeps no orders, like the release after it
}

// output is a line that a node prints: its view and record after each change, or the result of a
// command.
type output struct {
	Gossip  string
	Sees    []model.NodeName
	Record  *trust.Record
	Known   bool
	Done    string // the command
	Outcome trust.Outcome
	Kind    string // of an error
	Words   string
	Told    string // an order that the node has applied
}

func node(ctx context.Context, raw []byte) error {
	var cfg config
	if err := json.Unmarshal(raw, &cfg); err != nil {
		return err
	}
	store, err := trust.Open(trust.Config{File: cfg.Record, Fresh: cfg.Fresh, Founder: cfg.Fresh && len(cfg.Seeds) == 0})
	if err != nil {
		return err
	}
	if !cfg.Released {
		cfg.Trust = store
	}
	n, err := clustertest.StartNode(cfg.NodeConfig)
	if err != nil {
		return err
	}
	log := zap.NewNop()
	k := kittest.Kit(n.Transport.System(), log)
	sync := trust.NewSync(store, n.Asker, n.Members, log)
	status := operate.NewService(k, func() model.NodeStatus { return model.NodeStatus{Version: "1"} }, operate.NewSwitch(), log)
	services := []func(context.Context) error{keyring.NewService(k, n.Members, log).Run}
	if cfg.Released {
		status.With(func(r *ask.Request) bool { r.Refuse("test"); return true })
	} else if cfg.Previous {
		status.WithWeight(func(percent int) error { return printer{}.KeepWeight(percent, false) }).With(func(r *ask.Request) bool {
			if m, ok := r.Message.(*v1.DrainRequest); ok {
				printer{}.Drain(m.GetDrain())
			}
			_, ok := r.Message.(*v1.TrustRequest)
			if ok {
				r.Answer(&v1.TrustReply{Record: &v1.TrustRecord{}})
			}
			return ok
		})
	} else {
		if err := sync.Follow(printer{}); err != nil {
			return err
		}
		status.With(sync.Answer)
		services = append(services, sync.Run)
	}
	p := testNode{n, store, sync, keyring.NewRotator(n.Asker, n.Members, log)}
	clustertest.Say(output{Gossip: n.Members.Addr()})
	return n.Run(ctx, append(services, status.Run, clustertest.RunCommands(p.runCommand), p.printState)...)
}

type testNode struct {
	*clustertest.Node
	store   *trust.Store
	sync    *trust.Sync
	rotator *keyring.Rotator
}

// printState prints the view and the record after each change.
func (p testNode) printState(ctx context.Context) error {
	for {
		view, changed := p.Members.Changed(), p.store.Changed()
		record := p.store.Record()
		s := output{Sees: []model.NodeName{}, Record: &record, Known: p.store.Known()}
		for _, n := range p.Members.View().Nodes {
			s.Sees = append(s.Sees, n.Name)
		}
		clustertest.Say(s)
		select {
		case <-ctx.Done():
			return nil
		case <-view:
		case <-changed:
		}
	}
}

func (p testNode) runCommand(ctx context.Context, command string) error {
	ctx, cancel := context.WithTimeout(ctx, clustertest.Hang)
	defer cancel()
	out := output{Done: command}
	var err error
	if out.Outcome, err = p.do(ctx, strings.Fields(command)); err != nil {
		out.Kind, out.Words = fault.KindOf(err).String(), err.Error()
	}
	clustertest.Say(out)
	return nil
}

// do carries out "remove NODE [force]", "end [force]", "drain NODE", "undrain NODE", "weight NODE", "stopping",
// "ask NODE" and "forge NODE". The last one sends a record that removes the origin, which only origins may do.
func (p testNode) do(ctx context.Context, order []string) (out trust.Outcome, err error) {
	last := order[len(order)-1]
	switch order[0] {
	case "remove":
		var gone trust.Removal
		if gone, out, err = p.sync.Remove(ctx, model.NodeName(order[1]), nil, last == "force"); err == nil {
			_, err = p.rotator.Replace(ctx, gone.At, nil)
		}
		return out, err
	case "drain", "undrain":
		return out, p.sync.Drain(ctx, model.NodeName(last), order[0] == "drain")
	case "weight":
		return out, p.sync.SetWeight(ctx, model.NodeName(last), 10)
	case "stopping":
		return out, p.sync.Stopping(ctx)
	case "end":
		return p.sync.EndLegacy(ctx, last == "force")
	}
	n, ok := p.Members.View().Node(model.NodeName(last))
	if !ok {
		return out, fault.New("test", fault.NotFound, "%s is not in the view", last)
	}
	ctx, cancel := context.WithTimeout(ctx, 3*time.Second)
	defer cancel()
	q := &v1.TrustRequest{}
	if order[0] == "forge" {
		q.Record = &v1.TrustRecord{Removed: []*v1.RemovedNode{{Name: "o", AtUnixMillis: 1 << 50, Incarnation: 1 << 60}}}
	}
	_, err = p.Asker.Ask(ctx, n, kit.Operate, q)
	return out, err
}

// testCluster has nodes with their own files. The first letter of a name is its role, and "o" is the
// first origin.
type testCluster struct {
	t     *testing.T
	dir   string
	issue func(model.NodeName, ...model.Role) tlsutil.Files
	nodes map[model.NodeName]*clustertest.Process
	last  map[model.NodeName]output // newest output with a record
	seeds []string
}

// startCluster starts the nodes of a new cluster, with the given changes to their configs.
func startCluster(t *testing.T, change func(*config), names ...model.NodeName) *testCluster {
	t.Helper()
	t.Parallel()
	w := &testCluster{t: t, dir: t.TempDir(), issue: clustertest.Certificates(t), nodes: map[model.NodeName]*clustertest.Process{}, last: map[model.NodeName]output{}}
	for _, n := range names {
		cfg := w.config(n, string(n))
		w.write(cfg.KeyringFile, clustertest.Keyring())
		change(&cfg)
		w.start(cfg)
	}
	for _, n := range names {
		w.sees(n, names...)
	}
	return w
}

func unchanged(*config) {}

// config returns the config of a new node whose file names start with files.
func (w *testCluster) config(n model.NodeName, files string) config {
	role := map[byte]model.Role{'o': model.OriginRole, 'e': model.EdgeRole, 'w': model.WatcherRole}[n[0]]
	at := filepath.Join(w.dir, files)
	return config{Fresh: true, Record: at + ".json", NodeConfig: clustertest.NodeConfig{
		Self: model.Node{Name: n, Roles: []model.Role{role}}, Files: w.issue(n, role), KeyringFile: at + ".keys"}}
}

func (w *testCluster) write(file string, content []byte) {
	w.t.Helper()
	if err := os.WriteFile(file, content, 0o600); err != nil {
		w.t.Fatal(err)
	}
}

func (w *testCluster) start(cfg config) {
	w.t.Helper()
	cfg.Seeds = w.seeds
	p := clustertest.Start(w.t, "node", cfg)
	w.nodes[cfg.Self.Name] = p
	w.seeds = append(w.seeds, clustertest.Expect(p, "start", func(s output) bool { return s.Gossip != "" }).Gossip)
}

// until waits for a matching line of a node.
func (w *testCluster) until(n model.NodeName, what string, match func(output) bool) output {
	w.t.Helper()
	return clustertest.Expect(w.nodes[n], string(n)+": "+what, func(s output) bool {
		if s.Record != nil {
			w.last[n] = s
		}
		return match(s)
	})
}

func (w *testCluster) sees(n model.NodeName, want ...model.NodeName) {
	w.t.Helper()
	want = slices.Sorted(slices.Values(want))
	w.until(n, fmt.Sprintf("sees %v", want), func(s output) bool { return slices.Equal(s.Sees, want) })
}

// knows waits until a node has a matching record.
func (w *testCluster) knows(n model.NodeName, what string, is func(trust.Record) bool) {
	w.t.Helper()
	match := func(s output) bool { return s.Known && s.Record != nil && is(*s.Record) }
	if !match(w.last[n]) {
		w.until(n, "knows that "+what, match)
	}
}

func (w *testCluster) order(n model.NodeName, command string) output {
	w.t.Helper()
	w.nodes[n].Send("%s", command)
	return w.until(n, command, func(s output) bool { return s.Done == command })
}

// reaches waits until one node answers another.
func (w *testCluster) reaches(from, to model.NodeName) {
	w.t.Helper()
	until := time.Now().Add(clustertest.Hang)
	for got := w.order(from, "ask "+string(to)); got.Kind != ""; got = w.order(from, "ask "+string(to)) {
		if time.Now().After(until) {
			w.t.Fatalf("%s does not answer %s: %+v", to, from, got)
		}
	}
}

// remove repeats the command until these nodes have confirmed it. On a busy machine a single command
// may time out.
func (w *testCluster) remove(by, node model.NodeName, confirmed ...model.NodeName) {
	w.t.Helper()
	until := time.Now().Add(clustertest.Hang)
	for {
		got := w.order(by, "remove "+string(node))
		if got.Kind == "" && slices.Equal(got.Outcome.Confirmed, confirmed) && len(got.Outcome.Pending) == 0 {
			return
		}
		if time.Now().After(until) {
			w.t.Fatalf("%s removes %s: %+v", by, node, got)
		}
	}
}

func TestRemovedNodeIsRefusedByAllOthers(t *testing.T) {
	w := startCluster(t, unchanged, "o", "e1", "e2", "w")
	w.reaches("e2", "w")
	w.remove("o", "e2", "e1", "o", "w")
	w.sees("w", "e1", "o", "w")
	w.sees("e1", "e1", "o", "w")
	if got := w.order("e2", "ask w"); got.Kind == "" {
		t.Error("a watcher answers the removed node")
	}
	w.reaches("e1", "w")
	w.remove("o", "e2", "e1", "o", "w") // repeating it returns the confirmations
	before, err := os.ReadFile(filepath.Join(w.dir, "e2.keys"))
	if err != nil {
		t.Fatal(err)
	}
	now, err := os.ReadFile(filepath.Join(w.dir, "o.keys"))
	if err != nil {
		t.Fatal(err)
	}
	for _, key := range strings.Split(strings.TrimSpace(string(before)), "\n") {
		if !strings.HasPrefix(key, "#") && strings.Contains(string(now), key) {
			t.Error("the removed node knows the current gossip key")
		}
	}
	// The machine is set up again, with a newer certificate and the current gossip key.
	w.nodes["e2"].Kill()
	removed, err := trust.Open(trust.Config{File: filepath.Join(w.dir, "o.json")})
	if err != nil {
		t.Fatal(err)
	}
	for time.Now().Unix()*1000 <= removed.Record().Removed["e2"].At { // certificates have a resolution of a second
		<-time.After(10 * time.Millisecond)
	}
	reinstalled := w.config("e2", "reinstalled")
	w.write(reinstalled.KeyringFile, now)
	w.start(reinstalled)
	w.sees("e2", "e1", "e2", "o", "w")
	w.sees("w", "e1", "e2", "o", "w")
	w.reaches("e2", "w")
}

func TestInvalidRemovalsAreRefused(t *testing.T) {
	w := startCluster(t, unchanged, "o", "e1")
	for command, want := range map[string]struct{ kind, words string }{
		"remove o":  {"conflict", "last origin"},
		"remove e9": {"not-found", "no node \"e9\""},
	} {
		if got := w.order("o", command); got.Kind != want.kind || !strings.Contains(got.Words, want.words) {
			t.Errorf("%s: %+v", command, got)
		}
	}
	if got := w.order("o", "remove e9 force"); got.Kind != "" {
		t.Errorf("removing an unknown node with force: %+v", got)
	}
	// A compromised edge cannot remove other nodes.
	if got := w.order("e1", "forge o"); got.Kind != "forbidden" {
		t.Errorf("record sent by an edge: %+v", got)
	}
	w.reaches("e1", "o")
}

func TestRemovedOriginCannotChangeTheRecord(t *testing.T) {
	w := startCluster(t, unchanged, "o", "o2", "e1")
	if got := w.order("o2", "remove o2"); got.Kind != "conflict" || !strings.Contains(got.Words, "cannot remove itself") {
		t.Errorf("origin removing itself: %+v", got)
	}
	w.remove("o2", "o", "e1", "o2")
	if got := w.order("o", "forge e1"); got.Kind == "" {
		t.Error("an edge accepted a record from the removed origin")
	}
	w.reaches("e1", "o2")
}

func TestReturningNodeLearnsOfRemovals(t *testing.T) {
	w := startCluster(t, unchanged, "o", "e1", "e2", "w")
	w.nodes["w"].Kill()
	w.sees("o", "e1", "e2", "o")
	// A node that is away could not rejoin if the old gossip key were removed.
	got := w.order("o", "remove e2")
	if !slices.Contains(got.Outcome.Pending, trust.Unconfirmed{Node: "w", Reason: "away"}) || got.Kind != "conflict" || !strings.Contains(got.Words, "[w] are offline") {
		t.Fatalf("remove: %+v", got)
	}
	back := w.config("w", "w")
	back.Fresh = false
	w.start(back)
	w.knows("w", "e2 was removed", func(r trust.Record) bool { return r.Removed["e2"].At > 0 })
	w.sees("o", "e1", "o", "w")
	w.remove("o", "e2", "e1", "o", "w")
}

func TestUpgradeFinishesOnlyWithoutOlderNodes(t *testing.T) {
	w := startCluster(t, func(c *config) {
		c.Fresh = c.Self.Name == "e1"
		c.Released = c.Self.Name == "w"
	}, "o", "e1", "w")
	open := func(r trust.Record) bool { return !r.LegacyEnded }
	w.knows("e1", "the upgrade is not finished", open)
	if got := w.order("o", "end"); got.Kind != "conflict" || !strings.Contains(got.Words, "w (runs an older release)") || strings.Contains(got.Words, "e1") {
		t.Fatalf("with an older node: %+v", got)
	}
	w.nodes["w"].Kill()
	w.sees("o", "e1", "o")
	if got := w.order("o", "end"); got.Kind != "conflict" || !strings.Contains(got.Words, "w (away)") {
		t.Fatalf("with an older node that may return: %+v", got)
	}
	if got := w.order("o", "end force"); got.Kind != "" {
		t.Fatalf("with force: %+v", got)
	}
	w.knows("e1", "the upgrade is finished", func(r trust.Record) bool { return r.LegacyEnded })
}

func TestNewNodeAmongOlderOnesDoesNotFinishTheUpgrade(t *testing.T) {
	w := startCluster(t, func(c *config) { c.Released = c.Self.Name == "o" }, "o", "e1")
	w.knows("e1", "the upgrade is not finished", func(r trust.Record) bool { return !r.LegacyEnded })
}
