package parent

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestTheServiceStartsTheCommittedReleaseIfThereIsOne(t *testing.T) {
	unit, err := os.ReadFile("../../deploy/systemd/streamgate.service")
	script := regexp.MustCompile(`(?m)^ExecStart=/bin/sh -c '(.*)'`).FindSubmatch(unit)
	if script == nil {
		t.Fatal("no launcher in the unit:", err)
	}
	dir := t.TempDir()
	installed := filepath.Join(dir, "installed")
	// Each program is sh, which prints its name.
	for _, c := range []struct{ program, startedAs string }{
		{installed, ""},
		{filepath.Join(dir, "releases", committedLink, programFile), asCommitted + installed},
		{filepath.Join(dir, "data", "releases", committedLink, programFile), asCommitted + installed}, // as init and join set node.data_dir
	} {
		if err := os.MkdirAll(filepath.Dir(c.program), 0o700); err != nil {
			t.Fatal(err)
		}
		if err := os.Symlink("/bin/sh", c.program); err != nil {
			t.Fatal(err)
		}
		cmd := exec.Command("/bin/sh", "-c", strings.ReplaceAll(string(script[1]), "$$", "$"), installed, "-c", `printf '%s as %s' "$0" "$`+variable+`"`)
		cmd.Env = []string{"STATE_DIRECTORY=" + dir}
		if got, err := cmd.CombinedOutput(); string(got) != c.program+" as "+c.startedAs {
			t.Errorf("got %q, %v, want %+v", got, err, c)
		}
	}
}
