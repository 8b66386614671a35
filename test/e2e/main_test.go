package e2e

import (
	"errors"
	"fmt"
	"os"
	"runtime"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
)

var (
	// sharedSite is the shared cluster, nil until a test needs it.
	sharedSite *site
	// slots limits the tests that run their own clusters in parallel to one per processor.
	slots = make(chan struct{}, runtime.GOMAXPROCS(0))
)

func TestMain(m *testing.M) {
	// The nodes inherit this setting, which gateway_test.go needs.
	err := os.Setenv("STREAMGATE_GATEWAY_ENABLED", "true")
	code := m.Run()
	if sharedSite != nil {
		err = errors.Join(err, sharedSite.stop())
	}
	if err != nil {
		fmt.Fprintln(os.Stderr, "e2e:", err)
		code = 1
	}
	os.Exit(code)
}

// slow skips a test that is not part of the main job.
func slow(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip("slow; run it without -short")
	}
}

var startShared = sync.OnceValues(func() (*harness.Cluster, error) { return harness.StartDistant() })

// shared returns the shared cluster, which has the demo's series. Alice holds the pass. The
// test must not run in parallel, and must not disturb a node.
func shared(t testing.TB) *site {
	t.Helper()
	c, err := startShared()
	if err != nil {
		t.Fatal(err)
	}
	if sharedSite == nil {
		sharedSite = newSite(t, c)
	}
	if _, isBenchmark := t.(*testing.B); isBenchmark {
		c.SetProviderDelay(t, 0) // benchmarks measure the nodes' own time
	}
	sharedSite.awaitReady(t)
	if sharedSite.holder.Address != sharedSite.alice.Address {
		sharedSite.transfer(t, sharedSite.holder, sharedSite.alice)
	}
	return sharedSite
}

// own is like start, and runs the test in parallel with others.
func own(t *testing.T, films ...string) *site {
	t.Helper()
	t.Parallel()
	slots <- struct{}{}
	t.Cleanup(func() { <-slots })
	return start(t, films...)
}

// start starts a cluster for this test alone. Without films it has the demo's series.
func start(t *testing.T, films ...string) *site {
	t.Helper()
	c, err := harness.StartDistant(films...)
	if err != nil {
		t.Fatal(err)
	}
	d := newSite(t, c)
	t.Cleanup(func() {
		if err := d.stop(); err != nil {
			t.Error(err)
		}
	})
	d.awaitReady(t)
	return d
}
