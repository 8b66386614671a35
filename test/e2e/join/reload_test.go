package join

import (
	"context"
	"fmt"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// hangUp replaces texts in the configuration, sends SIGHUP, and waits until the log has a text.
func (m *machine) hangUp(logged string, oldNew ...string) {
	m.t.Helper()
	text, err := os.ReadFile(m.config())
	if err == nil {
		err = os.WriteFile(m.config(), []byte(strings.NewReplacer(oldNew...).Replace(string(text))), 0o600)
	}
	if err == nil {
		err = m.Signal(syscall.SIGHUP)
	}
	if err == nil {
		err = m.Await(m.t.Context(), func(context.Context) error {
			if log, err := os.ReadFile(m.Log); err != nil || !strings.Contains(string(log), logged) {
				return fmt.Errorf("the log lacks %s (%v)", logged, err)
			}
			return nil
		})
	}
	if err != nil {
		m.t.Fatal(err)
	}
}

func TestOperatorChangesSettingsAndIsToldOfMistakes(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	origin, _ := found(t)
	edge := origin.add("--roles", "edge")

	origin.hangUp(`"configuration reloaded","node":"origin-1","applied":[]`)
	edge.hangUp("Did you mean edge.weight?", "\nedge:\n", "\nedge:\n    wieght: 40\n")
	edge.hangUp(`"settings":["edge.memory_bytes"]`, "wieght: 40", "weight: 40\n    max_egress_bytes: 1Gbit/s\n    memory_bytes: 48 MiB",
		"\nnode:\n", "\nlog: {level: debug}\nnode:\n    drain_on_stop: 1ms\n")
	if says, err := edge.Admin(t.Context(), "/readyz"); err != nil || !strings.Contains(string(says), "not in effect: edge.memory_bytes.") {
		t.Errorf("/readyz: %s, %v", says, err)
	}
	if err := origin.Await(t.Context(), func(context.Context) error {
		if members := origin.must("cluster", "members", "--json"); !strings.Contains(strings.ReplaceAll(members, " ", ""), `"weight":40`) {
			return fmt.Errorf("no edge has the new weight: %s", members)
		}
		return nil
	}); err != nil {
		t.Error(err)
	}

	if _, says, err := edge.run("serve", "--config", edge.config()); err == nil || !strings.Contains(says, "edge-1 is already running") {
		t.Errorf("second start: %s, %v", says, err)
	}
	if err := conf.Edit(edge.config(), conf.Setting{Path: "cluster.zone", Value: "vidoe.example"}); err != nil {
		t.Fatal(err)
	}
	says, _, _ := edge.run("doctor", "--config", edge.config())
	for _, want := range []string{origin.ports.Addr(peerPort) + " answers", origin.ports.Addr(gossipPort) + " accepts connections", "cluster.zone is vidoe.example, but"} {
		if !strings.Contains(says, want) {
			t.Errorf("doctor lacks %q:\n%s", want, says)
		}
	}
	edge.stop()
	if log, err := os.ReadFile(edge.Log); err != nil || !strings.Contains(string(log), `"limit":"1ms"`) {
		t.Errorf("the edge did not drain as reloaded (%v):\n%s", err, edge.Tail())
	}
}
