package pgtest

import (
	"io/fs"
	"os"
	"path/filepath"
	"sync"
	"testing"
)

// first has the files of the first new cluster of this process. All later ones are copies of it, because initdb takes much
// longer than everything else that starts a server.
var first struct {
	sync.Mutex
	files []file // folders come before their content
}

// file is a file of a cluster, or a folder.
type file struct {
	path   string
	folder bool
	data   []byte
}

// initialise makes a new cluster for the server.
func (s *Server) initialise(t testing.TB) {
	t.Helper()
	dir := filepath.Join(s.dir, "data")
	first.Lock()
	defer first.Unlock()
	if first.files != nil {
		if err := s.write(dir, first.files); err != nil {
			t.Fatal(err)
		}
		return
	}
	if out, err := s.command(t, "initdb", "-D", dir, "-U", "test", "--auth=trust", "-E", "UTF8", "--locale=C", "--no-sync").CombinedOutput(); err != nil {
		t.Fatalf("initdb: %v\n%s", err, out)
	}
	files, err := read(dir)
	if err != nil {
		t.Fatal(err)
	}
	first.files = files
}

func read(dir string) (all []file, err error) {
	err = filepath.WalkDir(dir, func(path string, e fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		f := file{folder: e.IsDir()}
		if f.path, err = filepath.Rel(dir, path); err == nil && !f.folder {
			f.data, err = os.ReadFile(path)
		}
		all = append(all, f)
		return err
	})
	return all, err
}

// write writes the files of a cluster for the user that runs the server.
func (s *Server) write(dir string, files []file) error {
	for _, f := range files {
		path := filepath.Join(dir, f.path)
		var err error
		if f.folder {
			err = os.Mkdir(path, 0o700)
		} else {
			err = os.WriteFile(path, f.data, 0o600)
		}
		if err == nil && s.as != nil {
			err = os.Chown(path, int(s.as.Uid), int(s.as.Gid))
		}
		if err != nil {
			return err
		}
	}
	return nil
}
