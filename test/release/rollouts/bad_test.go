package rollouts

import (
	"context"
	"fmt"
	"regexp"
	"sync"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// verdictLimit is how long a bad release may run.
const verdictLimit = 10 * time.Second

func TestBadReleasesAreUndone(t *testing.T) {
	cases := []struct {
		defect, reason string
		nodes          int // how many may start the release
	}{
		{"exits", `exit.*broken release`, 1},
		{"hangs-at-start", `within`, 1},
		{"hangs", `no answer`, 1},
		{"fails-a-tenth", `500`, 1},
		{"corrupts", `segment.*wrong bytes`, 1},
		{"admits-everybody", `admitted a wallet without the right`, 1},
		{"never-revokes", `lost the right`, 1},
		{"origin-exits", `origin-1.*broken origin`, servingEdges + 2},
	}
	releases := make([]release, len(cases))
	for i, c := range cases {
		releases[i] = buildWith(t, c.defect)
	}
	newerFormat := buildWithNewerFormat(t, "3.0.0")
	s := startSite(t, 0)
	a, before := s.watch(t), s.catalog(t)
	refuse := func(t *testing.T, r release, reason string, nodes int) {
		s.install(t, r)
		stop := s.timeRuns(t, r.version)
		printed, err := s.rollout(t, "start", "--soak", "5s")
		ran := stop()
		if err == nil {
			t.Fatal("the rollout succeeded")
		}
		if !regexp.MustCompile(reason).MatchString(printed) {
			t.Errorf("the output does not match %q", reason)
		}
		if len(ran) > nodes {
			t.Errorf("%d nodes ran the release, want at most %d", len(ran), nodes)
		}
		for node, took := range ran {
			if nodes == 1 || node == "origin-1" { // where it is bad
				t.Logf("%s ran it for %v", node, took.Round(100*time.Millisecond))
				tier.Within(t, "the verdict at "+node, took, verdictLimit)
			}
		}
		awaitVersion(t, firstVersion, s.Nodes...)
		a.check(t, false)
		if diff := cmp.Diff(before, s.catalog(t)); diff != "" {
			t.Errorf("the catalog changed:\n%s", diff)
		}
	}
	for i, c := range cases {
		t.Run(c.defect, func(t *testing.T) { refuse(t, releases[i], c.reason, c.nodes) })
	}
	t.Run("newer-format", func(t *testing.T) { refuse(t, newerFormat, fmt.Sprint("writes data format ", unreadableFormat), 0) })
	s.checkCutOff(t, s.Edges())
}

// timeRuns measures for how long each node runs a version, until stop is called.
func (s *site) timeRuns(t *testing.T, version string) (stop func() map[string]time.Duration) {
	ctx, cancel := context.WithCancel(t.Context())
	began, ran := map[string]time.Time{}, map[string]time.Duration{}
	var sampling sync.WaitGroup
	sampling.Go(func() {
		for tick := time.Tick(50 * time.Millisecond); ctx.Err() == nil; <-tick {
			for _, n := range s.Nodes {
				if !runs(n, version) {
					continue
				}
				if began[n.Name].IsZero() {
					began[n.Name] = time.Now()
				}
				ran[n.Name] = time.Since(began[n.Name])
			}
		}
	})
	return func() map[string]time.Duration {
		cancel()
		sampling.Wait()
		return ran
	}
}
