package payments

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"

	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// smallDisk mounts a file system in memory, and returns its folder and a function that shrinks it to some free space.
func smallDisk(t *testing.T) (dir string, leave func(free int64) error) {
	const size = 1 << 30
	dir = t.TempDir()
	err := syscall.Mount("tmpfs", dir, "tmpfs", 0, fmt.Sprint("size=", size))
	if errors.Is(err, os.ErrPermission) {
		t.Skip("needs root to mount a small disk")
	}
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = syscall.Unmount(dir, syscall.MNT_DETACH) })

	return dir, func(want int64) error {
		var disk syscall.Statfs_t
		if err := syscall.Statfs(dir, &disk); err != nil {
			return err
		}
		used := int64(disk.Blocks-disk.Bfree) * disk.Bsize
		return syscall.Mount("tmpfs", dir, "tmpfs", syscall.MS_REMOUNT, fmt.Sprint("size=", used+want))
	}
}

func TestBackupToAnotherDiskWorksWhileThisOneIsNearlyFull(t *testing.T) {
	tier.Slow(t)
	disk, leave := smallDisk(t)
	w := newCardWorld(t, noPoll)
	w.origin.Kill()
	w.origin.Config.Node.DataDir = filepath.Join(disk, "data")
	w.origin.Config.Node.MinFreeBytes = kv.DefaultReserve
	w.restart()
	course := w.createCourse()

	w.must(leave(207 << 20))
	w.backUp()
	if w.logged("result of backup not stored") > 0 {
		t.Error("the backup's result did not get into the reserve")
	}

	w.must(leave(32 << 20)) // too little for any row
	w.backUp()
	if w.logged("result of backup not stored") == 0 {
		t.Error("the backup's result has used the last of the reserve")
	}

	w.origin.Kill()
	var restore func()
	for _, free := range []int64{207 << 20, 100 << 20} { // a database does not open with less than 64 MiB
		w.must(leave(free))
		restore = w.backUp()
	}

	adoptions := w.logged("collection adopted")
	restore()
	if got := w.awaitListed(); got != course || w.logged("collection adopted") > adoptions {
		t.Errorf("the backup has %+v, want %+v", got, course)
	}
}
