package upgrade

import (
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// build is a build of streamgate.
type build struct{ name, path, version string }

// builds returns the previous release and the build under test. The test continues in parallel with others unless
// times are judged, because it mostly waits for nodes to start.
func builds(t *testing.T) (was, now build) {
	t.Helper()
	now = buildUnderTest(t)
	if !tier.Timed() {
		t.Parallel()
	}
	return newBuild(t, "previous", output(t, "./build.sh", "previous")), now
}

func buildUnderTest(t *testing.T) build {
	t.Helper()
	tier.Slow(t)
	if _, err := os.Stat(harness.Binary()); err != nil {
		t.Fatalf("%v (run 'make build' first)", err)
	}
	return newBuild(t, "new", harness.Binary())
}

func newBuild(t *testing.T, name, path string) build {
	t.Helper()
	var printed struct{ Version string }
	must(t, harness.Program{Path: path}.JSON(t.Context(), &printed, "version", "--json"))
	return build{name, path, printed.Version}
}

// output runs a program, which must succeed, and returns what it prints.
func output(t *testing.T, program string, args ...string) string {
	t.Helper()
	out, _, err := harness.Program{Path: program}.Run(t.Context(), args...)
	must(t, err)
	return strings.TrimSpace(out)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
