package backup_test

import (
	"context"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/origin/transfer/backup"
)

func TestNewRevisionsPromptFewBackupsAndExpireNone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		target, _ := folder(t)
		o, archive := newOrigin(t), openArchive(t, target, nil)
		var revision atomic.Int32

		start := func() (stop func()) {
			s, err := backup.NewService(backup.ServiceConfig{Source: o.source(), State: o.db.Bucket("backup"), Log: zap.NewNop(),
				Every: 24 * time.Hour, Keep: 48 * time.Hour, Revision: func() int { return int(revision.Load()) },
				Open: func(context.Context) (*backup.Archive, error) { return archive, nil }}, backup.NewMetrics(prometheus.NewRegistry()))
			if err != nil {
				t.Fatal(err)
			}

			ctx, cancel := context.WithCancel(t.Context())
			var running sync.WaitGroup
			running.Go(func() { _ = s.Run(ctx) })
			return func() {
				cancel()
				running.Wait()
			}
		}
		wantAfter := func(d time.Duration, want int, why string) {
			t.Helper()
			time.Sleep(d)
			synctest.Wait()
			if ids, err := archive.List(t.Context(), ""); err != nil || len(ids) != want {
				t.Errorf("%s: %d backups, want %d: %v", why, len(ids), want, err)
			}
		}

		stop := start()
		wantAfter(5*time.Minute, 1, "without a change")
		revision.Add(3)
		wantAfter(time.Minute, 2, "after three changes")
		for range 9 {
			revision.Add(1)
			wantAfter(time.Minute, 2, "during a burst")
		}
		wantAfter(time.Minute, 3, "after the burst")

		revision.Add(1)
		stop()
		stop = start()
		wantAfter(time.Minute, 4, "after a change and a restart")
		stop()
		defer start()()
		wantAfter(15*time.Minute, 4, "after a restart alone")
	})
}
