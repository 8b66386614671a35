package chown_test

import (
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/internal/process/chown"
)

func TestOnlyFilesOfRootAreGivenToTheService(t *testing.T) {
	if os.Geteuid() != 0 {
		t.Skip("only root gives files away")
	}
	const service, other = 4001, 4002
	data, content := t.TempDir(), t.TempDir()
	for path, owner := range map[string]int{data: service, filepath.Join(content, "made"): 0, filepath.Join(content, "photo"): other} {
		if path != data {
			if err := os.WriteFile(path, nil, 0o600); err != nil {
				t.Fatal(err)
			}
		}
		if err := os.Chown(path, owner, owner); err != nil {
			t.Fatal(err)
		}
	}
	if err := chown.GiveBack(data, "file://"+content, filepath.Join(content, "missing"), "s3://bucket"); err != nil {
		t.Fatal(err)
	}
	if err := chown.GiveBack("s3://bucket", content); err != nil {
		t.Error(err)
	}
	for name, want := range map[string]uint32{"made": service, "photo": other} {
		info, err := os.Stat(filepath.Join(content, name))
		if err != nil {
			t.Fatal(err)
		}
		if got := info.Sys().(*syscall.Stat_t).Uid; got != want {
			t.Errorf("%s belongs to %d, want %d", name, got, want)
		}
	}
}
