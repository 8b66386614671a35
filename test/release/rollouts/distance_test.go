package rollouts

import (
	"errors"
	"fmt"
	"net/netip"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// fromOrigin is the round trip to each region.
var fromOrigin = []time.Duration{0, 150 * time.Millisecond, 300 * time.Millisecond}

// Each distant region has an edge with HTTP/3 and one without, and no other node.
func TestGoodReleasePassesAtADistance(t *testing.T) {
	tier.Slow(t)
	first, good := build(t, firstVersion, ""), build(t, goodVersion, "")
	if netlab.Isolated() != nil {
		runIsolated(t)
		return
	}
	s := startDistantSite(t, first)
	s.install(t, good)
	stdout, stderr, err := s.atOrigin().Run(t.Context(), "cluster", "rollout", "start", "--soak", "5s")
	if t.Log("\n" + stderr + stdout); err != nil || strings.Contains(stderr+stdout, "not checked") {
		t.Fatalf("the rollout was not checked in full: %v", err)
	}
	awaitVersion(t, goodVersion, s.Nodes...)
}

// runIsolated runs this test again, where it may make networks.
func runIsolated(t *testing.T) {
	t.Helper()
	isolate := filepath.Join(root(t), "test/harness/netlab/isolate.sh")
	cmd := exec.CommandContext(t.Context(), isolate, os.Args[0], "-test.v", "-test.timeout", rolloutBound.String(),
		"-test.run", "^"+t.Name()+"$")
	cmd.Env, cmd.Stdout, cmd.Stderr = append(os.Environ(), builtVariable+"="+built), t.Output(), t.Output()
	must(t, cmd.Run())
}

func startDistantSite(t *testing.T, first release) *site {
	t.Helper()
	_, err := netlab.StartRegions(len(fromOrigin), 1, func(a, b int) netlab.Profile { return netlab.Profile{RoundTrip: fromOrigin[max(a, b)]} })
	must(t, err)
	d := harness.Deploy(t)
	d.Logs = filepath.Join(root(t), "test/artifacts/rollouts", t.Name())
	must(t, os.RemoveAll(d.Logs))
	add := func(name string, region int, roles ...model.Role) *harness.Node {
		addr := netip.AddrFrom4([4]byte{10, 77, 0, byte(len(d.Nodes) + 2)})
		host, err := netlab.NewIn(region, name, netip.PrefixFrom(addr, 24), addr)
		must(t, err)
		n, err := d.Add(name, host, roles...)
		must(t, err)
		n.Config.Node.Region, n.Config.Cluster.Profile = fmt.Sprint("region-", region), "edge"
		n.Config.Node.StagedUpgrades, n.Program.Path = true, d.Path(name+".program")
		must(t, os.Link(first.path, n.Program.Path))
		return n
	}
	origin := add("origin-1", 0, model.OriginRole)
	for region := 1; region < len(fromOrigin); region++ {
		for _, protocol := range []string{"h2", "h3"} {
			edge := add(fmt.Sprintf("e%d-%s", fromOrigin[region].Milliseconds(), protocol), region, model.EdgeRole)
			edge.Config.Edge.HTTP3 = protocol == "h3"
			began := time.Now()
			_, err := origin.Program.Host.Dial(t.Context(), "tcp", edge.Config.Edge.Addr)
			if took := time.Since(began); !errors.Is(err, syscall.ECONNREFUSED) || took < fromOrigin[region] {
				t.Fatalf("%s answers after %v: %v", edge.Name, took, err)
			}
		}
	}
	must(t, d.Start(t.Context()))

	s, gate := &site{Fleet: &fleet.Fleet{Deployment: d}}, d.Path("gate.json")
	must(t, os.WriteFile(gate, []byte(publicGate), 0o644))
	var up struct{ Video string }
	must(t, s.atOrigin().JSON(t.Context(), &up, "video", "upload", shortFilm(t), "--gate", gate, "--wait", "--json"))
	_, _, err = s.atOrigin().Run(t.Context(), "video", "publish", up.Video)
	must(t, err)
	return s
}

// atOrigin is the command line on the origin's machine.
func (s *site) atOrigin() harness.Program {
	cli := s.CLI()
	cli.Host = s.Nodes[0].Program.Host
	return cli
}
