package pgtest

import (
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"testing"
)

// Disk makes a tablespace on a small disk of its own, and returns a function that makes the disk larger. It needs root.
func (s *Server) Disk(t testing.TB, tablespace string, megabytes int) (grow func(megabytes int)) {
	t.Helper()
	if s.as == nil {
		t.Skip("needs root to mount a small disk")
	}
	dir := filepath.Join(s.dir, tablespace)
	mount := func(flags uintptr, megabytes int) {
		t.Helper()
		if err := syscall.Mount("tmpfs", dir, "tmpfs", flags, fmt.Sprintf("size=%dm,mode=700,uid=%d", megabytes, s.as.Uid)); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.Mkdir(dir, 0o700); err != nil {
		t.Fatal(err)
	}
	mount(0, megabytes)
	t.Cleanup(func() {
		s.Stop(t)
		if err := syscall.Unmount(dir, 0); err != nil {
			t.Error(err)
		}
	})
	if out, err := s.Query(t, fmt.Sprintf("CREATE TABLESPACE %s LOCATION '%s'", tablespace, dir)); err != nil {
		t.Fatalf("%v: %s", err, out)
	}
	return func(megabytes int) { t.Helper(); mount(syscall.MS_REMOUNT, megabytes) }
}
