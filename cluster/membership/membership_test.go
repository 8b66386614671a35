package membership_test

import (
	"context"
	"encoding/base64"
	"encoding/json"
	"net"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/clustertest"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/ports"
)

func TestMain(m *testing.M) {
	clustertest.Main(m, map[string]clustertest.Program{"member": member})
}

// viewOutput is a view as the program "member" prints it.
type viewOutput struct {
	Addr  string
	Epoch uint64
	Names []model.NodeName
	Nodes []model.Node
}

func printView(m *membership.Members) {
	v := m.View()
	s := viewOutput{Addr: m.Addr(), Epoch: v.Epoch, Nodes: v.Nodes}
	for _, n := range v.Nodes {
		s.Names = append(s.Names, n.Name)
	}
	clustertest.Say(s)
}

// member is a program that only takes part in the member list.
func member(ctx context.Context, raw []byte) error {
	var cfg membership.Config
	if err := json.Unmarshal(raw, &cfg); err != nil {
		return err
	}
	m, err := membership.New(cfg, zap.NewNop(), membership.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		return err
	}
	go func() {
		for {
			changed := m.Changed()
			printView(m)
			<-changed
		}
	}()
	return m.Run(ctx)
}

func testConfig(name model.NodeName, seeds ...string) membership.Config {
	return membership.Config{
		Self: model.Node{Name: name, Region: "eu", Roles: []model.Role{model.EdgeRole}, ActorAddr: "127.0.0.1:1",
			PeerURL: "https://127.0.0.1:2", PublicURL: "https://localhost:3", Chains: []model.ChainID{1, 31337}},
		Profile: membership.Local, Bind: "127.0.0.1:0", Seeds: seeds, Bootstrap: len(seeds) == 0,
		Keyring: clustertest.Keyring(), Label: "test",
	}
}

func seesNodes(names ...model.NodeName) func(viewOutput) bool {
	return func(s viewOutput) bool { return slices.Equal(s.Names, names) }
}

func TestNodesJoinAndLeave(t *testing.T) {
	t.Parallel()
	a := clustertest.Start(t, "member", testConfig("a"))
	seed := clustertest.Expect(a, "bootstrap", seesNodes("a")).Addr
	b := clustertest.Start(t, "member", testConfig("b", seed))
	c := clustertest.Start(t, "member", testConfig("c", seed))
	for _, p := range []*clustertest.Process{a, b, c} {
		clustertest.Expect(p, "all three", seesNodes("a", "b", "c"))
	}
	c.Stop()
	clustertest.Expect(a, "c leaving", seesNodes("a", "b"))
	clustertest.Expect(b, "c leaving", seesNodes("a", "b"))
}

// A node without a bind host is reachable over IPv4 and IPv6.
func TestNodeWithoutAHostListensOverBothFamilies(t *testing.T) {
	t.Parallel()
	for _, host := range []string{"127.0.0.1", "::1"} {
		probe, err := net.Listen("tcp", net.JoinHostPort(host, "0"))
		if err != nil {
			t.Skip("this machine lacks a family:", err)
		}
		probe.Close()
		_, port, err := net.SplitHostPort(ports.Addr(t))
		if err != nil {
			t.Fatal(err)
		}
		cfg := testConfig("a")
		cfg.Bind, cfg.Advertise = ":"+port, net.JoinHostPort(host, port)
		a := clustertest.Start(t, "member", cfg)
		clustertest.Expect(a, "bootstrap", seesNodes("a"))
		other := testConfig("b", cfg.Advertise)
		other.Bind = net.JoinHostPort(host, "0")
		b := clustertest.Start(t, "member", other)
		clustertest.Expect(a, "b at "+host, seesNodes("a", "b"))
		clustertest.Expect(b, "a at "+host, seesNodes("a", "b"))
	}
}

func TestViewContainsTheMetadataOfNodes(t *testing.T) {
	t.Parallel()
	a := clustertest.Start(t, "member", testConfig("a"))
	seed := clustertest.Expect(a, "bootstrap", seesNodes("a")).Addr
	cfg := testConfig("b", seed)
	cfg.Self.Incarnation = 42
	clustertest.Start(t, "member", cfg)
	got := clustertest.Expect(a, "b", seesNodes("a", "b")).Nodes[1]
	want, err := json.Marshal(cfg.Self)
	if err != nil {
		t.Fatal(err)
	}
	have, err := json.Marshal(got)
	if err != nil {
		t.Fatal(err)
	}
	if string(have) != string(want) {
		t.Errorf("b is seen as\n%s\nwant\n%s", have, want)
	}
}

func TestKilledNodeReturnsUnderItsName(t *testing.T) {
	t.Parallel()
	a := clustertest.Start(t, "member", testConfig("a"))
	seed := clustertest.Expect(a, "bootstrap", seesNodes("a")).Addr
	cfg := testConfig("b", seed)
	b := clustertest.Start(t, "member", cfg)
	first := clustertest.Expect(a, "b", seesNodes("a", "b"))
	b.Kill()
	clustertest.Expect(a, "b's death", seesNodes("a"))
	clustertest.Start(t, "member", cfg)
	second := clustertest.Expect(a, "b again", seesNodes("a", "b"))
	if first.Nodes[1].Incarnation >= second.Nodes[1].Incarnation {
		t.Errorf("incarnation %d after %d: a restart is not recognised", second.Nodes[1].Incarnation, first.Nodes[1].Incarnation)
	}
}

