package trust_test

import (
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/actors/admin/trust"
	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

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
