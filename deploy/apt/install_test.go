//go:build linux

// Package apt tests the script that installs Debian packages for the demo and the suites.
package apt

import (
	"bufio"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/test/harness/tier"
)

// emptySystem makes the folders of a Debian system without sources, and the configuration that confines apt to them.
func emptySystem(t *testing.T) (root, config string) {
	root = t.TempDir()
	for _, dir := range []string{"var/lib/apt/lists", "var/lib/dpkg", "var/cache/apt/archives"} {
		if err := os.MkdirAll(filepath.Join(root, dir), 0o755); err != nil {
			t.Fatal(err)
		}
	}

	config = filepath.Join(root, "apt.conf")
	settings := `Dir "` + root + `"; Dir::State::status "` + root + `/var/lib/dpkg/status";`
	if err := os.WriteFile(config, []byte(settings), 0o644); err != nil {
		t.Fatal(err)
	}
	return root, config
}

// hold takes a lock as apt does. Closing the file releases it.
func hold(t *testing.T, path string) *os.File {
	file, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { file.Close() })

	if err := syscall.FcntlFlock(file.Fd(), syscall.F_SETLK, &syscall.Flock_t{Type: syscall.F_WRLCK}); err != nil {
		t.Fatal(err)
	}
	return file
}

func TestInstallWaitsForAnotherPackageManager(t *testing.T) {
	tier.Slow(t)
	tier.Needs(t, "apt-get")
	if os.Geteuid() != 0 {
		t.Skip("only root installs packages")
	}

	for _, name := range []string{"var/lib/apt/lists/lock", "var/lib/dpkg/lock-frontend"} {
		t.Run(filepath.Base(name), func(t *testing.T) {
			root, config := emptySystem(t)
			lock := hold(t, filepath.Join(root, name))

			cmd := exec.CommandContext(t.Context(), "./install.sh", "bash", "no-such-package")
			cmd.Env = append(os.Environ(), "APT_CONFIG="+config)
			stderr, err := cmd.StderrPipe()
			if err != nil {
				t.Fatal(err)
			}
			if err := cmd.Start(); err != nil {
				t.Fatal(err)
			}

			var printed string
			for lines := bufio.NewScanner(stderr); lines.Scan(); {
				printed += lines.Text() + "\n"
				if strings.HasPrefix(lines.Text(), "waiting") {
					lock.Close()
				}
			}

			// apt looks for the package only once it has the locks.
			const start = "installing Debian packages: no-such-package\nwaiting for another package manager to finish\n"
			const end = "E: Unable to locate package no-such-package\n"
			if err := cmd.Wait(); err == nil || !strings.HasPrefix(printed, start) || !strings.HasSuffix(printed, end) {
				t.Errorf("it ended with %v, and printed:\n%s", err, printed)
			}
		})
	}
}
