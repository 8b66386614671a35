package upgrade

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness"
)

// released is the commit that clusters are upgraded from.
const released = "0865a91"

// build is a build of streamgate.
type build struct{ name, path string }

// builds returns the first release and the build under test.
func builds(t *testing.T) (was, now build) {
	t.Helper()
	root, err := harness.Root()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), filepath.Join(root, "test/release/upgrade/build.sh"), released)
	cmd.Stderr = os.Stderr
	out, err := cmd.Output()
	if err != nil {
		t.Fatalf("build of %s: %v", released, err)
	}
	now = build{"new", cmp.Or(os.Getenv("STREAMGATE_BIN"), filepath.Join(root, "bin/streamgate"))}
	if _, err := os.Stat(now.path); err != nil {
		t.Fatalf("%v (run 'make build' first)", err)
	}
	return build{released, string(out[:len(out)-1])}, now
}

// site is a cluster whose nodes run either build. Its supervisor starts whatever binary is at a
// fixed path, like a service manager.
type site struct {
	*harness.Cluster
	was, now build
	watcher  watcher
	dir      string // of that path
	started  time.Time
	gated    string // for holders of the demo's pass or of a season pass
	public   string
	season   harness.Wallet // holds a season pass, which is never taken away, and watches all the time
	guest    harness.Wallet // also holds one, and opens more sessions than a wallet may have
	login    string         // of guest, from the beginning
	nobody   harness.Wallet // never holds a pass
}

// start starts a cluster of the first release with a gated and a public video.
func start(t *testing.T, was, now build) *site {
	t.Helper()
	s := &site{was: was, now: now, dir: t.TempDir(), started: time.Now().UTC().Truncate(24 * time.Hour)}
	s.place(t, was)
	chain := filepath.Join(filepath.Dir(now.path), "streamgate-devchain")
	if err := os.Symlink(chain, filepath.Join(s.dir, "streamgate-devchain")); err != nil {
		t.Fatal(err)
	}
	files := []string{filepath.Join(s.dir, "gated.mp4"), filepath.Join(s.dir, "public.mp4")}
	for i, file := range files {
		out, err := exec.CommandContext(t.Context(), "ffmpeg", "-hide_banner", "-nostdin", "-v", "error",
			"-f", "lavfi", "-i", fmt.Sprintf("testsrc2=size=320x180:rate=%d:duration=12", 24+i), "-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", file).CombinedOutput()
		if err != nil {
			t.Fatalf("ffmpeg: %v: %s", err, out)
		}
	}
	var err error
	if s.Cluster, err = harness.StartBinary(filepath.Join(s.dir, "streamgate"), files...); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Stop(); err != nil {
			t.Errorf("the cluster failed to stop: %v", err)
		}
	})
	s.startWatcher(t)
	s.gated, s.public = s.Videos[0], s.Videos[1]
	s.season, s.guest, s.nobody = newWallet(t, "season"), newWallet(t, "guest"), newWallet(t, "nobody")
	s.gate(t, s.gated, fmt.Sprintf(`{"any":[{"erc721":{"chain":%[1]d,"contract":"%[2]s"}},{"erc721":{"chain":%[1]d,"contract":"%[3]s"}}],
		"confirmations":{"%[1]d":0},"max_staleness":"30s"}`, s.ChainID, s.Contract, s.seasonPasses(t)))
	s.gate(t, s.public, `{"public":true}`)
	s.login = s.Login(t, s.Edges[0], s.guest)
	s.settle(t)
	return s
}

// settle waits until each edge knows an origin, the gates and a watcher.
func (s *site) settle(t *testing.T) {
	t.Helper()
	for _, edge := range s.Edges {
		harness.Eventually(t, edge+" accepts viewers", func(context.Context) error {
			_, err := s.Open(t, edge, s.login, s.gated)
			if err == nil {
				_, err = s.Open(t, edge, "", s.public)
			}
			return err
		})
	}
}

