package cache_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// filled runs a cache with n blobs on disk.
func filled(t *testing.T, src *source, cfg cache.Config, n int) (*cache.Cache, []model.Blob, func()) {
	t.Helper()
	var blobs []model.Blob
	for i := range n {
		blobs = append(blobs, src.add(t, bytes.Repeat([]byte{byte(i), byte(i >> 8)}, 20_000)))
	}
	c, stop := runWith(t, cfg, src)
	for _, b := range blobs {
		if err := c.Fill(t.Context(), b); err != nil {
			t.Fatal(err)
		}
		awaitWrites(c)
	}
	return c, blobs, stop
}

// readAll reads all blobs, checks their bytes, and returns how many were not fetched.
func readAll(t *testing.T, c *cache.Cache, src *source, blobs []model.Blob) (fromDisk int) {
	t.Helper()
	for i, b := range blobs {
		before := src.fetches.Load()
		got, _, err := read(t, c, b)
		if err != nil || !bytes.Equal(got, src.blocks[b.CID]) {
			t.Fatalf("blob %d: %d bytes, %v", i, len(got), err)
		}
		if src.fetches.Load() == before {
			fromDisk++
		}
	}
	return fromDisk
}

// awaitRecovery waits until the disk is healthy and at least the given number of blobs come from
// it. A degraded disk is not used for a while.
func awaitRecovery(t *testing.T, c *cache.Cache, src *source, blobs []model.Blob, atLeast int) {
	t.Helper()
	for end := time.Now().Add(time.Minute); ; <-time.After(10 * time.Millisecond) {
		n := readAll(t, c, src, blobs)
		code, says := c.Trouble()
		if n >= atLeast && code == "" {
			return
		}
		if time.Now().After(end) {
			t.Fatalf("%d of %d came from disk: %s, %s", n, len(blobs), code, says)
		}
	}
}

func onlyDisk(dir string) cache.Config {
	return cache.Config{MemoryBytes: 16, Dir: dir, DiskBytes: 8 << 20, Reserve: 1 << 20}
}

func TestDamagedFilesAreNeverServed(t *testing.T) {
	tier.Slow(t)
	random := rand.New(rand.NewPCG(1, 2))
	damages := map[string]func(t *testing.T, b []byte) []byte{
		"flipped bits": func(_ *testing.T, b []byte) []byte {
			for range 1 + len(b)/2000 {
				b[random.IntN(len(b))] ^= 1 << random.IntN(8)
			}
			return b
		},
		"truncated": func(_ *testing.T, b []byte) []byte { return b[:len(b)/3] },
		"empty":     func(*testing.T, []byte) []byte { return nil },
		"random bytes": func(_ *testing.T, b []byte) []byte {
			for i := range b {
				b[i] = byte(random.Uint32())
			}
			return b
		},
	}
	for name, damage := range damages {
		patterns := []string{"*.vlog", "*"}
		if name == "flipped bits" {
			patterns = append(patterns, "*.sst", "MANIFEST", "*.mem", "DISCARD")
		}
		for _, pattern := range patterns {
			t.Run(name+" "+pattern, func(t *testing.T) {
				src, dir := &source{blocks: map[string][]byte{}}, t.TempDir()
				_, blobs, stop := filled(t, src, onlyDisk(dir), 40)
				stop()
				files, err := filepath.Glob(filepath.Join(dir, "0*", pattern))
				if err != nil {
					t.Fatal(err)
				}
				for _, f := range files {
					b, err := os.ReadFile(f)
					if err != nil {
						t.Fatal(err)
					}
					if len(b) == 0 {
						continue
					}
					if err := os.WriteFile(f, damage(t, b), 0o600); err != nil {
						t.Fatal(err)
					}
				}
				c, stop := runWith(t, onlyDisk(dir), src)
				t.Logf("%d of %d came from disk", readAll(t, c, src, blobs), len(blobs))
				awaitWrites(c)
				awaitRecovery(t, c, src, blobs, len(blobs)/2)
				stop()
			})
		}
	}
}

// Reading a mapped file that was truncated causes a memory fault, like an I/O error.
func TestIOErrorDoesNotKillTheProcess(t *testing.T) {
	src, dir := &source{blocks: map[string][]byte{}}, t.TempDir()
	c, blobs, stop := filled(t, src, onlyDisk(dir), 40)
	defer stop()
	old := generations(t, dir)[0]
	files, err := filepath.Glob(filepath.Join(old, "*.vlog"))
	if err != nil || len(files) == 0 {
		t.Fatal(files, err)
	}
	for _, f := range files {
		if err := os.Truncate(f, 0); err != nil {
			t.Fatal(err)
		}
	}
	if n := readAll(t, c, src, blobs[:1]); n != 0 {
		t.Error("the block was not fetched")
	}
	if code, _ := c.Trouble(); code != "cache-disk-failing" { // checked before reading another generation, which may succeed
		t.Errorf("trouble %q", code)
	}
	readAll(t, c, src, blobs)
	if _, err := os.Stat(old); !os.IsNotExist(err) {
		t.Errorf("the folder was not deleted: %v", err)
	}
}

