package migrate_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/migrate"
	"github.com/streamgate/streamgate/test/harness/pgtest"
)

// stopAt moves an origin until the move begins a step.
func (o *origin) stopAt(step string, to migrate.Target) {
	o.t.Helper()
	ctx, stop := context.WithCancel(o.t.Context())
	defer stop()
	_, _, err := migrate.Run(ctx, o.conf, to, o.from, zap.NewNop(), func(p migrate.Progress) {
		if p.Step == step {
			stop()
		}
	})
	if err == nil {
		o.t.Fatal("the move did not stop")
	}
}

// belongs checks that only one database can use a bucket.
func belongs(t *testing.T, url string, rows *kv.DB) {
	t.Helper()
	other, err := kv.Open(kv.Config{})
	must(t, err)
	defer other.Close()
	if _, _, err := store.OpenBucket(t.Context(), store.Bucket{Content: conf.Content{URL: url}, Rows: other, Log: zap.NewNop()}); fault.KindOf(err) != fault.Conflict {
		t.Errorf("another database can use the bucket: %v", err)
	}
	if _, _, err := store.OpenBucket(t.Context(), store.Bucket{Content: conf.Content{URL: url}, Rows: rows, Log: zap.NewNop()}); err != nil {
		t.Errorf("the origin cannot start: %v", err)
	}
}

func TestStoppedMoveDoesNotContinueInABucketOfOthers(t *testing.T) {
	o := start(t, pgtest.Start(t).Database(t))
	to := o.target(t)
	o.stopAt(migrate.Rows, to)
	const upload = "uploads/u1/record"
	for _, owned := range []bool{true, false} {
		used := o.target(t)
		if owned {
			other, err := kv.Open(kv.Config{})
			must(t, err)
			defer other.Close()
			_, _, err = store.OpenBucket(t.Context(), store.Bucket{Content: conf.Content{URL: used.ContentURL}, Rows: other, Log: zap.NewNop()})
			must(t, err)
		}
		dest, err := objects.Open(objects.Config{URL: used.ContentURL})
		must(t, err)
		must(t, dest.Put(t.Context(), upload, strings.NewReader("{}"), 2, nil))
		if _, err := migrate.Check(t.Context(), o.conf, used, o.from, zap.NewNop()); fault.KindOf(err) != fault.Conflict {
			t.Errorf("owned %v: a dry run says %v", owned, err)
		}
		if p, _, err := o.move(t.Context(), used); fault.KindOf(err) != fault.Conflict {
			t.Errorf("owned %v: the move says %v", owned, err)
			if err == nil {
				must(t, p.Close())
			}
		}
		if _, err := dest.Head(t.Context(), upload); err != nil {
			t.Errorf("owned %v: an upload of another origin is lost: %v", owned, err)
		}
		if s, err := migrate.ReadState(o.conf.Node.DataDir); err != nil || s.Target != to {
			t.Errorf("the origin remembers the destination %+v, %v", s.Target, err)
		}
	}
	dest, _, err := o.move(t.Context(), to)
	must(t, err)
	defer dest.Close()
	belongs(t, to.ContentURL, dest.Rows)
}

func TestOriginWithABucketMovesItsRows(t *testing.T) {
	o := start(t, pgtest.Start(t).Database(t))
	to := o.target(t)
	backend, _, err := store.OpenBucket(t.Context(), store.Bucket{Content: conf.Content{URL: to.ContentURL}, Rows: o.rows, Log: zap.NewNop()})
	must(t, err)
	o.from.Content, err = store.New(store.Config{Verify: true}, backend, store.NewMetrics(prometheus.NewRegistry()))
	must(t, err)
	_, err = o.from.Content.PutBlob(t.Context(), "v1", strings.NewReader(strings.Repeat("film", 5000)))
	must(t, err)
	o.from.ContentMover, o.conf.Origin.Content.URL = nil, to.ContentURL
	dest, _, err := o.move(t.Context(), to)
	must(t, err)
	defer dest.Close()
	belongs(t, to.ContentURL, dest.Rows)
}

func TestFailedMoveSaysWhatFailed(t *testing.T) {
	o := start(t, pgtest.Start(t).Database(t))
	for i := range 100 {
		_, err := o.from.Content.PutBlob(t.Context(), model.VideoID(fmt.Sprint("w", i)), strings.NewReader(strings.Repeat(fmt.Sprint(i), 5000)))
		must(t, err)
	}
	to := o.target(t)
	blocks, file := filepath.Join(to.ContentURL, "blocks"), filepath.Join(t.TempDir(), "file")
	must(t, os.WriteFile(file, nil, 0o600))
	var once sync.Once
	_, _, err := migrate.Run(t.Context(), o.conf, to, o.from, zap.NewNop(), func(migrate.Progress) {
		once.Do(func() { // a file replaces the folder of the blocks
			// The folder may not exist yet: the first block that is copied can be a small one, which becomes a row.
			if err := os.MkdirAll(blocks, 0o700); err != nil {
				t.Error(err)
			}
			if err := unix.Renameat2(unix.AT_FDCWD, file, unix.AT_FDCWD, blocks, unix.RENAME_EXCHANGE); err != nil {
				t.Error(err)
			}
		})
	})
	if err == nil || !strings.Contains(err.Error(), to.ContentURL) {
		t.Errorf("got %v", err)
	}
}

func TestInterruptedComparisonOfAllRowsIsRepeated(t *testing.T) {
	o := start(t, pgtest.Start(t).Database(t))
	c := o.conf
	o.target(t).Apply(&c)
	dest, err := migrate.Open(t.Context(), c, zap.NewNop())
	must(t, err)
	defer dest.Close()
	o.from.Databases = o.from.Databases[:1]
	copyChanged := migrate.ChangedRows(o.from, dest)
	ended, end := context.WithCancel(t.Context())
	end()
	if _, err := copyChanged(ended); err == nil {
		t.Fatal("the first call was not interrupted")
	}
	_, err = copyChanged(t.Context())
	must(t, err)
	if has, err := dest.Rows.Bucket("key").Has([]byte("v1")); !has || err != nil {
		t.Errorf("a row was not copied: %v", err)
	}
}
