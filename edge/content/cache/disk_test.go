package cache_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/ipfs/go-cid"
	"github.com/multiformats/go-multihash"
	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// corrupt overwrites a block on the disk of a stopped cache.
func corrupt(t *testing.T, dir, id string) {
	t.Helper()
	c, err := cid.Decode(id)
	if err != nil {
		t.Fatal(err)
	}
	h, err := multihash.Decode(c.Hash())
	if err != nil {
		t.Fatal(err)
	}
	for _, folder := range generations(t, dir) {
		db, err := kv.Open(kv.Config{Dir: folder, Bulk: true, Reserve: 1 << 20})
		if err != nil {
			t.Fatal(err)
		}
		if has, _ := db.Bucket("b").Has(h.Digest); has {
			err = db.Bucket("b").Put(h.Digest, []byte("wrong"))
		}
		if cerr := db.Close(); err != nil || cerr != nil {
			t.Fatal(err, cerr)
		}
	}
}

// generations lists the folders of a cache, oldest first.
func generations(t *testing.T, dir string) []string {
	t.Helper()
	out, err := filepath.Glob(filepath.Join(dir, "0*"))
	if err != nil || len(out) == 0 {
		t.Fatalf("generations %v, %v", out, err)
	}
	return out
}

// stored counts the blocks on the disk of a stopped cache.
func stored(t *testing.T, dir string) (blocks int, size int64) {
	t.Helper()
	for _, folder := range generations(t, dir) {
		db, err := kv.Open(kv.Config{Dir: folder, Bulk: true, Reserve: 1 << 20})
		if err != nil {
			t.Fatal(err)
		}
		err = db.Bucket("b").Sizes(func(_ []byte, n int64) { blocks, size = blocks+1, size+n })
		if cerr := db.Close(); err != nil || cerr != nil {
			t.Fatal(err, cerr)
		}
	}
	return blocks, size
}

func TestDiskStaysWithinItsLimitAndKeepsPopularBlocks(t *testing.T) {
	src, dir := &source{blocks: map[string][]byte{}}, t.TempDir()
	const limit = 64_000
	var blobs []model.Blob
	for i := range 200 {
		blobs = append(blobs, src.add(t, bytes.Repeat([]byte{byte(i)}, 1000)))
	}
	c, stop := run(t, src, dir, 16, limit) // memory is too small for any blob
	popular := blobs[0]
	for _, b := range blobs {
		for _, each := range []model.Blob{b, popular} {
			if err := c.Fill(t.Context(), each); err != nil {
				t.Fatal(err)
			}
			awaitWrites(c)
		}
	}
	if n := src.fetches.Load(); n > 205 {
		t.Errorf("%d fetches of 200 blobs: the popular one was deleted", n)
	}
	stop()
	if n, size := stored(t, dir); size > limit || n < 30 {
		t.Errorf("%d blocks with %d bytes, limit %d", n, size, limit)
	}
	if all := diskUsage(t, dir); all > 20<<20 {
		t.Errorf("the folder takes %d bytes", all)
	}
	c, stop = run(t, src, dir, 16, limit)
	defer stop()
	for i, want := range map[int]cache.Outcome{0: cache.DiskHit, 199: cache.DiskHit, 20: cache.Miss} {
		if _, outcome, err := c.Open(context.Background(), blobs[i]); err != nil || outcome != want {
			t.Errorf("blob %d: %s, %v, want %s", i, outcome, err, want)
		}
	}
}

// awaitWrites waits until all fills are on disk.
func awaitWrites(c *cache.Cache) {
	c.AwaitFills()
	for c.Queued() > 0 {
		<-time.After(time.Millisecond)
	}
}

// diskUsage returns the space that a folder takes on disk. Its files are sparse.
func diskUsage(t *testing.T, dir string) (size int64) {
	t.Helper()
	err := filepath.WalkDir(dir, func(path string, e os.DirEntry, err error) error {
		if err != nil || e.IsDir() {
			return err
		}
		var s unix.Stat_t
		err = unix.Stat(path, &s)
		size += s.Blocks * 512
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return size
}
