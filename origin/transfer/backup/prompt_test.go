package backup_test

import (
	"context"
	"fmt"
	"io"
	"iter"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/transfer/backup"
)

// destination counts the objects that are written or listed, and can be down.
type destination struct {
	objects.Store
	touched atomic.Int32
	isDown  atomic.Bool
}

func (d *destination) Put(ctx context.Context, name string, body io.ReaderAt, size int64, sum []byte) error {
	if d.isDown.Load() {
		return fault.New("test", fault.Unavailable, "the server is gone")
	}
	d.touched.Add(1)
	return d.Store.Put(ctx, name, body, size, sum)
}

func (d *destination) List(ctx context.Context, prefix, after string) iter.Seq2[objects.Object, error] {
	return func(yield func(objects.Object, error) bool) {
		for o, err := range d.Store.List(ctx, prefix, after) {
			d.touched.Add(1)
			if !yield(o, err) {
				return
			}
		}
	}
}

// running is an origin with hourly backups, on a simulated clock.
type running struct {
	*origin
	*backup.Service
	to       *destination
	archive  *backup.Archive
	revision atomic.Int32
	stop     func()
	isEmpty  bool
}

func simulate(t *testing.T, test func(*testing.T, *running)) {
	synctest.Test(t, func(t *testing.T) {
		target, _ := folder(t)
		r := &running{origin: newOrigin(t), to: &destination{Store: target}, stop: func() {}}
		r.archive = openArchive(t, r.to, nil)
		defer func() { r.stop() }()
		test(t, r)
	})
}

func (r *running) restart() {
	r.stop()

	var err error
	r.Service, err = backup.NewService(backup.ServiceConfig{Source: r.source(), State: r.db.Bucket("backup"), Log: zap.NewNop(),
		IsEmpty: r.isEmpty, Every: time.Hour, Keep: 48 * time.Hour, Revision: func() int { return int(r.revision.Load()) },
		Open: func(context.Context) (*backup.Archive, error) { return r.archive, nil }}, backup.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		r.t.Fatal(err)
	}

	ctx, cancel := context.WithCancel(r.t.Context())
	var run sync.WaitGroup
	run.Go(func() { _ = r.Run(ctx) })
	r.stop = func() {
		cancel()
		run.Wait()
	}
	synctest.Wait()
}

func (r *running) revoke(key string) {
	r.put(r.db, "account_entries", key, "revoked")
	r.Prompt()
}

// assertAfter lets time pass, and counts the backups.
func (r *running) assertAfter(d time.Duration, want int) {
	r.t.Helper()
	time.Sleep(d)
	synctest.Wait()
	if ids, err := r.archive.List(r.t.Context(), ""); err != nil || len(ids) != want {
		r.t.Errorf("backups %v, want %d: %v", ids, want, err)
	}
}

// assertRevoked restores the newest backup.
func (r *running) assertRevoked(key string) *restored {
	r.t.Helper()
	newest, err := r.archive.Find(r.t.Context(), "", "")
	if err != nil {
		r.t.Fatal(err)
	}

	got := restore(r.t, r.archive, newest)
	got.sameContent(r.origin)
	if _, err := got.db.Bucket("account_entries").Get([]byte(key)); err != nil {
		r.t.Errorf("the restore undoes the revocation of %s: %v", key, err)
	}
	return got
}

func TestPromptBackupsReplaceEachOtherAndKeepTheRegularOnes(t *testing.T) {
	simulate(t, func(t *testing.T, r *running) {
		r.restart()
		r.assertAfter(5*time.Minute, 1)
		first := r.Status().Last.ID

		for _, key := range []string{"a", "b", "c"} {
			r.add(model.VideoID("film-"+key), 100)
			r.revoke(key)
			r.assertAfter(time.Minute, 2)
			r.assertRevoked(key)
		}

		r.put(r.db, "account_entries", "d", "revoked")
		r.revision.Add(1)
		r.assertAfter(time.Minute, 2)
		r.assertRevoked("d")

		r.restart()
		r.assertAfter(50*time.Minute, 2)
		r.assertAfter(2*time.Minute, 3) // an hour after the first
		if _, err := r.archive.Find(t.Context(), "", first); err != nil {
			t.Error(err)
		}
	})
}

func TestPromptBackupSurvivesARestartAndAnOutage(t *testing.T) {
	simulate(t, func(_ *testing.T, r *running) {
		r.restart()
		r.revoke("before a restart")
		r.restart()
		r.assertAfter(time.Minute, 2)
		r.assertRevoked("before a restart")

		r.to.isDown.Store(true)
		r.revoke("during an outage")
		r.assertAfter(time.Minute, 2)
		r.to.isDown.Store(false)
		r.assertAfter(time.Minute, 3)
		r.assertRevoked("during an outage")
	})
}

func TestPromptBackupLeavesUnchangedVideosAndUploadsAlone(t *testing.T) {
	simulate(t, func(t *testing.T, r *running) {
		const videos = 50
		for i := range videos {
			r.add(model.VideoID(fmt.Sprint("film-", i)), 100)
		}
		upload, content := filepath.Join(r.conf.Node.DataDir, "uploads", "film"), strings.Repeat("a", 9*mega)
		write(t, upload, content)
		r.restart()

		// Only a backup that reads the file again sees this change.
		info, err := os.Stat(upload)
		if err != nil {
			t.Fatal(err)
		}
		write(t, upload, strings.ToUpper(content))
		if err := os.Chtimes(upload, info.ModTime(), info.ModTime()); err != nil {
			t.Fatal(err)
		}

		r.to.touched.Store(0)
		r.revoke("a")
		r.assertAfter(time.Minute, 2)
		if n := r.to.touched.Load(); n >= videos/2 {
			t.Errorf("%d objects were written or listed for %d unchanged videos", n, videos)
		}
		if r.assertRevoked("a").files["data/uploads/film"].String() != content {
			t.Error("the unchanged upload was read again")
		}

		write(t, upload, content+"more")
		r.revoke("b")
		r.assertAfter(time.Minute, 2)
		if r.assertRevoked("b").files["data/uploads/film"].String() != content+"more" {
			t.Error("the upload has grown, and was not read again")
		}
	})
}
