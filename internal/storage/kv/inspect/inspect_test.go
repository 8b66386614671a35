package inspect_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"
	"github.com/dgraph-io/badger/v4/options"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/kv/inspect"
)

const (
	rowsPerRun = 6
	// usedBytes is more than these tests write to a log. The rest of a preallocated one is not copied.
	usedBytes = 1 << 20
)

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func open(dir string) (*kv.DB, error) {
	return kv.Open(kv.Config{Dir: dir, Sync: true, CacheBytes: 1 << 20, Reserve: 1})
}

// row returns a key and its value. Every other value is large enough for the value log.
func row(i int) (key, value []byte) {
	return fmt.Append(nil, "row-", i), bytes.Repeat([]byte{byte('a' + i)}, 10+i%2*5000)
}

func copyFile(t *testing.T, from, to string) {
	in, err := os.Open(from)
	must(t, err)
	defer in.Close()

	content, err := io.ReadAll(io.LimitReader(in, usedBytes))
	must(t, err)
	must(t, os.WriteFile(to, content, 0o600))
}

func copyOf(t *testing.T, dir string) string {
	to := t.TempDir()
	entries, err := os.ReadDir(dir)
	must(t, err)
	for _, e := range entries {
		copyFile(t, filepath.Join(dir, e.Name()), filepath.Join(to, e.Name()))
	}
	return to
}

// images returns a database after three runs, and as a crash at the end of the third would have left it. Each run leaves
// one table and one value log.
func images(t *testing.T) (stopped, crashed string) {
	stopped = t.TempDir()
	for run := range 3 {
		db, err := open(stopped)
		must(t, err)
		for i := range rowsPerRun {
			must(t, db.Bucket("b").Put(row(run*rowsPerRun+i)))
		}
		must(t, db.Update(func(*kv.Txn) error { return nil })) // gets no version

		crashed = copyOf(t, stopped)
		must(t, db.Close())
	}
	return stopped, crashed
}

func assertComplete(t *testing.T, dir string) {
	t.Helper()
	db, err := open(dir)
	must(t, err)
	defer db.Close()

	for i := range 3 * rowsPerRun {
		key, want := row(i)
		if got, err := db.Bucket("b").Get(key); err != nil || !bytes.Equal(got, want) {
			t.Fatalf("%s has %d bytes: %v", key, len(got), err)
		}
	}
}

func contentOf(t *testing.T, dir string) string {
	entries, err := os.ReadDir(dir)
	must(t, err)

	var all strings.Builder
	for _, e := range entries {
		content, err := os.ReadFile(filepath.Join(dir, e.Name()))
		must(t, err)
		all.WriteString(e.Name())
		all.Write(content)
	}
	return all.String()
}

func assertRefused(t *testing.T, dir, name string) {
	t.Helper()
	before := contentOf(t, dir)

	_, err := open(dir)
	if fault.KindOf(err) != fault.Corrupt || !strings.Contains(err.Error(), filepath.Join(dir, name)) {
		t.Fatalf("got %v, want an error about %s", err, name)
	}
	if contentOf(t, dir) != before {
		t.Error("the files have changed")
	}
}

func TestDamageIsRefusedAndNothingIsChanged(t *testing.T) {
	stopped, crashed := images(t)
	const removed = -1

	for name, sizes := range map[string][]int64{
		"MANIFEST":    {removed, 0, 7, 16, 20, 30},
		"000002.sst":  {removed, 0, 3, 100},
		"000001.vlog": {removed, 0, 20, 6000},
		"000003.vlog": {removed, 0, 20, 6000},
		"00001.mem":   {removed, 0, 20, 200},
	} {
		for _, image := range []string{stopped, crashed} {
			isMemtable := filepath.Ext(name) == ".mem"
			if isMemtable && image == stopped {
				continue
			}

			for _, size := range sizes {
				dir := copyOf(t, image)
				if size != removed {
					must(t, os.Truncate(filepath.Join(dir, name), size))
					assertRefused(t, dir, name)
					continue
				}

				must(t, os.Remove(filepath.Join(dir, name)))
				assertRefused(t, dir, strings.Replace(name, "00001.mem", "*.mem", 1))
			}
		}
	}
}

func TestChangedBytesAreRefused(t *testing.T) {
	_, crashed := images(t)
	for _, name := range []string{"MANIFEST", "000001.sst", "000003.vlog", "00001.mem"} {
		dir := copyOf(t, crashed)
		content, err := os.ReadFile(filepath.Join(dir, name))
		must(t, err)

		content[25] ^= 1
		must(t, os.WriteFile(filepath.Join(dir, name), content, 0o600))
		assertRefused(t, dir, name)
	}
}

