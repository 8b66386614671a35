package upgrade

import (
	"fmt"
	"log"
	"net/url"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
)

// shared has the films and programs of all clusters, which get hard links to them.
var shared struct {
	mu  sync.Mutex // guards the files in dir
	dir string
}

func TestMain(m *testing.M) {
	dir, err := os.MkdirTemp(os.Getenv("GOTMPDIR"), "upgrade") // on the file system of t.TempDir
	if err != nil {
		log.Fatal(err)
	}
	defer os.RemoveAll(dir)

	shared.dir = dir
	m.Run()
}

// linkShared links a shared file to a path. The first call for a name creates its file.
func linkShared(t *testing.T, name, path string, create func(file string)) {
	t.Helper()
	shared.mu.Lock()
	defer shared.mu.Unlock()

	file := filepath.Join(shared.dir, url.PathEscape(name))
	if _, err := os.Stat(file); err != nil {
		create(file)
	}
	must(t, os.Link(file, path))
}

// film puts a film into the site's folder, and returns its path.
func (s *site) film(t *testing.T, name string, frameRate int) string {
	t.Helper()
	path := filepath.Join(s.dir, name)
	linkShared(t, name, path, func(file string) {
		picture := fmt.Sprintf("testsrc2=size=320x180:rate=%d:duration=12", frameRate)
		err := harness.FFmpeg(t.Context(), "-f", "lavfi", "-i", picture,
			"-c:v", "libx264", "-preset", "ultrafast", "-pix_fmt", "yuv420p", file)
		must(t, err)
	})
	return path
}

// place puts a build at the path from which nodes start.
func (s *site) place(t *testing.T, b build) {
	t.Helper()
	next := filepath.Join(t.TempDir(), "streamgate")
	// If this process wrote the copy, the children of parallel tests could inherit it open (ETXTBSY).
	linkShared(t, b.name, next, func(file string) { output(t, "cp", b.path, file) })

	must(t, os.Rename(next, filepath.Join(s.dir, "streamgate")))
}