func newWallet(t *testing.T, name string) harness.Wallet {
	t.Helper()
	k, err := operator.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	return harness.Wallet{Name: name, Address: evm.Checksum(k.Address()), Key: k.Hex()}
}

func (s *site) gate(t *testing.T, video, rule string) {
	t.Helper()
	if err := s.Creator(t).Call(t.Context(), http.MethodPut, "/v1/videos/"+video+"/gate", json.RawMessage(rule), nil); err != nil {
		t.Fatal(err)
	}
}

// seasonPasses deploys a second contract and mints its passes.
func (s *site) seasonPasses(t *testing.T) string {
	t.Helper()
	k, err := operator.KeyFromHex(s.Wallet(t, "alice").Key)
	if err != nil {
		t.Fatal(err)
	}
	op, err := operator.New(t.Context(), s.RPC, k)
	if err != nil {
		t.Fatal(err)
	}
	defer op.Close()
	contract, err := op.DeployAccessPass(t.Context(), "Season", "SEASON")
	if err != nil {
		t.Fatal(err)
	}
	for i, w := range []harness.Wallet{s.season, s.guest} {
		holder, err := evm.ParseAddress(w.Address)
		if err != nil {
			t.Fatal(err)
		}
		if err := op.Mint(t.Context(), contract, holder, fmt.Sprint(i+1)); err != nil {
			t.Fatal(err)
		}
	}
	return evm.Checksum(contract)
}

// place copies a build to the path from which nodes start.
func (s *site) place(t *testing.T, b build) {
	t.Helper()
	next := filepath.Join(s.dir, "next")
	raw, err := os.ReadFile(b.path)
	if err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(next, raw, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.Rename(next, filepath.Join(s.dir, "streamgate")); err != nil {
		t.Fatal(err)
	}
}

// url returns a node's public URL.
func (s *site) url(node string) string {
	return map[string]string{"origin-1": s.Origin, "edge-1": s.Edges[0], "edge-2": s.Edges[1], watcherName: s.watcher.url}[node]
}

func (s *site) pid(t *testing.T, node string) int {
	t.Helper()
	if node == watcherName {
		return int(s.watcher.pid.Load())
	}
	return s.PID(t, node)
}

// run restarts a node with a build, as an operator would, and returns the downtime.
func (s *site) run(t *testing.T, node string, b build) time.Duration {
	t.Helper()
	s.place(t, b)
	old := s.pid(t, node)
	began := time.Now()
	if err := syscall.Kill(old, syscall.SIGTERM); err != nil {
		t.Fatalf("end %s: %v", node, err)
	}
	harness.Eventually(t, node+" runs "+b.name, func(ctx context.Context) error {
		if err := s.Served(ctx, s.url(node)+"/readyz"); err != nil {
			return err
		}
		pid := s.pid(t, node)
		if pid == old {
			return fmt.Errorf("still process %d", old)
		}
		placed, err := os.Stat(filepath.Join(s.dir, "streamgate"))
		if err != nil {
			return err
		}
		running, err := os.Stat(fmt.Sprintf("/proc/%d/exe", pid))
		if err == nil && !os.SameFile(placed, running) {
			err = fmt.Errorf("process %d runs another build", pid)
		}
		return err
	})
	away := time.Since(began)
	s.findOrigin(t)
	return away
}

// findOrigin waits until an origin answers each edge.
func (s *site) findOrigin(t *testing.T) {
	t.Helper()
	for _, edge := range s.Edges {
		harness.Eventually(t, edge+" asks an origin", func(ctx context.Context) error {
			err := s.API(t, edge, "").Call(ctx, http.MethodGet, "/v1/videos/nobodyknowsthis", nil, nil)
			if fault.KindOf(err) == fault.NotFound { // answered by an origin
				return nil
			}
			return fmt.Errorf("%w, want not-found", err)
		})
	}
}