func TestWhatACrashLeavesIsNoDamage(t *testing.T) {
	stopped, crashed := images(t)
	appendTo := func(name, content string) func(*testing.T, string) {
		return func(t *testing.T, dir string) {
			old, _ := os.ReadFile(filepath.Join(dir, name)) // it may be new
			must(t, os.WriteFile(filepath.Join(dir, name), append(old, content...), 0o600))
		}
	}
	unlisted := func(from string) func(*testing.T, string) {
		return func(t *testing.T, dir string) {
			copyFile(t, filepath.Join(stopped, from), filepath.Join(dir, "000009.sst"))
		}
	}
	truncate := func(name string) func(*testing.T, string) {
		return func(t *testing.T, dir string) { must(t, os.Truncate(filepath.Join(dir, name), 7)) }
	}

	for name, leave := range map[string]func(*testing.T, string){
		"empty memtable":          appendTo("00002.mem", ""),
		"empty value log":         appendTo("000004.vlog", ""),
		"empty table":             appendTo("000009.sst", ""),
		"half-written table":      appendTo("000009.sst", strings.Repeat("\x00", 500)),
		"torn manifest":           appendTo("MANIFEST", "\x00\x00\x40\x00crc.abc"),
		"manifest without a body": appendTo("MANIFEST", "\x00\x00\x00\x02crc.\x00\x00"),
		"unfinished flush":        unlisted("000003.sst"),
		"unfinished compaction":   unlisted("000002.sst"),
		"short key registry":      truncate("KEYREGISTRY"),
		"short statistics":        truncate("DISCARD"),
		"short pid file":          truncate("LOCK"),
	} {
		t.Run(name, func(t *testing.T) {
			dir := copyOf(t, crashed)
			leave(t, dir)
			assertComplete(t, dir)
		})
	}
}

// Badger alone stands for an earlier release, which keeps no Witness.
func TestGarbageCollectionByAnEarlierReleaseIsNoDamage(t *testing.T) {
	_, dir := images(t)
	settings := badger.DefaultOptions(dir).WithLogger(nil).WithCompression(options.None).WithValueThreshold(4 << 10).
		WithMemTableSize(16 << 20).WithBlockCacheSize(1 << 20)

	garbage, err := badger.InitDiscardStats(settings)
	must(t, err)
	garbage.Update(1, 1<<20) // makes it pick the first value log
	must(t, garbage.Close(-1))

	db, err := badger.Open(settings)
	must(t, err)
	must(t, db.Close()) // waits for the flush of the old memtable, which would race with the copy

	db, err = badger.Open(settings)
	must(t, err)
	must(t, db.RunValueLogGC(0.5))
	crashed := copyOf(t, dir) // the moved values are in the memtable
	must(t, db.Close())

	assertComplete(t, crashed)
	assertComplete(t, dir)
}

func TestValueLogWithoutLiveRowsMayBeMissing(t *testing.T) {
	dir, _ := images(t)
	db, err := open(dir)
	must(t, err)
	for i := range rowsPerRun {
		key, _ := row(i)
		must(t, db.Bucket("b").Delete(key))
	}
	must(t, db.Close())

	must(t, os.Remove(filepath.Join(dir, "000001.vlog")))
	_, err = inspect.Folder(dir)
	must(t, err)
}

func FuzzFolder(f *testing.F) {
	f.Add([]byte("Bdgr\x00\x00\x00\x08"), make([]byte, 40))
	f.Add([]byte("Bdgr\x00\x00\x00\x08\xff\xff\xff\xff"), append(make([]byte, 22), 0xff, 0xff, 0xff, 0x7f, 1, 0))

	f.Fuzz(func(t *testing.T, manifest, other []byte) {
		dir := t.TempDir()
		must(t, os.WriteFile(filepath.Join(dir, "MANIFEST"), manifest, 0o600))
		for _, name := range []string{"00001.mem", "000001.vlog", "000001.sst", "LOCK"} {
			must(t, os.WriteFile(filepath.Join(dir, name), other, 0o600))
		}

		_, err := inspect.Folder(dir)
		if _, isDamage := errors.AsType[*inspect.Damage](err); err != nil && !isDamage {
			t.Fatal(err)
		}
	})
}
