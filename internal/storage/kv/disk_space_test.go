package kv_test

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// smallDisk mounts a small disk until the test ends.
func smallDisk(t *testing.T, mib int) string {
	t.Helper()
	dir := t.TempDir()
	if err := unix.Mount("tmpfs", dir, "tmpfs", 0, fmt.Sprintf("size=%dm", mib)); err != nil {
		t.Skipf("cannot mount a small disk: %v", err)
	}
	t.Cleanup(func() {
		if err := unix.Unmount(dir, 0); err != nil {
			t.Errorf("unmount: %v", err)
		}
	})
	return dir
}

// fill uses up the disk's free space except leave bytes. Undo frees it again.
func fill(t *testing.T, dir string, leave int64) (undo func()) {
	t.Helper()
	free, err := kv.Free(dir)
	if err != nil {
		t.Fatal(err)
	}
	f, err := os.Create(filepath.Join(dir, "filler"))
	if err != nil {
		t.Fatal(err)
	}
	defer f.Close()
	if err := unix.Fallocate(int(f.Fd()), 0, 0, free-leave); err != nil {
		t.Fatal(err)
	}
	return func() {
		if err := os.Remove(f.Name()); err != nil {
			t.Fatal(err)
		}
	}
}

// Without the reserve, SIGBUS would kill the process here.
func TestWritesFailOnAFullDiskAndRecover(t *testing.T) {
	dir := smallDisk(t, 96)
	db, err := kv.Open(kv.Config{Dir: filepath.Join(dir, "db"), Sync: true, Reserve: 40 << 20})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	b := db.Bucket("b")
	if err := b.Put([]byte("before"), []byte("1")); err != nil || db.WriteError() != nil {
		t.Fatal(err, db.WriteError())
	}
	undo := fill(t, dir, 20<<20)
	for range 100 {
		if err := b.Put([]byte("during"), make([]byte, 64<<10)); fault.KindOf(err) != fault.Unavailable || !strings.Contains(err.Error(), "full") {
			t.Fatalf("got %v", err)
		}
	}
	if db.WriteError() == nil {
		t.Error("WriteError is nil")
	}
	if v, err := b.Get([]byte("before")); err != nil || string(v) != "1" {
		t.Errorf("reading on a full disk: %q, %v", v, err)
	}
	if err := b.Delete([]byte("before")); err != nil {
		t.Errorf("deleting on a full disk: %v", err)
	}
	undo()
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	go func() { ended <- db.Run(ctx) }()
	for until := time.Now().Add(30 * time.Second); db.WriteError() != nil; <-time.After(10 * time.Millisecond) {
		if time.Now().After(until) {
			t.Fatalf("the disk has free space again, but WriteError is %v", db.WriteError())
		}
	}
	cancel()
	<-ended
	if err := b.Put([]byte("after"), nil); err != nil {
		t.Errorf("with free space again: %v", err)
	}
	if has, err := b.Has([]byte("during")); has || err != nil {
		t.Errorf("the rejected row exists: %v, %v", has, err)
	}
}

func TestNothingIsWrittenWithoutFreeSpace(t *testing.T) {
	dir := smallDisk(t, 96)
	db, err := kv.Open(kv.Config{Dir: filepath.Join(dir, "db"), Sync: true, Reserve: 40 << 20})
	if err != nil {
		t.Fatal(err)
	}
	b := db.Bucket("b")
	undo := fill(t, dir, 0)
	if err := errors.Join(b.Put([]byte("k"), nil), b.Delete([]byte("k"))); fault.KindOf(b.Delete([]byte("k"))) != fault.Unavailable {
		t.Errorf("got %v", err)
	}
	if _, err := kv.Open(kv.Config{Dir: filepath.Join(dir, "other"), Reserve: 40 << 20}); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("opened on a full disk: %v", err)
	}
	undo()
	if err := db.Close(); err != nil {
		t.Error(err)
	}
}

func TestErrorsOfTransactionFunctionsAreNotWriteErrors(t *testing.T) {
	db := open(t, t.TempDir())
	defer db.Close()
	_ = db.Update(func(tx *kv.Txn) error {
		if err := tx.Put(db.Bucket("a"), []byte("x"), nil); err != nil {
			return err
		}
		return fault.New("test", fault.Conflict, "no")
	})
	if err := db.WriteError(); err != nil {
		t.Errorf("WriteError is %v, want nil", err)
	}
}

func TestPrioritiesShareTheReserve(t *testing.T) {
	dir := smallDisk(t, 96)
	db, err := kv.Open(kv.Config{Dir: filepath.Join(dir, "db"), Reserve: 40 << 20})
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	for freeMiB, lowest := range map[int64]kv.Priority{35: kv.High, 25: kv.Critical, 15: kv.Critical + 1} {
		undo := fill(t, dir, freeMiB<<20)
		for p := kv.Normal; p <= kv.Critical; p++ {
			err := db.Update(func(tx *kv.Txn) error {
				tx.SetPriority(p)
				return tx.Put(db.Bucket("b"), []byte("k"), nil)
			})
			if (err == nil) != (p >= lowest) {
				t.Errorf("%d MiB free, priority %d: %v", freeMiB, p, err)
			}
			if err != nil && (fault.Public(err) != "the server's disk is full: try again later" || !strings.Contains(fault.Detail(err), dir)) {
				t.Errorf("callers read %q, operators %q", fault.Public(err), fault.Detail(err))
			}
		}
		if db.WriteError() == nil {
			t.Errorf("%d MiB free: a write from the reserve cleared WriteError", freeMiB)
		}
		undo()
	}
}