func TestHangingDiskIsNotUsed(t *testing.T) {
	tier.Slow(t)
	src, dir := &source{blocks: map[string][]byte{}}, t.TempDir()
	c, blobs, stop := filled(t, src, onlyDisk(dir), 20)
	defer stop()
	release := c.HangDisk()
	if n := readAll(t, c, src, blobs); n != 0 {
		t.Errorf("%d blobs came from a disk that hangs", n)
	}
	if code, says := c.Trouble(); code != "cache-disk-slow" {
		t.Errorf("trouble %q %q", code, says)
	}
	release()
	awaitRecovery(t, c, src, blobs, 1)
}

func TestCacheWorksWhenTheDiskIsFull(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	if err := unix.Mount("tmpfs", dir, "tmpfs", 0, "size=48m"); err != nil {
		t.Skipf("mounting a small disk: %v", err)
	}
	defer func() {
		if err := unix.Unmount(dir, 0); err != nil {
			t.Errorf("unmount: %v", err)
		}
	}()
	src := &source{blocks: map[string][]byte{}}
	cfg := cache.Config{MemoryBytes: 16, Dir: filepath.Join(dir, "cache"), DiskBytes: 8 << 20, Reserve: 8 << 20}
	c, blobs, stop := filled(t, src, cfg, 40)
	defer stop()
	if n := readAll(t, c, src, blobs); n != len(blobs) {
		t.Fatalf("%d of %d blobs are on disk", n, len(blobs))
	}
	// Another program fills the disk, so the cache deletes its own files.
	filler, err := os.Create(filepath.Join(dir, "filler"))
	if err != nil {
		t.Fatal(err)
	}
	defer filler.Close()
	if err := unix.Fallocate(int(filler.Fd()), 0, 0, 34<<20); err != nil {
		t.Fatal(err)
	}
	more := []model.Blob{src.add(t, []byte("one more")), src.add(t, []byte("and another"))}
	if n := readAll(t, c, src, more); n != 0 {
		t.Errorf("%d new blobs came from disk", n)
	}
	awaitWrites(c)
	if code, says := c.Trouble(); code != "cache-disk-full" {
		t.Errorf("trouble %q %q", code, says)
	}
	readAll(t, c, src, blobs)
	if err := os.Remove(filler.Name()); err != nil {
		t.Fatal(err)
	}
	filler.Close()
	awaitRecovery(t, c, src, blobs, 1)
}

const helperVar = "STREAMGATE_CACHE_HELPER"

// largeDisk has room for everything that a test writes.
func largeDisk(dir string) cache.Config {
	cfg := onlyDisk(dir)
	cfg.DiskBytes = 64 << 20
	return cfg
}

// numbered returns the same blob in both processes.
func numbered(t *testing.T, src *source, i int) model.Blob {
	sum := sha256.Sum256([]byte(fmt.Sprint(i)))
	return src.add(t, bytes.Repeat(sum[:], 500+i%700))
}

// TestHelperFillsUntilKilled runs in the process that the next test kills.
func TestHelperFillsUntilKilled(t *testing.T) {
	dir := os.Getenv(helperVar)
	if dir == "" {
		t.Skip("runs in a helper process only")
	}
	src := &source{blocks: map[string][]byte{}}
	c, _ := runWith(t, largeDisk(dir), src)
	for i := 0; ; i++ {
		b := numbered(t, src, i)
		if err := c.Fill(context.Background(), b); err != nil {
			t.Fatal(err)
		}
		awaitWrites(c)
		fmt.Println(i)
	}
}

func TestCacheIsIntactAfterAKill(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	last := 0
	for round := range 3 {
		cmd := exec.Command(os.Args[0], "-test.run=^TestHelperFillsUntilKilled$")
		cmd.Env = append(os.Environ(), helperVar+"="+dir)
		out, err := cmd.StdoutPipe()
		if err != nil {
			t.Fatal(err)
		}
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		for last < 150*(round+1) { // each process starts at 0 and finds earlier blobs on disk
			if _, err := fmt.Fscanln(out, &last); err != nil {
				t.Fatalf("the process ended after %d: %v", last, err)
			}
		}
		if err := cmd.Process.Signal(syscall.SIGKILL); err != nil {
			t.Fatal(err)
		}
		_ = cmd.Wait() // always fails, because the process was killed
		src := &source{blocks: map[string][]byte{}}
		var blobs []model.Blob
		for i := range last {
			blobs = append(blobs, numbered(t, src, i))
		}
		c, stop := runWith(t, largeDisk(dir), src)
		n := readAll(t, c, src, blobs)
		stop()
		t.Logf("round %d: %d of %d came from disk", round, n, len(blobs))
		if n < len(blobs)*9/10 {
			t.Errorf("round %d: only %d of %d are on disk", round, n, len(blobs))
		}
	}
}
