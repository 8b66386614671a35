package monitoring

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// A viewer's token is sold while a response is under way. One trace has every step from the block
// to the cut response and the refusal of the next request.
func TestOneTraceLeadsFromTheBlockToTheRefusedByte(t *testing.T) {
	tier.Slow(t)
	received := &traces{byID: map[string][]span{}}
	server := httptest.NewServer(received)
	t.Cleanup(server.Close)
	t.Setenv("STREAMGATE_TRACE_ENDPOINT", server.URL) // the nodes inherit it
	demo := harness.Patient{Cluster: harness.Demo(t)}

	alice, bob := demo.Wallet(t, "alice"), demo.Wallet(t, "bob")
	s := demo.Watch(t, demo.Edges[0], alice)
	segment := s.URL("540p/0.m4s")
	if err := demo.Served(t.Context(), s.HLS); err != nil { // the slow reader does not wait for a session that opened suspended
		t.Fatal(err)
	}
	begun, ended := make(chan struct{}, 1), make(chan error, 1)
	go func() { // ends with the response
		_, err := harness.Trickle{TLS: demo.TLS(), Window: 1 << 10, Every: 50 * time.Millisecond}.Get(t.Context(), segment, func(int) {
			select {
			case begun <- struct{}{}:
			default:
			}
		})
		ended <- err
	}()
	select {
	case <-begun:
	case err := <-ended:
		t.Fatalf("the segment was not served: %v", err)
	}
	demo.Transfer(t, alice, bob)
	if err := <-ended; !errors.Is(err, harness.ErrReset) {
		t.Fatalf("the response ended with %v, not with a reset", err)
	}
	if err := demo.Refused(t.Context(), segment, http.StatusForbidden, "right-lost"); err != nil {
		t.Fatal(err)
	}

	// The watcher usually decides before the edge asks, so there need not be a step "decide".
	steps := []string{"chain block seen", "chain gate decided", "ledger.carryOut", "cut", "response cut", "response refused"}
	var id string
	var trace []span
	wait.Eventually(t, "the trace is complete", func(context.Context) error {
		var missing []string
		if id, trace, missing = received.with(steps...); len(missing) > 0 {
			return fmt.Errorf("no trace has all steps. This one lacks %q:\n%s", missing, table(id, trace))
		}
		// Each node exports at its own times, so a step may arrive before its parent from another node.
		if s, found := orphan(trace); found {
			return fmt.Errorf("step %s of %s lacks its parent %q:\n%s", s.name, s.node, s.parent, table(id, trace))
		}
		return nil
	})
	t.Log(table(id, trace))

	for _, s := range trace {
		if s.end.Before(s.begin) {
			t.Errorf("step %s of %s took %v", s.name, s.node, s.end.Sub(s.begin))
		}
	}
	if trace[0].name != "chain block seen" || trace[0].parent != "" {
		t.Errorf("the trace begins with %+v", trace[0])
	}
	saveMetrics(t, demo.Cluster)
}

// saveMetrics writes what each node answers to Prometheus into the folder METRICS.
func saveMetrics(t *testing.T, c *harness.Cluster) {
	dir := os.Getenv("METRICS")
	if dir == "" {
		return
	}
	for node, url := range c.Admin {
		text, err := c.Viewer().Fetch(t.Context(), url+"/metrics")
		if err != nil {
			t.Fatalf("%s: %v", node, err)
		}
		if err := os.WriteFile(filepath.Join(dir, node+".txt"), text, 0o644); err != nil {
			t.Fatal(err)
		}
	}
}
