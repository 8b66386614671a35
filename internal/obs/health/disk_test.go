package health

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/test/harness/tier"
)

const hang = 30 * time.Second

// mount mounts a disk of 8 MiB until the test ends.
func mount(t *testing.T) string {
	t.Helper()
	dir := t.TempDir()
	if err := unix.Mount("tmpfs", dir, "tmpfs", 0, "size=8m"); err != nil {
		t.Skipf("cannot mount a small disk: %v", err)
	}
	t.Cleanup(func() {
		if err := unix.Unmount(dir, 0); err != nil {
			t.Errorf("unmount: %v", err)
		}
	})
	return dir
}

// watched runs a Disk until the test ends.
func watched(t *testing.T, d *Disk) *Disk {
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- d.Run(ctx) }()
	t.Cleanup(func() { cancel(); <-ended })
	return d
}

// says waits until the check returns exactly these codes.
func says(t *testing.T, d *Disk, want string) {
	t.Helper()
	until := time.Now().Add(hang)
	for codes(d.Check()) != want {
		if time.Now().After(until) {
			t.Fatalf("says %v, want %q", d.Check(), want)
		}
		<-time.After(10 * time.Millisecond)
	}
}

func TestFullDiskIsReportedAndRecovers(t *testing.T) {
	dir := mount(t)
	d := watched(t, NewDisk(dir, 1<<20))
	says(t, d, "")
	filler := filepath.Join(dir, "filler")
	for _, step := range []struct {
		bytes int64
		says  string
	}{{5 << 20, "~disk-low"}, {15 << 19, "disk-full"}, {8 << 20, "disk-full"}} {
		f, err := os.OpenFile(filler, os.O_CREATE|os.O_WRONLY, 0o600)
		if err != nil {
			t.Fatal(err)
		}
		err = unix.Fallocate(int(f.Fd()), 0, 0, step.bytes)
		f.Close()
		if err != nil && !errors.Is(err, unix.ENOSPC) {
			t.Fatal(err)
		}
		if err != nil { // fill the rest to the last byte
			if err := os.WriteFile(filler, make([]byte, 8<<20), 0o600); err == nil {
				t.Fatal("the disk does not fill up")
			}
		}
		says(t, d, step.says)
	}
	if err := os.Remove(filler); err != nil {
		t.Fatal(err)
	}
	says(t, d, "")
}

func TestReadOnlyDiskIsReportedAndRecovers(t *testing.T) {
	tier.Slow(t)
	dir := mount(t)
	d := watched(t, NewDisk(dir, 1<<20))
	says(t, d, "")
	remount := func(flags uintptr) {
		t.Helper()
		until := time.Now().Add(hang) // a probe may have its file open
		for {
			err := unix.Mount("tmpfs", dir, "tmpfs", unix.MS_REMOUNT|flags, "size=8m")
			if err == nil {
				return
			}
			if time.Now().After(until) {
				t.Fatal(err)
			}
		}
	}
	remount(unix.MS_RDONLY)
	says(t, d, "disk-failing")
	remount(0)
	says(t, d, "")
}

func TestMissingFolderIsReported(t *testing.T) {
	dir := filepath.Join(t.TempDir(), "gone")
	d := watched(t, NewDisk(dir, 1))
	says(t, d, "disk-failing")
}

// A hanging write is reported before it returns.
func TestSlowDiskIsReportedWhileItHangs(t *testing.T) {
	tier.Slow(t)
	d := NewDisk(t.TempDir(), 1)
	hangs, write := make(chan struct{}), d.write
	d.try = func() error { <-hangs; return write() }
	watched(t, d)
	says(t, d, "disk-slow")
	close(hangs)
	says(t, d, "")
}

func ExampleRegistry_Report() {
	b := &Registry{}
	b.Add(func() []Reason {
		return []Reason{{Code: "disk-full", Says: "/data has 3 of 1024 MiB free, want at least 256", Fix: "Free some space"}}
	})
	_, text := b.Report()
	fmt.Println(text)
	// Output:
	// not ready
	// disk-full: /data has 3 of 1024 MiB free, want at least 256. Free some space.
}
