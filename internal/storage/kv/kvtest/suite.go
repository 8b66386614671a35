// Package kvtest has the test suite for implementations of kv.Engine.
package kvtest

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

// Run runs the suite. open returns an empty database and closes it with t.Cleanup.
func Run(t *testing.T, open func(t *testing.T) *kv.DB) {
	for name, check := range map[string]func(*testing.T, *kv.DB){
		"BucketsAreSeparate":             separate,
		"OnlyOneConcurrentInsertWins":    insert,
		"ScanIsOrderedAndStaysInBucket":  scan,
		"FailedTransactionWritesNothing": failed,
		"PutAllWritesAllRows":            putAll,
		"TransactionSeesItsOwnWrites":    ownWrites,
		"ConcurrentChangesAreNotLost":    counters,
		"CursorReadsASnapshotInOrder":    cursor,
		"SnapshotCoversAllBuckets":       snapshot,
		"RowsExpire":                     expire,
		"RowsOfANewerFormatAreRefused":   formats,
		"LongScansReadEachRowOnce":       longScan,
		"ExportedRowsCanBeImported":      export,
		"ManySmallRowsCanBeImported":     manySmall,
		"RowsAreReadTogether":            together,
		"FoldersAreListedOnce":           folders,
	} {
		t.Run(name, func(t *testing.T) { check(t, open(t)) })
	}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func separate(t *testing.T, db *kv.DB) {
	a, b := db.Bucket("a"), db.Bucket("ab")
	must(t, a.Put([]byte("bk"), []byte("1")))
	if _, err := b.Get([]byte("k")); err == nil || fault.KindOf(err) != fault.NotFound {
		t.Fatalf("got %v, want not found", err)
	}
	if has, err := a.Has([]byte("bk")); err != nil || !has {
		t.Fatalf("has %v, %v", has, err)
	}
	if has, err := b.Has([]byte("k")); err != nil || has {
		t.Fatalf("has %v, %v", has, err)
	}
	must(t, a.Delete([]byte("bk")))
	must(t, a.Delete([]byte("bk"))) // again, which is no error
	if has, err := a.Has([]byte("bk")); err != nil || has {
		t.Fatalf("after deleting: has %v, %v", has, err)
	}
}

func insert(t *testing.T, db *kv.DB) {
	nonces := db.Bucket("nonce")
	for round := range 20 {
		var won atomic.Int32
		var wg sync.WaitGroup
		for range 8 {
			wg.Go(func() {
				switch err := nonces.Insert(fmt.Appendf(nil, "n%d", round), nil, time.Minute); {
				case err == nil:
					won.Add(1)
				case fault.KindOf(err) != fault.Conflict:
					t.Error(err)
				}
			})
		}
		wg.Wait()
		if won.Load() != 1 {
			t.Fatalf("round %d: %d callers won", round, won.Load())
		}
	}
}

func scan(t *testing.T, db *kv.DB) {
	a := db.Bucket("a")
	for i := range 10 {
		must(t, a.Put(fmt.Appendf(nil, "k%02d", i), fmt.Append(nil, i)))
	}
	must(t, db.Bucket("b").Put([]byte("k99"), nil))
	var got []string
	err := a.Scan([]byte("k"), []byte("k04"), func(k, v []byte) (bool, error) {
		got = append(got, string(k)+"="+string(v))
		return len(got) < 3, nil
	})
	if want := "[k04=4 k05=5 k06=6]"; err != nil || fmt.Sprint(got) != want {
		t.Fatalf("got %v, %v; want %s", got, err, want)
	}
}

func failed(t *testing.T, db *kv.DB) {
	a := db.Bucket("a")
	err := db.Update(func(tx *kv.Txn) error {
		if err := tx.Put(a, []byte("x"), []byte("1")); err != nil {
			return err
		}
		return fault.New("test", fault.Invalid, "no")
	})
	if fault.KindOf(err) != fault.Invalid {
		t.Fatalf("kind %v", fault.KindOf(err))
	}
	if _, err := a.Get([]byte("x")); err == nil || fault.KindOf(err) != fault.NotFound {
		t.Fatalf("got %v, want not found", err)
	}
}

func putAll(t *testing.T, db *kv.DB) {
	b := db.Bucket("b")
	must(t, b.PutAll([][]byte{[]byte("one"), []byte("two")}, [][]byte{[]byte("1"), []byte("2")}))
	if v, err := b.Get([]byte("two")); string(v) != "2" {
		t.Errorf("got %q, %v", v, err)
	}
}

func ownWrites(t *testing.T, db *kv.DB) {
	b := db.Bucket("b")
	must(t, b.Put([]byte("old"), []byte("1")))
	must(t, db.Update(func(tx *kv.Txn) error {
		must(t, tx.Put(b, []byte("new"), []byte("2")))
		must(t, tx.Delete(b, []byte("old")))
		if v, err := tx.Get(b, []byte("new")); string(v) != "2" {
			t.Errorf("new row: %q, %v", v, err)
		}
		if v, err := tx.Get(b, []byte("old")); err == nil || fault.KindOf(err) != fault.NotFound {
			t.Errorf("deleted row: %q, %v", v, err)
		}
		return nil
	}))
}

// counters moves amounts between two rows, which needs transactions that are as if one ran after the other.
func counters(t *testing.T, db *kv.DB) {
	b := db.Bucket("b")
	names := [][]byte{[]byte("x"), []byte("y")}
	must(t, b.PutAll(names, [][]byte{{100}, {100}}))
	var all sync.WaitGroup
	for range 4 {
		all.Go(func() {
			for range 10 {
				err := db.Update(func(tx *kv.Txn) error {
					from, to := names[0], names[1]
					if rand.N(2) == 0 {
						from, to = to, from
					}
					x, err := tx.Get(b, from)
					if err != nil {
						return err
					}
					y, err := tx.Get(b, to)
					if err != nil {
						return err
					}
					return errors.Join(tx.Put(b, from, []byte{x[0] - 1}), tx.Put(b, to, []byte{y[0] + 1}))
				})
				if err != nil && !errors.Is(err, kv.ErrConflict) {
					t.Error(err)
				}
			}
		})
	}
	all.Wait()
	x, err := b.Get(names[0])
	must(t, err)
	y, err := b.Get(names[1])
	must(t, err)
	if int(x[0])+int(y[0]) != 200 {
		t.Errorf("%d and %d, want a sum of 200", x[0], y[0])
	}
}

func cursor(t *testing.T, db *kv.DB) {
	a, b := db.Bucket("a"), db.Bucket("ab")
	for _, k := range []string{"x1", "x3", "y1"} {
		must(t, errors.Join(a.Put([]byte(k), []byte("v"+k)), b.Put([]byte(k), nil)))
	}
	must(t, a.Cursor(func(c *kv.Cursor) error {
		if err := a.Put([]byte("x2"), nil); err != nil {
			return err
		}
		for _, tt := range []struct{ prefix, from, want string }{{"x", "x", "x1"}, {"x", "x2", "x3"}, {"x", "x4", ""}, {"", "x4", "y1"}, {"", "z", ""}} {
			k, v, err := c.Seek([]byte(tt.prefix), []byte(tt.from))
			if err != nil || string(k) != tt.want || k != nil && string(v) != "v"+tt.want {
				t.Errorf("from %s: %q %q, %v", tt.from, k, v, err)
			}
		}
		if _, _, err := c.Seek([]byte("x"), []byte("x3")); err != nil {
			return err
		}
		if k, _, err := c.Next([]byte("x")); err != nil || k != nil {
			t.Errorf("after the last row: %q, %v", k, err)
		}
		return nil
	}))
}

func snapshot(t *testing.T, db *kv.DB) {
	a, b := db.Bucket("a"), db.Bucket("b")
	must(t, errors.Join(a.Put([]byte("k"), []byte("1")), b.Put([]byte("k"), []byte("1"))))
	must(t, db.Snapshot(func(l *kv.Snapshot) error {
		if first := l.Cursor(a); l.Cursor(a) != first {
			t.Error("two cursors for one bucket")
		}
		if err := errors.Join(a.Put([]byte("k"), []byte("2")), b.Put([]byte("k"), []byte("2"))); err != nil {
			return err
		}
		for _, bucket := range []*kv.Bucket{a, b} { // b's cursor is only created now
			if _, v, err := l.Cursor(bucket).Seek(nil, nil); err != nil || string(v) != "1" {
				t.Errorf("%q, %v", v, err)
			}
		}
		return nil
	}))
}

func expire(t *testing.T, db *kv.DB) {
	b := db.Bucket("b")
	must(t, b.PutTTL([]byte("soon"), []byte("1"), 10*time.Millisecond))
	must(t, b.PutTTL([]byte("late"), []byte("1"), time.Hour))
	for late := time.Now().Add(time.Minute); ; {
		has, err := b.Has([]byte("soon"))
		must(t, err)
		if !has {
			break
		}
		if time.Now().After(late) {
			t.Fatal("the row does not expire")
		}
		time.Sleep(50 * time.Millisecond)
	}
	must(t, b.Insert([]byte("soon"), []byte("2"), time.Hour))
	found := 0
	must(t, b.Scan(nil, nil, func(_, _ []byte) (bool, error) { found++; return true, nil }))
	if found != 2 {
		t.Errorf("%d rows, want 2", found)
	}
}

func formats(t *testing.T, db *kv.DB) {
	b := db.Bucket("b")
	must(t, b.WithFormat(2).Put([]byte("k"), []byte("later")))
	if _, err := b.Get([]byte("k")); fault.KindOf(err) != fault.Unsupported {
		t.Errorf("got %v, want unsupported", err)
	}
	if v, err := b.WithFormat(2).Get([]byte("k")); string(v) != "later" {
		t.Errorf("%q, %v", v, err)
	}
}

func longScan(t *testing.T, db *kv.DB) {
	const rows = 3000
	b := db.Bucket("b")
	var keys, values [][]byte
	for i := range rows {
		keys, values = append(keys, fmt.Appendf(nil, "%05d", i)), append(values, bytes.Repeat([]byte{byte(i)}, 1+i%50))
	}
	must(t, b.PutAll(keys, values))
	next := 0
	must(t, b.Scan(nil, nil, func(k, v []byte) (bool, error) {
		if string(k) != string(keys[next]) || !bytes.Equal(v, values[next]) {
			t.Fatalf("row %d: %q %q", next, k, v)
		}
		next++
		return true, nil
	}))
	if next != rows {
		t.Errorf("%d rows, want %d", next, rows)
	}
	next = 0
	must(t, b.Sizes(func(k []byte, size int64) {
		if size != int64(len(values[next])) {
			t.Errorf("row %s has %d bytes, want %d", k, size, len(values[next]))
		}
		next++
	}))
	if next != rows {
		t.Errorf("%d sizes, want %d", next, rows)
	}
}

func export(t *testing.T, db *kv.DB) {
	must(t, db.Bucket("a").Put([]byte("k"), []byte("1")))
	for i := range 300 {
		must(t, db.Bucket("left-out").Put([]byte{byte(i >> 8), byte(i)}, []byte("2")))
	}
	must(t, db.Bucket("z").WithFormat(7).Put([]byte("k\x00"), bytes.Repeat([]byte("3"), 100_000)))
	must(t, db.Bucket("z").PutTTL([]byte("soon"), []byte("4"), time.Hour))
	read := func() (rows []kv.StoredRow) {
		must(t, db.Export(func(bucket string) bool { return bucket == "left-out" }, func(r kv.StoredRow) error {
			r.Key, r.Value = bytes.Clone(r.Key), bytes.Clone(r.Value)
			rows = append(rows, r)
			return nil
		}))
		return rows
	}
	rows := read()
	if len(rows) != 3 || rows[0].Bucket() != "a" || rows[1].Bucket() != "z" || rows[1].Format != 7 || !rows[0].Expires.IsZero() {
		t.Fatalf("exported %.300v", rows)
	}
	if left := time.Until(rows[2].Expires); left < 59*time.Minute || left > 61*time.Minute {
		t.Errorf("expires in %v, want an hour", left)
	}
	must(t, db.Bucket("a").Put([]byte("k"), []byte("changed")))
	must(t, db.Bucket("z").Delete([]byte("k\x00")))
	must(t, db.Import(rows))
	again := read()
	if len(again) != 3 || string(again[0].Value) != "1" || again[1].Format != 7 || len(again[1].Value) != 100_000 || again[2].Expires.Sub(rows[2].Expires).Abs() > 2*time.Second {
		t.Errorf("after the import: %.300v", again)
	}
}

func manySmall(t *testing.T, db *kv.DB) {
	rows := make([]kv.StoredRow, 40_000)
	for i := range rows {
		rows[i] = kv.StoredRow{Key: fmt.Appendf(nil, "b\x00%05d", i), Format: 1}
	}
	must(t, db.Import(rows))
	found := 0
	must(t, db.Bucket("b").Sizes(func([]byte, int64) { found++ }))
	if found != len(rows) {
		t.Errorf("%d rows, want %d", found, len(rows))
	}
}
