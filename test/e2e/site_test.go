package e2e

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"regexp"
	"sync"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// site is a running demo.
type site struct {
	harness.Patient
	alice, bob harness.Wallet
	holder     harness.Wallet // of the pass
}

func newSite(t testing.TB, c *harness.Cluster) *site {
	t.Helper()
	alice := c.Wallet(t, "alice")
	return &site{Patient: harness.Patient{Cluster: c}, alice: alice, bob: c.Wallet(t, "bob"), holder: alice}
}

// stop ends the demo, which must remove its data.
func (d *site) stop() error {
	if err := d.Stop(); err != nil {
		return fmt.Errorf("stopping the demo: %w", err)
	}
	if _, err := os.Stat(d.Data); !errors.Is(err, fs.ErrNotExist) {
		return fmt.Errorf("the demo left its data in %s", d.Data)
	}
	return nil
}

// awaitReady waits until all nodes are ready and each edge would send viewers to the other. The
// edges learn of each other by gossip, a moment after they are ready.
func (d *site) awaitReady(t testing.TB) {
	t.Helper()
	for node := range d.Admin {
		wait.Eventually(t, node+" is ready", func(ctx context.Context) error { return d.Served(ctx, d.url(node)+"/readyz") })
	}
	for edge, other := range map[string]string{"edge-1": "edge-2", "edge-2": "edge-1"} {
		usable := regexp.MustCompile(`streamgate_steering_edge_state\{edge="` + other + `",state="(up|recovering)"\} 1`)
		wait.Eventually(t, edge+" sends viewers to "+other, func(context.Context) error {
			if !usable.MatchString(d.scrape(t, edge)) {
				return errors.New("it is neither up nor recovering")
			}
			return nil
		})
	}
}

// url returns a node's public URL.
func (d *site) url(node string) string {
	return map[string]string{"origin-1": d.Origin, "edge-1": d.Edges[0], "edge-2": d.Edges[1]}[node]
}

// kill ends a node with SIGKILL and waits until its successor is ready.
func (d *site) kill(t *testing.T, node string) {
	t.Helper()
	d.replace(t, node, syscall.SIGKILL)
}

// restart ends a node with SIGTERM and waits until its successor is ready.
func (d *site) restart(t *testing.T, node string) {
	t.Helper()
	d.replace(t, node, syscall.SIGTERM)
}

func (d *site) replace(t *testing.T, node string, sig syscall.Signal) {
	t.Helper()
	old := d.PID(t, node)
	d.Signal(t, node, sig)
	d.awaitSuccessor(t, node, old)
}

// awaitSuccessor waits until the process old has ended and the node is ready again.
func (d *site) awaitSuccessor(t *testing.T, node string, old int) {
	t.Helper()
	wait.Eventually(t, node+" has restarted", func(ctx context.Context) error {
		if syscall.Kill(old, 0) == nil {
			return fmt.Errorf("process %d still runs", old)
		}
		return d.Served(ctx, d.url(node)+"/readyz")
	})
}

// freeze stops a process until resume is called or the test ends.
func (d *site) freeze(t *testing.T, name string) (resume func()) {
	t.Helper()
	d.Signal(t, name, syscall.SIGSTOP)
	resume = sync.OnceFunc(func() { d.Signal(t, name, syscall.SIGCONT) })
	t.Cleanup(resume)
	return resume
}

// send sends a request without a body and waits for the edge's decision. Headers come in pairs.
func send(t *testing.T, client *http.Client, method, url string, header ...string) harness.Answer {
	t.Helper()
	req, err := http.NewRequestWithContext(t.Context(), method, url, nil)
	if err != nil {
		t.Fatal(err)
	}
	for i := 0; i < len(header); i += 2 {
		req.Header.Set(header[i], header[i+1])
	}
	resp, err := viewer.Client{HTTP: client}.Patient().HTTP.Do(req)
	if err != nil {
		t.Fatal(err)
	}
	a, err := viewer.ReadAnswer(resp)
	if err != nil {
		t.Fatal(err)
	}
	return a
}
