package doctor

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
)

func TestDataFolderIsCheckedWithoutAChange(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "file")
	if err := os.WriteFile(file, nil, 0o600); err != nil {
		t.Fatal(err)
	}
	for path, want := range map[string]string{
		dir:                            "iB free",
		filepath.Join(dir, "new"):      "made when the node starts",
		filepath.Join(dir, "new/data"): "made when the node starts",
		file:                           file + " is not a folder",
		filepath.Join(file, "data"):    "not a directory",
	} {
		if f := checkDataFolder(conf.Node{DataDir: path}); !strings.Contains(f.Says, want) {
			t.Errorf("%s: %+v, want %q", path, f, want)
		}
	}
	if all, err := os.ReadDir(dir); err != nil || len(all) != 1 {
		t.Errorf("the folder has %v now (%v)", all, err)
	}
}

func TestLittleSpaceFailsOnlyBelowTheNodesOwnLimit(t *testing.T) {
	for _, tc := range []struct {
		free, reserve int64
		ok, warning   bool
		says          string
	}{
		{400 << 20, 256 << 20, true, true, "only 400 MiB free"},
		{200 << 20, 256 << 20, false, false, "200 MiB free; the node writes nothing below 256 MiB"},
		{15 << 30, 20 << 30, false, false, "below 20 GiB"},
		{30 << 30, 20 << 30, true, true, "only 30 GiB free"},
		{30 << 30, 256 << 20, true, false, "30 GiB free"},
	} {
		if f := judgeSpace("", conf.Node{MinFreeBytes: tc.reserve}, tc.free); f.OK != tc.ok || f.Warning != tc.warning || !strings.Contains(f.Says, tc.says) {
			t.Errorf("%+v: %+v", tc, f)
		}
	}
}
