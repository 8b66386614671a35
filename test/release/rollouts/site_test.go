package rollouts

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	firstVersion   = "1.0.0"
	servingEdges   = 3
	filmSeconds    = 600 // longer than any test
	frameRate      = 10
	segmentSeconds = 2
	// rolloutBound only detects a command that hangs.
	rolloutBound = 10 * time.Minute
)

// site is a cluster in which each node runs a program of its own, as on separate machines.
type site struct {
	*fleet.Fleet
	viewers []harness.Wallet
}

// startSite starts an origin, a watcher, three edges and any number of spare edges.
func startSite(t *testing.T, spares int) *site {
	t.Helper()
	tier.Slow(t)
	first, programs := build(t, firstVersion, ""), t.TempDir()
	wallets, err := fleet.NewWallets(2*servingEdges + 1)
	if err != nil {
		t.Fatal(err)
	}
	edges := 0
	f, err := fleet.Start(t.Context(), fleet.Config{Edges: servingEdges + spares, SeparateWatcher: true, PerWallet: 1000,
		Bin:    filepath.Dir(harness.Binary()),
		Logs:   filepath.Join(root(t), "test/artifacts/rollouts", t.Name()),
		Sample: fleet.Sample{Seconds: filmSeconds, Filter: fmt.Sprintf("testsrc2=size=160x90:rate=%d", frameRate)},
		Configure: func(n *harness.Node) error {
			n.Config.Node.StagedUpgrades, n.Program.Path = true, filepath.Join(programs, n.Name)
			if strings.HasPrefix(n.Name, "edge") {
				if edges++; edges > servingEdges {
					n.Config.Edge.Weight = 0
				}
			}
			return os.Link(first.path, n.Program.Path)
		}}, wallets)
	t.Cleanup(func() {
		if died := f.Died(); len(died) > 0 {
			t.Errorf("the services of %v ended", died)
		}
		if err := f.Close(); err != nil {
			t.Error(err)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	return &site{f, wallets}
}

// install replaces the program of every node as a package manager does.
func (s *site) install(t *testing.T, r release) {
	t.Helper()
	for _, n := range s.Nodes {
		if err := os.Link(r.path, n.Program.Path+".new"); err != nil {
			t.Fatal(err)
		}
		if err := os.Rename(n.Program.Path+".new", n.Program.Path); err != nil {
			t.Fatal(err)
		}
	}
}

// rollout runs `streamgate cluster rollout`, and returns all that it printed.
func (s *site) rollout(t *testing.T, args ...string) (printed string, err error) {
	ctx, cancel := context.WithTimeout(t.Context(), rolloutBound)
	defer cancel()
	stdout, stderr, err := s.CLI().Run(ctx, append([]string{"cluster", "rollout"}, args...)...)
	t.Logf("$ streamgate cluster rollout %s\n%s%s", strings.Join(args, " "), stderr, stdout)
	return stderr + stdout, err
}

// mustRollout is rollout for a command that must succeed. It returns how long the command took.
func (s *site) mustRollout(t *testing.T, args ...string) time.Duration {
	t.Helper()
	began := time.Now()
	if _, err := s.rollout(t, args...); err != nil {
		t.Fatal(err)
	}
	return time.Since(began)
}

// versionOf returns the version that a node's own process reports.
func versionOf(ctx context.Context, n *harness.Node) (string, error) {
	m, err := n.Metrics(ctx)
	for name := range m {
		if _, rest, ok := strings.Cut(name, `version="`); ok && strings.HasPrefix(name, "streamgate_build_info") {
			version, _, _ := strings.Cut(rest, `"`)
			return version, nil
		}
	}
	return "", fmt.Errorf("%s reports no version: %w", n.Name, err)
}

// runs reports whether a node's process runs a version, whether or not it answers.
func runs(n *harness.Node, version string) bool {
	return slices.ContainsFunc(n.Descendants(), func(pid int) bool {
		environ, _ := os.ReadFile(fmt.Sprintf("/proc/%d/environ", pid))                          // it may have ended
		if !slices.Contains(strings.Split(string(environ), "\x00"), "STREAMGATE_PARENT=child") { // not a check of the program
			return false
		}
		program, err := os.Readlink(fmt.Sprintf("/proc/%d/exe", pid))
		return err == nil && slices.Contains(strings.Fields(printedVersion(program)), version)
	})
}

// printedVersions has the output of `streamgate version` by path. A node keeps each program under its digest.
var printedVersions sync.Map

// printedVersion asks a program for its version, which builds with -trimpath leave out of their build information.
// It returns "" if the program does not run, as when the node has removed it.
func printedVersion(program string) string {
	if printed, ok := printedVersions.Load(program); ok {
		return printed.(string)
	}

	printed, err := exec.Command(program, "version").Output()
	if err != nil {
		return ""
	}
	printedVersions.Store(program, string(printed))
	return string(printed)
}

// awaitVersion waits until these nodes run a version and are ready.
func awaitVersion(t *testing.T, want string, nodes ...*harness.Node) {
	t.Helper()
	for _, n := range nodes {
		wait.Eventually(t, n.Name+" runs "+want, func(ctx context.Context) error {
			got, err := versionOf(ctx, n)
			if err == nil && got != want {
				err = fmt.Errorf("it runs %s", got)
			}
			if err != nil {
				return err
			}
			return n.Ready(ctx)
		})
	}
}

// awaitPassed waits until a node runs a version that has passed its trial there.
func awaitPassed(t *testing.T, want string, n *harness.Node) {
	t.Helper()
	wait.Eventually(t, want+" passes at "+n.Name, func(ctx context.Context) error {
		if got, err := versionOf(ctx, n); err != nil || got != want {
			return errors.Join(fmt.Errorf("it runs %q", got), err)
		}
		m, err := n.Metrics(ctx)
		if err == nil && m.Sum(`streamgate_trial_stage{stage="passed"}`)+m.Sum(`streamgate_trial_stage{stage="proven"}`) != 1 {
			err = errors.New("it is on trial, or has failed")
		}
		return err
	})
}

// catalog returns what creators have stored, as the API serves it.
func (s *site) catalog(t *testing.T) (stored []any) {
	t.Helper()
	for _, path := range []string{"/v1/videos/" + string(s.Video), "/v1/videos/" + string(s.Video) + "/gate", "/v1/keys"} {
		var answer map[string]any
		wait.Eventually(t, path, func(ctx context.Context) error { return s.Creator(t).Call(ctx, http.MethodGet, path, nil, &answer) })
		delete(answer, "watch_url") // names any edge that is in service
		stored = append(stored, answer)
	}
	return stored
}

// checkCutOff checks that a viewer can watch at each of these edges, and is refused there after losing the pass.
func (s *site) checkCutOff(t *testing.T, edges []*harness.Node) {
	t.Helper()
	w := s.viewers[len(s.viewers)-1]
	var playlists []string
	for _, e := range edges {
		playlists = append(playlists, s.open(t, e, w).HLS)
	}
	if _, err := s.Chain.Take(t.Context(), w); err != nil {
		t.Fatal(err)
	}
	for _, url := range playlists {
		wait.Eventually(t, "the cut-off", func(ctx context.Context) error { return s.Refused(ctx, url, http.StatusForbidden, "right-lost") })
	}
	if _, err := s.Chain.Give(t.Context(), w); err != nil {
		t.Fatal(err)
	}
}

// fillCaches requests all segments of the film at each edge, which can then serve it without an origin.
func (s *site) fillCaches(t *testing.T) {
	t.Helper()
	for _, e := range s.Edges() {
		session := s.open(t, e, s.viewers[len(s.viewers)-1])
		for n := range filmSeconds / segmentSeconds {
			wait.Eventually(t, fmt.Sprintf("segment %d at %s", n, e.Name), func(ctx context.Context) error { // sessions have a rate limit
				a, err := s.Get(ctx, session.URL(fmt.Sprintf("90p/%d.m4s", n)))
				if err == nil && a.Status != http.StatusOK {
					err = fmt.Errorf("status %d", a.Status)
				}
				return err
			})
		}
	}
}

// open signs in at an edge and opens a session there.
func (s *site) open(t *testing.T, edge *harness.Node, w harness.Wallet) (session harness.Session) {
	t.Helper()
	token := s.Login(t, edge.Base, w)
	wait.Eventually(t, "a session at "+edge.Name, func(context.Context) (err error) {
		session, err = s.Open(t, edge.Base, token, string(s.Video))
		return err
	})
	return session
}
