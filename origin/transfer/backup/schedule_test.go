package backup_test

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/origin/transfer/backup"
)

func TestBackupFromAClockThatWasAheadNeitherDelaysNorHidesLaterOnes(t *testing.T) {
	target, _ := folder(t)
	var last []byte

	// Each bubble begins at the same time.
	runAt := func(day time.Duration, check func(*backup.Archive)) {
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(day * 24 * time.Hour)
			o, archive := newOrigin(t), openArchive(t, target, nil)
			rows := o.db.Bucket("backup")
			if last != nil {
				if err := rows.Put([]byte("last"), last); err != nil {
					t.Fatal(err)
				}
			}

			s, err := backup.NewService(backup.ServiceConfig{Source: o.source(), State: rows, Log: zap.NewNop(), Every: 24 * time.Hour,
				Open: func(context.Context) (*backup.Archive, error) { return archive, nil }}, backup.NewMetrics(prometheus.NewRegistry()))
			if err != nil {
				t.Fatal(err)
			}
			anHour, cancel := context.WithTimeout(t.Context(), time.Hour)
			defer cancel()
			_ = s.Run(anHour)

			last, _ = rows.Get([]byte("last"))
			check(archive)
		})
	}

	runAt(31, func(*backup.Archive) {})
	runAt(1, func(a *backup.Archive) {
		ids, err := a.List(context.Background(), "")
		if err != nil || len(ids) != 2 {
			t.Fatalf("backups %v, %v", ids, err)
		}
		if s, err := a.Find(context.Background(), "", ""); err == nil || !strings.Contains(err.Error(), ids[1]+" is dated in the future") {
			t.Errorf("found %s, %v", s.ID, err)
		}
		if s, err := a.Find(context.Background(), "", ids[0]); err != nil || s.ID != ids[0] {
			t.Errorf("by its id: %s, %v", s.ID, err)
		}
	})
}

func TestBackupsFromBeforeAJumpOfTheClockStayForAWeek(t *testing.T) {
	const day = 24 * time.Hour
	target, _ := folder(t)
	start := time.Now()
	now := start
	o, archive := newOrigin(t), openArchive(t, target, func() time.Time { return now })

	for _, step := range []struct {
		day  time.Duration
		want int
	}{{0, 1}, {20, 2}, {40, 2}, {100, 3}, {106, 4}, {108, 3}} {
		now = start.Add(step.day * day)
		_, err := archive.Create(t.Context(), o.source(), func(backup.Progress) {})
		if err == nil {
			_, err = archive.Prune(t.Context(), o.source().Node, 30*day)
		}

		if ids, _ := archive.List(t.Context(), ""); err != nil || len(ids) != step.want {
			t.Errorf("on day %d there are %v, want %d: %v", step.day, ids, step.want, err)
		}
	}
}
