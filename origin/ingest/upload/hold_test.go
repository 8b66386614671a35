package upload_test

import (
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/ingest/upload"
)

func TestHeldUploadsAreRemovedLater(t *testing.T) {
	s := start(t, upload.Config{}, &events{})
	path := s.create(10)
	if got := s.patch(path, 0, "0123456789"); got != 204 {
		t.Fatal(got)
	}
	id := path[strings.LastIndexByte(path, '/')+1:]
	var releases []func()
	for range 2 {
		release, err := s.server.HoldAll(t.Context())
		if err != nil {
			t.Fatal(err)
		}
		releases = append(releases, release)
	}
	u, err := s.server.Lookup(id)
	if err != nil {
		t.Fatal(err)
	}
	if err := s.server.Remove(t.Context(), id); err != nil {
		t.Fatal(err)
	}
	releases[0]()
	if b, err := os.ReadFile(u.Path); err != nil || string(b) != "0123456789" {
		t.Errorf("while it is held: %q, %v", b, err)
	}
	releases[1]()
	if _, err := os.Stat(u.Path); !os.IsNotExist(err) {
		t.Errorf("after the release: %v", err)
	}
}

func TestSharedUploadsContinueAtAnotherOrigin(t *testing.T) {
	dir, place := t.TempDir(), copiesIn(t, t.TempDir())
	alone := start(t, upload.Config{Dir: dir}, &events{})
	path := alone.create(10)
	if got := alone.patch(path, 0, "01234"); got != 204 {
		t.Fatal(got)
	}
	if err := upload.Share(t.Context(), dir, place); err != nil {
		t.Fatal(err)
	}
	next := start(t, upload.Config{Copies: place}, &events{})
	if got := next.offset(path); got != "5" {
		t.Errorf("the next origin has %s bytes, want 5", got)
	}
}
