package e2e

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// operate runs a cluster command and returns all that it prints.
func (d *site) operate(t *testing.T, command string) string {
	t.Helper()
	out, errs, err := d.CLI().Run(t.Context(), strings.Fields("cluster "+command)...)
	if err != nil {
		t.Fatalf("%s: %v\n%s", command, err, errs)
	}
	t.Logf("%s\n%s%s", command, errs, out)
	return out + errs
}

// crashDrained kills a drained edge, and waits until its successor is known to drain.
func (d *site) crashDrained(t *testing.T) {
	t.Helper()
	old := d.nodes(t.Context(), t)["edge-1"].Incarnation
	d.Signal(t, "edge-1", syscall.SIGKILL)
	wait.Eventually(t, "edge-1 is back, and draining", func(ctx context.Context) error {
		if n := d.nodes(ctx, t)["edge-1"]; n.Incarnation == old || !n.Draining || n.Status == nil || !n.Status.Draining {
			return fmt.Errorf("%+v", n)
		}
		return nil
	})
}

func TestClusterKeepsDrainsAndWeights(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	token := demo.Login(t, demo.Edges[0], demo.alice)
	s := demo.Watch(t, demo.Edges[0], demo.alice)

	demo.operate(t, "drain edge-1")
	if err := demo.Served(t.Context(), s.HLS); err != nil {
		t.Fatal(err)
	}
	if out := demo.operate(t, "drain edge-1 --wait 1m"); !strings.Contains(out, "its viewers have left") {
		t.Errorf("drain --wait: %s", out)
	}
	demo.restart(t, "edge-1") // and is ready

	demo.operate(t, "drain edge-1")
	demo.crashDrained(t)
	demo.operate(t, "weight edge-1 0")
	demo.operate(t, "undrain edge-1")
	demo.restart(t, "edge-1")
	wait.Eventually(t, "the edge with the weight 0 refuses a new viewer", func(context.Context) error {
		if _, err := demo.Open(t, demo.Edges[0], token, demo.Video); fault.KindOf(err) != fault.Unavailable || !strings.Contains(err.Error(), "weight 0") {
			return fmt.Errorf("answer: %w", err)
		}
		return nil
	})
	if to := <-demo.moves(t, s); to != demo.Edges[1] {
		t.Errorf("the page was moved to %q", to)
	}
	demo.operate(t, "members")
	demo.operate(t, "drain edge-2")
	wait.Eventually(t, "it admits viewers whom no other edge can take", func(context.Context) error {
		_, err := demo.Open(t, demo.Edges[0], token, demo.Video)
		return err
	})
}

func TestEdgeBehindABalancerServesUntilItsViewersHaveLeft(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	demo.Configure(t, "edge-1", func(s harness.Settings) { s.Section("node")["drain_on_stop"] = "2m" })
	demo.Configure(t, "edge-2", func(s harness.Settings) { s.Section("edge")["public_url"] = demo.Edges[0] })
	demo.restart(t, "edge-2")
	demo.restart(t, "edge-1")
	token := demo.Login(t, demo.Edges[0], demo.alice)
	s := demo.Watch(t, demo.Edges[0], demo.alice)

	old := demo.PID(t, "edge-1")
	demo.Signal(t, "edge-1", syscall.SIGTERM)
	wait.Eventually(t, "the edge is not ready", func(ctx context.Context) error {
		return demo.Refused(ctx, demo.Edges[0]+"/readyz", http.StatusServiceUnavailable, "")
	})
	if _, err := demo.Open(t, demo.Edges[0], token, demo.Video); err != nil {
		t.Errorf("a viewer whom the balancer still sends: %v", err)
	}
	pushed := demo.Events(t, s)
	for range pushed { // until the page is asked to reconnect
	}
	if a := send(t, demo.HTTP(), http.MethodGet, s.HLS); a.Status != http.StatusOK || demo.PID(t, "edge-1") != old {
		t.Errorf("a player after that: status %d", a.Status)
	}
	if out := demo.operate(t, "members --json"); !strings.Contains(strings.Join(strings.Fields(out), ""), `"players":1,`) {
		t.Errorf("members: %s", out)
	}
	wait.Until(t, "the edge has stopped", func() bool { return syscall.Kill(old, 0) != nil })
}
