package join

import (
	"context"
	"fmt"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestWorkerJoinsWithoutSecretsOrPorts(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	origin, c := found(t, "STREAMGATE_ORIGIN_WORKERS=0") // only the worker transcodes
	worker := origin.add("--roles", "worker")

	origin.publish(`{"public":true}`)
	if text, err := worker.Admin(t.Context(), "/metrics"); err != nil || !strings.Contains(string(text), `streamgate_worker_chunks_total{outcome="done"}`) {
		t.Errorf("the worker finished no chunk (%v)", err)
	}
	if says, _, _ := worker.run("doctor", "--config", worker.config()); !strings.Contains(says, origin.ports.Addr(peerPort)+" answers") {
		t.Errorf("doctor:\n%s", says)
	}

	// Whoever steals the machine finds none of the cluster's secrets.
	for _, name := range []string{"ca.key", "gossip.key", "cluster.secret", "master.key", "admin.token"} {
		secret := strings.Split(strings.TrimPrefix(string(origin.read(name)), "-----BEGIN PRIVATE KEY-----\n"), "\n")[0]
		if err := filepath.WalkDir(worker.dir, func(path string, f fs.DirEntry, err error) error {
			if err != nil || !f.Type().IsRegular() {
				return err
			}
			text, err := os.ReadFile(path)
			if strings.Contains(string(text), secret) {
				t.Errorf("%s has the origin's %s", path, name)
			}
			return err
		}); err != nil {
			t.Fatal(err)
		}
	}
	for _, port := range []int{originPort, edgePort, gossipPort, actorPort, peerPort} {
		if addr := worker.ports.Addr(port); wait.Listening(addr)(t.Context()) == nil {
			t.Errorf("the worker listens on %s, besides its admin port", addr)
		}
	}

	if out := origin.must("cluster", "members"); !strings.Contains(out, "worker-1") {
		t.Errorf("members:\n%s", out)
	}
	secrets := func() string { return string(origin.read("gossip.key")) + string(origin.read("cluster.secret")) }
	before := secrets()
	if out := origin.must("cluster", "remove", "worker-1"); secrets() != before || !strings.Contains(out, "none was changed") {
		t.Errorf("secrets replaced: %v\n%s", secrets() != before, out)
	}
	wait.Eventually(t, "the removed worker says why it gets no chunks", func(ctx context.Context) error {
		a, err := c.Get(ctx, worker.AdminURL+"/readyz")
		if err == nil && (a.Status != http.StatusServiceUnavailable || !strings.Contains(string(a.Body), "join again")) {
			err = fmt.Errorf("%d %s", a.Status, a.Body)
		}
		return err
	})
}
