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
	"regexp"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestInstalledProgramRunsTheDemoInAnEmptyFolder(t *testing.T) {
	tier.Slow(t)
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
	if err != nil || !strings.Contains(string(out), "commit ") || !strings.Contains(string(out), "HTTP/3 uses Reno") {
		t.Errorf("streamgate version: %v: %s", err, out)
	}
	t.Logf("%s", out)

	t.Chdir(empty)
	demo, err := harness.StartBinary(program)
	if err != nil {
		t.Fatal(err)
	}
	t.Run("watch", func(t *testing.T) { watch(t, harness.Patient{Cluster: demo}) })
	t.Run("compression", func(t *testing.T) { checkCompression(t, demo) })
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
func watch(t *testing.T, demo harness.Patient) {
	t.Helper()
	page, err := demo.Get(t.Context(), demo.Play)
	if kind := page.Header.Get("Content-Type"); err != nil || page.Status != http.StatusOK || !strings.HasPrefix(kind, "text/html") {
		t.Errorf("watch page: status %d, %s, %v", page.Status, kind, err)
	}
	if !strings.Contains(string(page.Body), "/assets/") {
		t.Errorf("the watch page names no script: %s", page.Body)
	}
	session := demo.Watch(t, demo.Edges[0], demo.Wallet(t, "alice"))
	list, err := demo.Viewer().Playlist(t.Context(), session)
	if err == nil {
		_, err = demo.Viewer().Play(t.Context(), session, list.Segments[0])
	}
	if err != nil {
		t.Error(err)
	}
}

var pageScript = regexp.MustCompile(`src="(/[^"]+\.js)"`)

// checkCompression loads the scripts of the watch page and the studio, of which the module has no compressed copies.
func checkCompression(t *testing.T, demo *harness.Cluster) {
	t.Helper()
	for server, url := range map[string]string{demo.Edges[0]: demo.Play, demo.Origin: demo.Origin + "/"} {
		page, err := demo.Get(t.Context(), url)
		script := pageScript.FindSubmatch(page.Body)
		if err != nil || script == nil {
			t.Fatalf("%s names no script: %v: %s", url, err, page.Body)
		}
		for _, coding := range []string{"br", "gzip"} {
			req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, server+string(script[1]), nil)
			if err != nil {
				t.Fatal(err)
			}
			req.Header.Set("Accept-Encoding", coding)
			resp, err := demo.HTTP().Do(req)
			if err != nil {
				t.Fatal(err)
			}
			resp.Body.Close()
			if got := resp.Header.Get("Content-Encoding"); resp.StatusCode != http.StatusOK || got != coding {
				t.Errorf("%s: status %d, encoding %q, want %s", req.URL, resp.StatusCode, got, coding)
			}
		}
	}
}
