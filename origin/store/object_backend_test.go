package store_test

import (
	"bytes"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/store/storetest"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestObjects(t *testing.T) {
	tier.Slow(t)
	storetest.Run(t, func(t *testing.T) store.Backend { return start(t, database(t), t.TempDir(), store.Refuse).Objects })
}

func TestObjectsOutliveTheirRowsByADay(t *testing.T) {
	o := start(t, database(t), t.TempDir(), store.Refuse)
	o.publish("deleted")
	again := o.publish("imported again")
	data, err := o.store.Block(t.Context(), again.CID)
	require(t, err)
	o.drop("deleted")
	o.drop("imported again")
	_, err = o.store.PutBlob(t.Context(), "import", bytes.NewReader(data))
	require(t, err)
	if s := o.sweep(); s.Objects != 2 || s.Unreferenced != 0 {
		t.Errorf("a deleted video counts as unknown: %+v", s)
	}
	if early, late := o.blocksAfter(23), o.blocksAfter(25); early != 2 || late != 1 {
		t.Errorf("%d blocks before the day is over and %d after it, want 2 and 1", early, late)
	}
	o.plays(again)
	if lines := o.log.FilterMessage("unreferenced objects deleted").All(); len(lines) != 1 || lines[0].ContextMap()["objects"] != int64(1) {
		t.Errorf("log: %v", lines)
	}
	if strings.Contains(dump(t, o.db), "t/blocks/") {
		t.Error("tombstones are left")
	}
}

// strand stores objects without rows, and returns their keys.
func strand(t *testing.T, dir string, n int) (keys [][]byte) {
	t.Helper()
	require(t, os.MkdirAll(filepath.Join(dir, "blocks", "78"), 0o700))
	for i := range n {
		key := fmt.Appendf(nil, "b/%dx", i)
		require(t, os.WriteFile(filepath.Join(dir, "blocks", "78", fmt.Sprintf("%x", key)), nil, 0o600))
		keys = append(keys, key)
	}
	return keys
}

func TestLeftoversAreDeletedADayAfterTheyAreFirstSeen(t *testing.T) {
	dir := t.TempDir()
	o := start(t, database(t), dir, store.Refuse)
	film := o.publish("film")
	strand(t, dir, 3)
	if o.blocksAfter(1000) != 4 {
		t.Error("objects were deleted on first sight")
	}
	if s := o.sweep(); s.Unreferenced != 3 || o.blocksAfter(23) != 4 || o.blocksAfter(25) != 1 {
		t.Errorf("leftovers: %+v", s)
	}
	o.plays(film)
	strand(t, dir, 9)
	if o.sweep(); o.History.Held() == nil || o.blocksAfter(1000) != 10 {
		t.Error("most of the bucket is unknown, and deletion goes on")
	}
}

func TestSweepAndPurgeWorkInBatches(t *testing.T) {
	tier.Slow(t)
	dir := t.TempDir()
	o := start(t, database(t), dir, store.Refuse)
	keys := strand(t, dir, 2100)
	rows := slices.Repeat([][]byte{{1, 0, 0, 0, 0, 0, 0, 0, 0}}, len(keys)) // of empty objects
	require(t, o.db.Bucket("content").PutAll(keys, rows))
	if s := o.sweep(); s != (store.Swept{Objects: 2100, Queries: 3}) {
		t.Errorf("swept %+v", s)
	}
	require(t, o.Write(store.Batch{Delete: keys}))
	if left, requests := o.blocksAfter(25), o.log.FilterMessage("unreferenced objects deleted").Len(); left != 0 || requests != 3 {
		t.Errorf("%d objects are left after %d requests, want 0 after 3", left, requests)
	}
}

func TestDeletedUploadIsBackIfTheDatabaseLosesTheCommit(t *testing.T) {
	dir, db := t.TempDir(), database(t)
	o := start(t, db, dir, store.Refuse)
	uploads, ctx := o.Uploads(), t.Context()
	const record, part, rejected = "uploads/u1/record", "uploads/u1/from-0", "uploads/u1/from-5"
	for _, name := range []string{record, part, rejected} {
		require(t, uploads.Put(ctx, name, strings.NewReader("bytes"), 5, nil))
	}
	standby := copyOf(t, db)
	for _, name := range []string{rejected, record, part} {
		require(t, uploads.Delete(ctx, name))
	}
	if _, err := objects.ReadAll(ctx, uploads, record, 10); fault.KindOf(err) != fault.NotFound || len(names(t, uploads, "uploads/")) != 0 {
		t.Errorf("the deleted upload is visible: %v", err)
	}
	o.failOver(standby)
	if got := names(t, uploads, "uploads/"); !slices.Equal(got, []string{part, record}) {
		t.Errorf("after the failover: %q", got)
	}
	o.failOver(db)
	require(t, uploads.Put(ctx, record, strings.NewReader("again"), 5, nil))
	o.blocksAfter(25)
	if got := names(t, o.bucket, "uploads/"); !slices.Equal(got, []string{record}) {
		t.Errorf("a day later: %q", got)
	}
}

func TestMissingAndDamagedObjectsAreCorrupt(t *testing.T) {
	o := start(t, database(t), t.TempDir(), store.Refuse)
	b, s := o.bucket, o.store
	blob, err := s.PutBlob(t.Context(), "v1", bytes.NewReader(make([]byte, 100_000)))
	if err != nil {
		t.Fatal(err)
	}
	name := names(t, b, "blocks/")[0]
	for what, spoil := range map[string]func() error{
		"damaged": func() error { return b.Put(t.Context(), name, bytes.NewReader(make([]byte, 100_000)[1:]), 99_999, nil) },
		"longer":  func() error { return b.Put(t.Context(), name, bytes.NewReader(make([]byte, 100_001)), 100_001, nil) },
		"missing": func() error { return b.Delete(t.Context(), name) },
	} {
		if err := spoil(); err != nil {
			t.Fatal(err)
		}
		if _, err := s.Block(t.Context(), blob.CID); err == nil || fault.KindOf(err) != fault.Corrupt {
			t.Errorf("%s: %v", what, err)
		}
	}
	if _, err := s.Block(t.Context(), "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy"); err == nil || fault.KindOf(err) != fault.NotFound {
		t.Errorf("unknown block: %v", err)
	}
}
