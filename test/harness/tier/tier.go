// Package tier lets a test say in which tier it runs (docs/testing.md).
//
// `make check` passes -short and skips slow tests. Only `make test-all` and the slow targets set
// TIMED=yes and judge times, because a busy machine can miss any limit.
package tier

import (
	"os"
	"os/exec"
	"testing"
	"time"
)

// Slow skips the test under -short. Call it where a test starts a chain, ffmpeg, PostgreSQL or
// child nodes, or takes more than about a second.
func Slow(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("slow; it runs without -short")
	}
}

// Needs skips the test unless a program, given by name or path, is installed. In CI the test fails instead.
func Needs(t testing.TB, program string) {
	t.Helper()
	_, err := exec.LookPath(program)
	if err == nil {
		return
	}

	if os.Getenv("CI") != "" {
		t.Fatalf("CI must install %s: %v", program, err)
	}
	t.Skipf("%s is not installed; `make test` installs it", program)
}

// Timed reports whether this run judges times and stalls.
func Timed() bool { return os.Getenv("TIMED") == "yes" }

// Variant leaves case i of a costly table to `make test-all`, unless it is the first.
func Variant(t testing.TB, i int) {
	t.Helper()
	if i > 0 && !Timed() {
		t.Skip("a costly variant; `make test-all` runs it")
	}
}

// Within fails the test if this run judges times and something took longer than its limit.
func Within(t testing.TB, what string, took, limit time.Duration) {
	t.Helper()
	if Timed() && took > limit {
		t.Errorf("%s took %v, limit %v", what, took, limit)
	}
}
