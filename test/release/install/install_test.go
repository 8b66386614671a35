// Package install checks that `go install` alone gives a program that can run the whole
// demo. It is part of `make test-install`.
package install

import (
	"errors"
	"io/fs"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
)

func TestInstalledProgramRunsTheDemoInAnEmptyFolder(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the program and runs a cluster")
	}
	script, err := filepath.Abs("install.sh")
	if err != nil {
		t.Fatal(err)
	}
	bin, empty := t.TempDir(), t.TempDir()
	cmd := exec.CommandContext(t.Context(), script, bin)
	cmd.Stderr = os.Stderr
	if err := cmd.Run(); err != nil {
		t.Fatalf("go install: %v", err)
	}
	program := filepath.Join(bin, "streamgate")
	out, err := exec.CommandContext(t.Context(), program, "version").CombinedOutput()
	if err != nil || !strings.Contains(string(out), "commit ") {
		t.Errorf("streamgate version: %v: %s", err, out)
	}
	t.Logf("%s", out)

	t.Chdir(empty)
	demo, err := harness.StartBinary(program)
	if err != nil {
		t.Fatal(err)
	}
	t.Run("watch", func(t *testing.T) { watch(t, demo) })
	if err := demo.Stop(); err != nil {
		t.Errorf("stop: %v", err)
	}
	if _, err := os.Stat(demo.Data); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("the demo left its data in %s", demo.Data)
	}
	if left, err := os.ReadDir(empty); err != nil || len(left) > 0 {
		t.Errorf("the demo left files in its working folder: %v %v", left, err)
	}
	for _, address := range append(demo.Edges, demo.Origin, demo.RPC) {
		_, host, _ := strings.Cut(address, "//")
		if conn, err := net.Dial("tcp", host); err == nil {
			conn.Close()
			t.Errorf("%s is still open after the demo", address)
		}
	}
}

// watch loads the watch page and, as alice, the first segment of the video.
func watch(t *testing.T, demo *harness.Cluster) {
	t.Helper()
	get := func(what, url, kind string) string {
		t.Helper()
		a, err := demo.Get(t.Context(), url)
		if err != nil || a.Status != http.StatusOK || !strings.HasPrefix(a.Header.Get("Content-Type"), kind) {
			t.Errorf("%s: status %d, %s, %v", what, a.Status, a.Header.Get("Content-Type"), err)
		}
		t.Logf("%s: %d bytes", what, len(a.Body))
		return string(a.Body)
	}
	if page := get("watch page", demo.Play, "text/html"); !strings.Contains(page, "/assets/") {
		t.Errorf("the watch page names no script: %s", page)
	}
	session := demo.Watch(t, demo.Edges[0], demo.Wallet(t, "alice"))
	rendition := next(session.HLS, get("playlist", session.HLS, ""))
	segment := next(rendition, get("rendition", rendition, ""))
	if len(get("first segment", segment, "")) == 0 {
		t.Error("the first segment is empty")
	}
}

// next returns the first address in a playlist.
func next(url, playlist string) string {
	for line := range strings.Lines(playlist) {
		if line = strings.TrimSpace(line); line != "" && !strings.HasPrefix(line, "#") {
			return url[:strings.LastIndex(url, "/")+1] + line
		}
	}
	return url
}
