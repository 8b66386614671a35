package upload_test

import (
	"errors"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/ingest/upload"
)

func TestBytesWithoutARecordAreKeptUnlessTheyWereBeingDeleted(t *testing.T) {
	dir := t.TempDir()
	lost, removed := strings.Repeat("a", 26), strings.Repeat("b", 26)
	for _, name := range []string{lost + "/bytes", removed + "/bytes", removed + ".removed"} {
		path := filepath.Join(dir, name)
		if err := errors.Join(os.MkdirAll(filepath.Dir(path), 0o700), os.WriteFile(path, []byte("7"), 0o600)); err != nil {
			t.Fatal(err)
		}
	}

	if got := slices.Collect(maps.Keys(upload.Damaged(dir))); !slices.Equal(got, []string{filepath.Join(dir, lost+".json")}) {
		t.Errorf("damaged: %v", got)
	}

	start(t, upload.Config{Dir: dir}, &events{})
	if left, err := os.ReadDir(dir); err != nil || len(left) != 1 || left[0].Name() != lost {
		t.Errorf("left %v, %v", left, err)
	}
}
