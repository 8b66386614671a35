package keyring_test

import (
	"bytes"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"go.uber.org/zap"
	"go.uber.org/zap/zapcore"

	"github.com/streamgate/streamgate/actors/kit/kittest"
	"github.com/streamgate/streamgate/actors/rotate/keyring"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"node": node})
}

// config of a node.
type config struct {
	clustertest.NodeConfig
	LogFile string // receives everything that the node logs
}

// output is a line that a node prints: its view after each change, or the result of a command.
type output struct {
	Gossip  string
	Sees    []model.NodeName
	Rotated *keyring.Outcome
	Kind    string // of an error
	Words   string
}

// node takes the commands "rotate", "finish", "force" and "replace" on an origin.
func node(ctx context.Context, raw []byte) error {
	var cfg config
	if err := json.Unmarshal(raw, &cfg); err != nil {
		return err
	}
	n, err := clustertest.StartNode(cfg.NodeConfig)
	if err != nil {
		return err
	}
	file, err := os.OpenFile(cfg.LogFile, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	log := zap.New(zapcore.NewCore(zapcore.NewJSONEncoder(zap.NewProductionEncoderConfig()), file, zap.DebugLevel))
	k := kittest.Kit(n.Transport.System(), log)
	r := keyring.NewRotator(n.Asker, n.Members, log)
	runCommands := clustertest.RunCommands(func(ctx context.Context, command string) error {
		ctx, cancel := context.WithTimeout(ctx, clustertest.Hang) // a stopped node stays in the view until its failure is noticed
		defer cancel()
		var out keyring.Outcome
		var err error
		if command == "replace" {
			out, err = r.Replace(ctx, time.Now().UnixMilli(), nil)
		} else {
			out, err = r.Rotate(ctx, command != "rotate", command == "force")
		}
		if err != nil {
			clustertest.Say(output{Kind: fault.KindOf(err).String(), Words: err.Error()})
			return nil
		}
		clustertest.Say(output{Rotated: &out})
		return nil
	})
	clustertest.Say(output{Gossip: n.Members.Addr()})
	services := []func(context.Context) error{keyring.NewService(k, n.Members, log).Run, runCommands,
		n.WatchView(func(names []model.NodeName) { clustertest.Say(output{Sees: names}) })}
	if slices.Contains(cfg.Self.Roles, model.OriginRole) {
		services = append(services, r.Run)
	}
	return n.Run(ctx, services...)
}

// testCluster has three nodes, each with its own keyring file. "o" is the origin.
type testCluster struct {
	t     *testing.T
	dir   string
	cert  func(model.NodeName, ...model.Role) config
	nodes map[model.NodeName]*clustertest.Process
	seeds []string // all gossip addresses so far
}

var names = []model.NodeName{"e", "o", "w"}

func startCluster(t *testing.T) *testCluster {
	t.Helper()
	t.Parallel()
	w := &testCluster{t: t, dir: t.TempDir(), nodes: map[model.NodeName]*clustertest.Process{}}
	cert := clustertest.Certificates(t)
	w.cert = func(name model.NodeName, roles ...model.Role) config {
		return config{clustertest.NodeConfig{Self: model.Node{Name: name, Roles: roles}, Files: cert(name, roles...), KeyringFile: w.ring(name)}, w.dir + "/" + string(name) + ".log"}
	}
	for _, n := range names {
		if err := os.WriteFile(w.ring(n), clustertest.Keyring(), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	for _, n := range []model.NodeName{"o", "e", "w"} {
		w.start(n)
	}
	w.whole()
	return w
}

func (w *testCluster) ring(n model.NodeName) string { return filepath.Join(w.dir, string(n)+".keys") }

func (w *testCluster) start(n model.NodeName) {
	w.t.Helper()
	roles := map[model.NodeName]model.Role{"o": model.OriginRole, "e": model.EdgeRole, "w": model.WatcherRole}
	cfg := w.cert(n, roles[n])
	cfg.Seeds = w.seeds
	w.nodes[n] = clustertest.Start(w.t, "node", cfg)
	w.seeds = append(w.seeds, clustertest.Expect(w.nodes[n], "start", func(s output) bool { return s.Gossip != "" }).Gossip)
}

// whole waits until every node has all nodes in its view.
func (w *testCluster) whole() {
	w.t.Helper()
	for _, n := range names {
		w.sees(n, names...)
	}
}

func (w *testCluster) sees(n model.NodeName, want ...model.NodeName) {
	w.t.Helper()
	clustertest.Expect(w.nodes[n], "a view of "+string(n), func(s output) bool { return slices.Equal(s.Sees, want) })
}

// order sends the origin a command and returns the answer. Unless moving is set, no view may change
// meanwhile.
func (w *testCluster) order(command string, moving bool) output {
	w.t.Helper()
	w.nodes["o"].Send("%s", command)
	return clustertest.Expect(w.nodes["o"], command, func(s output) bool {
		if s.Sees != nil && !moving {
			w.t.Errorf("%s: the origin's view changed to %v", command, s.Sees)
		}
		return s.Rotated != nil || s.Kind != ""
	})
}

// keys reads the keyring files, without comments.
func (w *testCluster) keys() (out [][]string) {
	w.t.Helper()
	for _, n := range names {
		b, err := os.ReadFile(w.ring(n))
		if err != nil {
			w.t.Fatal(err)
		}
		if info, err := os.Stat(w.ring(n)); err != nil || info.Mode().Perm() != 0o600 {
			w.t.Errorf("%s: mode %v, %v", n, info.Mode(), err)
		}
		var keys []string
		for line := range strings.Lines(string(b)) {
			if line[0] != '#' {
				keys = append(keys, strings.TrimSpace(line))
			}
		}
		out = append(out, keys)
	}
	return out
}

// all fails unless every node has count keys, with the same first one, which it returns.
func (w *testCluster) all(count int) string {
	w.t.Helper()
	all := w.keys()
	for i, keys := range all {
		if len(keys) != count || keys[0] != all[0][0] {
			w.t.Fatalf("node %s has %d keys, want %d; same first key: %v", names[i], len(keys), count, keys[0] == all[0][0])
		}
	}
	return all[0][0]
}

func TestRotationChangesNoView(t *testing.T) {
	w := startCluster(t)
	first := w.all(1)
	got := w.order("rotate", false)
	if got.Rotated == nil || got.Rotated.Finished || len(got.Rotated.Nodes) != 3 {
		t.Fatalf("rotate: %+v", got)
	}
	second := w.all(2)
	if second == first {
		t.Fatal("the old key still encrypts")
	}
	if got := w.order("rotate", false); got.Kind != "conflict" {
		t.Errorf("second rotation before the first one is finished: %+v", got)
	}
	if got := w.order("finish", false); got.Rotated == nil || !got.Rotated.Finished {
		t.Fatalf("finish: %+v", got)
	}
	if w.all(1) != second {
		t.Fatal("wrong key after finishing")
	}
	// A restarted node uses the keys in its file.
	w.nodes["e"].Kill()
	w.sees("o", "o", "w")
	w.start("e")
	w.sees("e", names...)
	w.sees("o", names...)
	w.sees("w", names...)
	w.noKeyInLogs(first, second)
}

// noKeyInLogs fails if a node logged one of the keys.
func (w *testCluster) noKeyInLogs(keys ...string) {
	w.t.Helper()
	for _, n := range names {
		log, err := os.ReadFile(w.dir + "/" + string(n) + ".log")
		if err != nil {
			w.t.Fatal(err)
		}
		if n == "e" && !bytes.Contains(log, []byte("gossip key added")) {
			w.t.Error("node e did not log the rotation")
		}
		for _, k := range keys {
			if bytes.Contains(log, []byte(k)) {
				w.t.Errorf("node %s logged a key", n)
			}
		}
	}
}

// A node that left during a rotation knows both keys.
func TestReplaceRemovesAllKeysOfAnUnfinishedRotation(t *testing.T) {
	w := startCluster(t)
	first := w.all(1)
	if got := w.order("rotate", false); got.Rotated == nil {
		t.Fatalf("rotate: %+v", got)
	}
	second := w.all(2)
	if got := w.order("replace", false); got.Rotated == nil || !got.Rotated.Finished {
		t.Fatalf("replace: %+v", got)
	}
	if now := w.all(1); now == first || now == second {
		t.Error("an old key is still in use")
	}
}

func TestReturningNodeGetsTheNewKey(t *testing.T) {
	w := startCluster(t)
	w.nodes["e"].Kill()
	w.sees("o", "o", "w")
	got := w.order("rotate", true)
	if got.Rotated == nil || !slices.Equal(got.Rotated.Away, []model.NodeName{"e"}) {
		t.Fatalf("rotate: %+v", got)
	}
	if got := w.order("finish", true); got.Kind != "conflict" || !strings.Contains(got.Words, "[e] are offline") {
		t.Errorf("finishing would lock out e: %+v", got)
	}
	w.start("e") // with only the old key
	// If e is declared dead before the key arrives, it cannot read that and refute it. Its next chance
	// comes when the others have forgotten it, after 30 s.
	clustertest.ExpectWithin(w.nodes["e"], 5*clustertest.Hang, "a view of e", func(s output) bool { return slices.Equal(s.Sees, names) })
	w.sees("w", names...)
	clustertest.Expect(w.nodes["o"], "e", func(s output) bool { return slices.Equal(s.Sees, names) })
	if got := w.order("finish", true); got.Rotated == nil || !got.Rotated.Finished {
		t.Fatalf("finish: %+v", got)
	}
	w.all(1)
}

// The origin dies when only some nodes have the new key. After its restart it continues the rotation.
func TestRotationContinuesAfterACrash(t *testing.T) {
	w := startCluster(t)
	before := w.all(1)
	stopped := w.nodes["w"]
	stopped.Signal(syscall.SIGSTOP)
	w.nodes["o"].Send("rotate") // e adds the key; w does not answer, and may leave the view
	until := time.Now().Add(clustertest.Hang)
	for len(w.keys()[0]) < 2 {
		if time.Now().After(until) {
			t.Fatal("e did not add the key")
		}
		<-time.After(5 * time.Millisecond)
	}
	w.nodes["o"].Kill()
	stopped.Signal(syscall.SIGCONT)
	half := w.keys()
	i := slices.IndexFunc(half[0], func(k string) bool { return k != before })
	if i < 0 {
		t.Fatalf("e has no new key: %d keys", len(half[0]))
	}
	w.start("o")
	clustertest.Expect(w.nodes["o"], "all", func(s output) bool { return slices.Equal(s.Sees, names) })
	got := w.order("rotate", true)
	// A returning node may already have got the new key. Then nothing is left to do.
	if got.Rotated == nil && !strings.Contains(got.Words, "finish it first") {
		t.Fatalf("rotate again: %+v", got)
	}
	if now := w.all(2); now != half[0][i] {
		t.Error("a third key was made")
	}
}
