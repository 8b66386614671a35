package rollouts

import (
	"path/filepath"
	"runtime"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	goodVersion  = "1.1.0"
	rolloutLimit = 5 * time.Minute
	undoLimit    = 2 * time.Minute
)

func TestCanaryReachesEveryNodeAndCanBeUndone(t *testing.T) {
	s, good := startSite(t, 0), build(t, goodVersion, "")
	a, before := s.watch(t), s.catalog(t)
	s.install(t, good)
	s.mustRollout(t, "status")
	awaitVersion(t, firstVersion, s.Nodes...)

	took := s.mustRollout(t, "start")
	t.Logf("the canary rollout took %v", took.Round(time.Second))
	tier.Within(t, "the rollout", took, rolloutLimit)
	awaitVersion(t, goodVersion, s.Nodes...)
	a.check(t, true)
	s.checkCutOff(t, s.Edges())

	took = s.mustRollout(t, "undo")
	t.Logf("the undo took %v", took.Round(time.Second))
	tier.Within(t, "the undo", took, undoLimit)
	awaitVersion(t, firstVersion, s.Nodes...)
	a.check(t, true)
	s.checkCutOff(t, s.Edges())
	if diff := cmp.Diff(before, s.catalog(t)); diff != "" {
		t.Errorf("the catalog changed:\n%s", diff)
	}
}

func TestBlueGreenKeepsTheOldEdgesUntilCommit(t *testing.T) {
	s, good := startSite(t, servingEdges), build(t, goodVersion, "")
	blue, green := s.Edges()[:servingEdges], s.Edges()[servingEdges:]
	a := s.watch(t)
	s.install(t, good)

	s.mustRollout(t, "start", "--strategy", "blue-green", "--version", goodVersion)
	took := s.mustRollout(t, "undo")
	t.Logf("the undo took %v", took.Round(time.Second))
	tier.Within(t, "the undo", took, undoLimit)
	awaitVersion(t, firstVersion, s.Nodes...)
	a.check(t, true)
	s.checkCutOff(t, blue)

	took = s.mustRollout(t, "start", "--strategy", "blue-green")
	awaitVersion(t, goodVersion, append([]*harness.Node{s.Nodes[0], s.Watcher}, green...)...)
	awaitVersion(t, firstVersion, blue...)
	if _, err := s.Open(t, blue[0].Base, s.Login(t, blue[0].Base, s.viewers[0]), string(s.Video)); err == nil {
		t.Errorf("%s admits new viewers after the swap", blue[0].Name)
	}
	took += s.mustRollout(t, "commit")
	t.Logf("the blue-green rollout and its commit took %v", took.Round(time.Second))
	tier.Within(t, "the rollout", took, rolloutLimit)
	awaitVersion(t, goodVersion, s.Nodes...)
	a.check(t, true)
	s.checkCutOff(t, green)
	if _, err := s.rollout(t, "undo"); err == nil {
		t.Error("a committed rollout was undone")
	}
}

func TestGoodReleaseSurvivesABusyMachine(t *testing.T) {
	s, good := startSite(t, 0), build(t, goodVersion, "")
	a := s.watch(t)
	s.install(t, good)
	for range 8 * runtime.NumCPU() {
		p, err := harness.Program{Path: "sha256sum"}.Start(filepath.Join(t.TempDir(), "load.log"), "/dev/zero")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(p.Kill)
	}
	s.mustRollout(t, "start", "--soak", "5s")
	awaitVersion(t, goodVersion, s.Nodes...)
	a.check(t, false)
}

// The origin, which runs the plan and the trials, dies while the first edge switches.
func TestGoodReleaseSurvivesAnOriginsOutage(t *testing.T) {
	s, good := startSite(t, 0), build(t, goodVersion, "")
	s.fillCaches(t)
	origin, a := s.Nodes[0], s.watch(t)
	s.install(t, good)
	s.mustRollout(t, "start", "--soak", "5s", "--no-wait")
	var canary *harness.Node
	wait.Until(t, "an edge starts the release", func() bool {
		for _, e := range s.Edges() {
			if runs(e, goodVersion) {
				canary = e
			}
		}
		return canary != nil
	})
	origin.Kill()
	awaitPassed(t, goodVersion, canary) // it stays drained until the origin returns

	for range 5 { // a minute of the film, far longer than a release has for its trial
		a.check(t, false)
	}
	awaitPassed(t, goodVersion, canary)

	if err := origin.Start(); err != nil {
		t.Fatal(err)
	}
	if err := origin.AwaitReady(t.Context()); err != nil {
		t.Fatal(err)
	}
	s.mustRollout(t, "status", "--wait")
	awaitVersion(t, goodVersion, s.Nodes...)
	a.check(t, false)
}
