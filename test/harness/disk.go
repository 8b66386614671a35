package harness

import (
	"errors"
	"fmt"
	"os"
	"syscall"
	"testing"
)

// SmallDisk mounts a file system in memory, and returns its folder and a function that shrinks it to some free space.
func SmallDisk(t *testing.T) (dir string, leave func(free int64) error) {
	const size = 2 << 30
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