func TestNodesRejoinAfterAPartition(t *testing.T) {
	t.Parallel()
	a := clustertest.Start(t, "member", testConfig("a"))
	seed := clustertest.Expect(a, "bootstrap", seesNodes("a")).Addr
	b := clustertest.Start(t, "member", testConfig("b", seed))
	clustertest.Expect(a, "b", seesNodes("a", "b"))
	clustertest.Expect(b, "a", seesNodes("a", "b"))
	b.Signal(syscall.SIGSTOP)
	clustertest.Expect(a, "b's silence", seesNodes("a"))
	b.Signal(syscall.SIGCONT)
	clustertest.Expect(a, "b again", seesNodes("a", "b"))
}

func TestViewIsEmptyBeforeTheFirstContact(t *testing.T) {
	t.Parallel()
	seed := ports.Addr(t)
	b := clustertest.Start(t, "member", testConfig("b", seed))
	if got := clustertest.Expect(b, "its first view", func(viewOutput) bool { return true }); got.Epoch != 0 || len(got.Names) != 0 {
		t.Fatalf("before its first contact b has the view %+v", got)
	}
	a := testConfig("a")
	a.Bind = seed
	clustertest.Start(t, "member", a)
	if got := clustertest.Expect(b, "a", func(s viewOutput) bool { return s.Epoch > 0 }); !seesNodes("a", "b")(got) {
		t.Errorf("b's first view is %v", got.Names)
	}
}

func TestNodesWithAnotherKeyOrLabelAreIgnored(t *testing.T) {
	t.Parallel()
	a := clustertest.Start(t, "member", testConfig("a"))
	seed := clustertest.Expect(a, "bootstrap", seesNodes("a")).Addr
	key, label := testConfig("key", seed), testConfig("label", seed)
	key.Keyring = []byte(base64.StdEncoding.EncodeToString(make([]byte, 32)))
	label.Label = "another"
	clustertest.Start(t, "member", key)
	clustertest.Start(t, "member", label)
	// A member of this cluster that joins later is seen, and no other node.
	clustertest.Start(t, "member", testConfig("zoe", seed))
	if got := clustertest.Expect(a, "zoe", func(s viewOutput) bool { return slices.Contains(s.Names, "zoe") }); !seesNodes("a", "zoe")(got) {
		t.Errorf("a sees %v", got.Names)
	}
}

func TestInvalidConfigIsRejectedWithItsField(t *testing.T) {
	t.Parallel()
	tests := []struct {
		name   string
		field  string
		change func(*membership.Config)
	}{
		{"no name", "name", func(c *membership.Config) { c.Self.Name = "" }},
		{"no key", "keyring", func(c *membership.Config) { c.Keyring = []byte("# none\n") }},
		{"short key", "keyring", func(c *membership.Config) { c.Keyring = []byte("AAAA") }},
		{"no label", "label", func(c *membership.Config) { c.Label = "" }},
		{"nobody to join", "seeds", func(c *membership.Config) { c.Bootstrap = false }},
		{"unknown profile", "profile", func(c *membership.Config) { c.Profile = "fast" }},
		{"address without port", "bind", func(c *membership.Config) { c.Bind = "127.0.0.1" }},
		{"advertised port above 65535", "advertise", func(c *membership.Config) { c.Advertise = "127.0.0.1:70000" }},
		{"too much to gossip", "", func(c *membership.Config) { c.Self.PublicURL = strings.Repeat("x", 600) }},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			cfg := testConfig("a")
			tt.change(&cfg)
			m, err := membership.New(cfg, zap.NewNop(), membership.NewMetrics(prometheus.NewRegistry()))
			if err == nil {
				ctx, cancel := context.WithCancel(t.Context())
				cancel()
				_ = m.Run(ctx)
				t.Fatal("accepted")
			}
			if got := fault.FieldOf(err); got != tt.field {
				t.Errorf("field %q, want %q: %v", got, tt.field, err)
			}
		})
	}
}

func TestRunReturnsPromptlyWithADeadSeed(t *testing.T) {
	t.Parallel()
	m, err := membership.New(testConfig("a", "127.0.0.1:1"), zap.NewNop(), membership.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- m.Run(ctx) }()
	cancel()
	select {
	case err := <-ended:
		if err != nil {
			t.Errorf("Run returned %v", err)
		}
	case <-time.After(clustertest.Hang):
		t.Fatal("Run did not return")
	}
}

func TestAdvertisedAddressIsUsed(t *testing.T) {
	t.Parallel()
	cfg := testConfig("a")
	cfg.Bind, cfg.Advertise = "0.0.0.0:0", "127.0.0.1:0" // the port that the listener gets
	a := clustertest.Start(t, "member", cfg)
	seed := clustertest.Expect(a, "bootstrap", seesNodes("a")).Addr
	if !strings.HasPrefix(seed, "127.0.0.1:") || strings.HasSuffix(seed, ":0") {
		t.Fatalf("a advertises %s", seed)
	}
	b := clustertest.Start(t, "member", testConfig("b", seed))
	clustertest.Expect(b, "a", seesNodes("a", "b"))
	clustertest.Expect(a, "b", seesNodes("a", "b"))
}

// A later release may have roles and metadata that this one does not know.
func TestUnknownRoleOfALaterReleaseIsIgnored(t *testing.T) {
	t.Parallel()
	a := clustertest.Start(t, "member", testConfig("a"))
	seed := clustertest.Expect(a, "bootstrap", seesNodes("a")).Addr
	cfg := testConfig("b", seed)
	cfg.Self.Roles = []model.Role{"painter", model.EdgeRole}
	clustertest.Start(t, "member", cfg)
	got := clustertest.Expect(a, "b", seesNodes("a", "b")).Nodes[1]
	if !slices.Equal(got.Roles, []model.Role{model.EdgeRole}) {
		t.Errorf("b has roles %v in the view", got.Roles)
	}
}
