package upgrade

import (
	"cmp"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// firstRelease is the release whose tokens and messages `cluster finish-upgrade` retires.
const firstRelease = "0.1"

// build is a build of streamgate.
type build struct{ name, path string }

// from returns the release or the commit that clusters are upgraded from.
func from() string { return cmp.Or(os.Getenv("FROM"), "previous") }

// fromBefore reports whether clusters are upgraded from a commit that predates a release.
func fromBefore(t *testing.T, release string) bool {
	t.Helper()
	tier.Slow(t)
	return output(t, "git", "rev-list", "--max-count=1", commitOf(t, from())+".."+commitOf(t, release)) != ""
}

// builds returns the older release and the build under test. The test continues in parallel with others unless times
// are judged, because it mostly waits for nodes to start.
func builds(t *testing.T) (was, now build) {
	t.Helper()
	now = buildUnderTest(t)
	if !tier.Timed() {
		t.Parallel()
	}
	return release(t, from()), now
}

func buildUnderTest(t *testing.T) build {
	t.Helper()
	tier.Slow(t)
	if _, err := os.Stat(harness.Binary()); err != nil {
		t.Fatalf("%v (run 'make build' first)", err)
	}
	return build{"new", harness.Binary()}
}

// release returns the build of a release or a commit. That of the first release is always named firstRelease.
func release(t *testing.T, name string) build {
	t.Helper()
	if commitOf(t, name) == commitOf(t, firstRelease) {
		name = firstRelease
	}
	return build{name, script(t, "test/release/upgrade/build.sh", name)}
}

// commitOf returns the full hash of a release or a commit.
func commitOf(t *testing.T, name string) string {
	t.Helper()
	return output(t, "git", "rev-parse", "--verify", script(t, "deploy/release.sh", "commit", name))
}

// script is output for a path from the repository's root.
func script(t *testing.T, path string, args ...string) string {
	t.Helper()
	root, err := harness.Root()
	if err != nil {
		t.Fatal(err)
	}
	return output(t, filepath.Join(root, path), args...)
}

// output runs a program, which must succeed, and returns what it prints.
func output(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, _, err := harness.Program{Path: program}.Run(t.Context(), args...)
	if err != nil {
		t.Fatal(err)
	}
	return strings.TrimSpace(out)
}
