package resume_test

import (
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/client/resume"
	"github.com/streamgate/streamgate/internal/fault"
)

const origin = "https://origin.example"

func open(t *testing.T, folder, origin, file string) *resume.Record {
	t.Helper()
	u, err := resume.Open(folder, origin, file)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = u.Close() })
	return u
}

func TestRecordIsKeptUntilTheUploadIsComplete(t *testing.T) {
	folder := filepath.Join(t.TempDir(), "state", "uploads")
	film := filepath.Join(t.TempDir(), "film.mp4")
	was := client.UploadRecord{Location: origin + "/v1/uploads/a", Video: "v1", Title: "Film", Size: 7, Modified: time.Now()}
	u := open(t, folder, origin, film)
	if u.Load() != nil {
		t.Errorf("%+v", u.Load())
	}
	if err := u.Save(was); err != nil {
		t.Fatal(err)
	}
	if _, err := resume.Open(folder, origin, film); fault.KindOf(err) != fault.Conflict {
		t.Errorf("two at the same time: %v", err)
	}
	_ = u.Close() // as at the end of the process
	if other := open(t, folder, "https://other.example", film); other.Load() != nil {
		t.Error("found another origin's upload")
	}
	t.Chdir(filepath.Dir(film))
	u = open(t, folder, origin+"/", "film.mp4")
	if b := u.Load(); b == nil || b.Location != was.Location || b.Video != was.Video || b.Title != was.Title || b.Size != was.Size || !b.Modified.Equal(was.Modified) {
		t.Errorf("%+v, want %+v", b, was)
	}
	for _, name := range []string{folder, filepath.Join(folder, only(t, folder))} {
		if info, err := os.Stat(name); err != nil || info.Mode().Perm()&0o077 != 0 {
			t.Errorf("others may read %s: %v, %v", name, info.Mode(), err)
		}
	}
	if err := u.Delete(); err != nil {
		t.Error(err)
	}
	if err := u.Close(); err != nil {
		t.Error(err)
	}
	if u = open(t, folder, origin, film); u.Load() != nil {
		t.Error("the record remains after Delete")
	}
}

// only returns the name of the only record that is not empty.
func only(t *testing.T, folder string) (name string) {
	t.Helper()
	entries, err := os.ReadDir(folder)
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		if info, err := e.Info(); err == nil && info.Size() > 0 {
			if name != "" {
				t.Errorf("%s and %s", name, e.Name())
			}
			name = e.Name()
		}
	}
	return name
}

func TestBrokenRecordIsIgnored(t *testing.T) {
	folder := t.TempDir()
	u := open(t, folder, origin, "/film.mp4")
	if err := u.Save(client.UploadRecord{Location: origin}); err != nil {
		t.Fatal(err)
	}
	_ = u.Close()
	if err := os.Truncate(filepath.Join(folder, only(t, folder)), 9); err != nil {
		t.Fatal(err)
	}
	if u := open(t, folder, origin, "/film.mp4"); u.Load() != nil {
		t.Errorf("%+v", u.Load())
	}
}

func TestOldAndSurplusRecordsAreDeleted(t *testing.T) {
	folder := t.TempDir()
	for n := range 1100 {
		name := filepath.Join(folder, fmt.Sprintf("%04d.json", n))
		if err := os.WriteFile(name, []byte("{}"), 0o600); err != nil {
			t.Fatal(err)
		}
		at := time.Now().Add(-time.Duration(n) * time.Minute)
		if n < 10 {
			at = time.Now().Add(-31 * 24 * time.Hour)
		}
		if err := os.Chtimes(name, at, at); err != nil {
			t.Fatal(err)
		}
	}
	open(t, folder, origin, "/film.mp4")
	entries, err := os.ReadDir(folder)
	if err != nil || len(entries) != 1000 || entries[0].Name() != "0010.json" {
		t.Errorf("%d records from %s on, %v", len(entries), entries[0].Name(), err)
	}
}

func TestFolderFollowsXDG(t *testing.T) {
	for want, environ := range map[string][]string{
		"/state/streamgate/uploads":                 {"HOME=/home/ana", "XDG_STATE_HOME=/state"},
		"/home/ana/.local/state/streamgate/uploads": {"HOME=/home/ana", "XDG_STATE_HOME=state"},
		"": {"XDG_STATE_HOME="},
	} {
		if got, err := resume.Folder(environ); got != want || (err == nil) != (want != "") {
			t.Errorf("%q: %q, %v", environ, got, err)
		}
	}
}
