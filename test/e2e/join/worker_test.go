package join

import (
	"context"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
)

// admin reads a page of a node's admin port.
func (m *machine) admin(ctx context.Context, path string) (status int, text string, err error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, "http://127.0.0.1:"+strconv.Itoa(m.base+13)+path, nil)
	if err != nil {
		return 0, "", err
	}
	resp, err := http.DefaultClient.Do(req)
	if err != nil {
		return 0, "", err
	}
	defer resp.Body.Close()
	body, err := io.ReadAll(resp.Body)
	return resp.StatusCode, string(body), err
}

func (m *machine) isReady(ctx context.Context) error {
	status, text, err := m.admin(ctx, "/readyz")
	if err == nil && status != http.StatusOK {
		err = fmt.Errorf("%d %s", status, text)
	}
	return err
}

func TestWorkerJoinsWithoutSecretsOrPorts(t *testing.T) {
	if testing.Short() {
		t.Skip("starts a cluster")
	}
	t.Parallel()
	origin, _ := found(t, "STREAMGATE_ORIGIN_WORKERS=0") // only the worker transcodes
	worker := newMachine(t, 1)
	code := origin.invite("--roles", "worker")
	worker.start(append(code, "--data", worker.dir, "--ports", strconv.Itoa(worker.base), "--serve")...)
	harness.Eventually(t, "the worker is ready", worker.isReady)

	origin.publish(`{"public":true}`)
	if _, text, err := worker.admin(t.Context(), "/metrics"); err != nil || !strings.Contains(text, `streamgate_worker_chunks_total{outcome="done"}`) {
		t.Errorf("the worker finished no chunk (%v)", err)
	}
	if says, _, _ := worker.run("doctor", "--config", filepath.Join(worker.dir, "streamgate.yaml")); !strings.Contains(says, "127.0.0.1:"+strconv.Itoa(origin.base+12)+" answers") {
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
	if !free(worker.base, worker.base+1, worker.base+10, worker.base+11, worker.base+12) {
		t.Error("the worker listens on more than its admin port")
	}

	if out := origin.must("cluster", "members"); !strings.Contains(out, "worker-1") {
		t.Errorf("members:\n%s", out)
	}
	origin.must("cluster", "remove", "worker-1")
	harness.Eventually(t, "the removed worker says why it gets no chunks", func(ctx context.Context) error {
		status, text, err := worker.admin(ctx, "/readyz")
		if err == nil && (status != http.StatusServiceUnavailable || !strings.Contains(text, "join again")) {
			err = fmt.Errorf("%d %s", status, text)
		}
		return err
	})
}
