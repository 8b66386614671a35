// Package recording makes small films for tests, with ffmpeg.
package recording

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// Make creates files from the same inputs, each with its own options, and returns their paths by name. One run of ffmpeg
// makes them all, because its start takes longer than encoding a second of film.
func Make(t testing.TB, inputs string, files map[string]string) map[string]string {
	t.Helper()
	tier.Slow(t)
	dir, paths := t.TempDir(), map[string]string{}
	args := strings.Fields("-hide_banner -nostdin -v error -y " + inputs)
	for name, options := range files {
		paths[name] = filepath.Join(dir, name)
		args = append(append(args, strings.Fields(options)...), paths[name])
	}
	if out, err := exec.Command("ffmpeg", args...).CombinedOutput(); err != nil {
		t.Fatalf("ffmpeg %q: %v: %s", args, err, out)
	}
	return paths
}
