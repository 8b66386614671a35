package upgrade

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// watcherName is a watcher apart from the demo's origin, so that the two are upgraded one after another.
const watcherName = "watcher-1"

// site is a cluster whose nodes run either build. Its supervisor starts whatever binary is at a
// fixed path, like a service manager.
type site struct {
	harness.Patient
	was, now build
	watcher  *harness.Node
	dir      string // of that path
	started  time.Time
	gated    string // for holders of the demo's pass or of a season pass
	public   string
	season   harness.Wallet // holds a season pass, which is never taken away, and watches all the time
	guest    harness.Wallet // also holds one, and opens more sessions than a wallet may have
	login    string         // of guest, from the beginning
	nobody   harness.Wallet // never holds a pass
}

// start starts a cluster of the release was with a gated and a public video.
func start(t *testing.T, was, now build) *site {
	t.Helper()
	s := &site{was: was, now: now, dir: t.TempDir(), started: time.Now().UTC().Truncate(24 * time.Hour)}
	s.place(t, was)
	files := []string{harness.Film(t, "320x180", 12), harness.Film(t, "320x180", 12)}
	var err error
	if s.Cluster, err = harness.StartBinary(filepath.Join(s.dir, "streamgate"), files...); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := s.Stop(); err != nil {
			t.Errorf("the cluster failed to stop: %v", err)
		}
	})
	s.watcher = s.AddNode(t, watcherName, "origin-1", model.WatcherRole)
	s.Admin[watcherName] = s.watcher.AdminURL
	s.Configure(t, "origin-1", func(c harness.Settings) { c["roles"] = []model.Role{model.OriginRole} })
	s.run(t, "origin-1", was)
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
		wait.Eventually(t, edge+" accepts viewers", func(context.Context) error {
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
	w, err := viewer.NewWallet(name)
	must(t, err)
	return w
}

func (s *site) gate(t *testing.T, video, rule string) {
	t.Helper()
	must(t, s.SetGate(t.Context(), model.VideoID(video), json.RawMessage(rule)))
}

// seasonPasses deploys a second contract and mints its passes.
func (s *site) seasonPasses(t *testing.T) string {
	t.Helper()
	k, err := operator.KeyFromHex(s.Wallet(t, "alice").Key)
	must(t, err)
	op, err := operator.New(t.Context(), s.RPC, k)
	must(t, err)
	defer op.Close()
	contract, err := op.DeployAccessPass(t.Context(), "Season", "SEASON")
	must(t, err)
	for i, w := range []harness.Wallet{s.season, s.guest} {
		holder, err := evm.ParseAddress(w.Address)
		must(t, err)
		must(t, op.Mint(t.Context(), contract, holder, fmt.Sprint(i+1)))
	}
	return evm.Checksum(contract)
}

// url returns a node's public URL.
func (s *site) url(node string) string {
	return map[string]string{"origin-1": s.Origin, "edge-1": s.Edges[0], "edge-2": s.Edges[1], watcherName: s.watcher.AdminURL}[node]
}

func (s *site) pid(t *testing.T, node string) int {
	t.Helper()
	if node == watcherName {
		return s.watcher.PID()
	}
	return s.PID(t, node)
}

// place puts a build at the path from which nodes start.
func (s *site) place(t *testing.T, b build) {
	t.Helper()
	path := filepath.Join(s.dir, "streamgate")
	// If this process wrote the copy, the children of parallel tests could inherit it open (ETXTBSY).
	output(t, "cp", b.path, path+".new")
	must(t, os.Rename(path+".new", path))
}

// run restarts a node with a build, as an operator would, and returns the downtime.
func (s *site) run(t *testing.T, node string, b build) time.Duration {
	t.Helper()
	s.place(t, b)
	old := s.pid(t, node)
	began := time.Now()
	if node != watcherName {
		s.Signal(t, node, syscall.SIGTERM)
	} else {
		must(t, errors.Join(s.watcher.Stop(), s.watcher.Start()))
	}
	wait.Eventually(t, node+" runs "+b.name, func(ctx context.Context) error {
		if syscall.Kill(old, 0) == nil {
			return fmt.Errorf("process %d still runs", old)
		}
		return errors.Join(s.Served(ctx, s.url(node)+"/readyz"), s.runs(ctx, node, b))
	})
	away := time.Since(began)
	s.findOrigin(t)
	return away
}

// runs returns nil if a node reports the version of a build.
func (s *site) runs(ctx context.Context, node string, b build) error {
	metrics, err := s.Viewer().Fetch(ctx, s.Admin[node]+"/metrics")
	if err == nil && !bytes.Contains(metrics, fmt.Appendf(nil, "version=%q", b.version)) {
		err = fmt.Errorf("no metric has the version %s", b.version)
	}
	return err
}

// findOrigin waits until an origin answers each edge.
func (s *site) findOrigin(t *testing.T) {
	t.Helper()
	for _, edge := range s.Edges {
		wait.Eventually(t, edge+" asks an origin", func(ctx context.Context) error {
			err := s.API(t, edge, "").Call(ctx, http.MethodGet, "/v1/videos/nobodyknowsthis", nil, nil)
			if fault.KindOf(err) == fault.NotFound { // answered by an origin
				return nil
			}
			return fmt.Errorf("%w, want not-found", err)
		})
	}
}
