package store_test

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/store/storetest"
)

// age makes the files that match a pattern older.
func age(t *testing.T, pattern string, by time.Duration) {
	t.Helper()
	paths, err := filepath.Glob(pattern)
	require(t, err)
	for _, path := range paths {
		info, err := os.Stat(path)
		require(t, err)
		require(t, os.Chtimes(path, time.Time{}, info.ModTime().Add(-by)))
	}
}

func TestContentStoredWhileTheMarkWasFrozenSurvivesAnOlderCopy(t *testing.T) {
	dir, db := t.TempDir(), database(t)
	start(t, db, dir, store.Refuse)
	strand(t, dir, 1) // by an older release, with a later state of the database
	age(t, dir+"/owner", 2*time.Hour)
	age(t, dir+"/blocks/*/*", time.Hour)
	start(t, db, dir, store.Refuse).publish("film") // advances the mark, and stops before a sweep
	o := start(t, db, dir, store.Refuse)
	if o.sweep(); o.History.Held() == nil || o.blocksAfter(1000) != 2 {
		t.Fatal("the newer video is not protected")
	}
	releaseHold(t, dir)
	if o.sweep(); o.History.Held() != nil || strings.Contains(dump(t, db), "gaps") {
		t.Fatal("the release does not settle it")
	}
	p, err := store.CountPending(t.Context(), store.Bucket{Content: conf.Content{URL: dir}, Rows: db, Log: zap.NewNop()})
	if err != nil || p.Objects != 1 || !p.First.Equal(p.Last) || time.Until(p.First).Round(time.Hour) != 24*time.Hour {
		t.Errorf("pending: %+v, %v", p, err)
	}
	if o.blocksAfter(25) != 1 {
		t.Error("the video that was given up is not deleted")
	}
}

func TestCrashWhilePackagingAfterAnIdleTimeCausesNoHold(t *testing.T) {
	dir, db := t.TempDir(), database(t)
	start(t, db, dir, store.Refuse)
	age(t, dir+"/owner", time.Hour)
	o := start(t, db, dir, store.Refuse)
	o.sweep()
	blob := make([]byte, 5000)
	_, err := o.store.PutBlob(t.Context(), "film", bytes.NewReader(blob))
	require(t, err)
	strand(t, dir, 2)
	age(t, dir+"/owner", time.Hour) // until the next start
	age(t, dir+"/blocks/*/*", time.Hour)
	o = start(t, db, dir, store.Refuse)
	if s := o.sweep(); s.Unreferenced != 2 || o.History.Held() != nil || o.blocksAfter(25) != 1 {
		t.Errorf("swept %+v, hold %v", s, o.History.Held())
	}
}

func TestMarkedBlobsSurviveACopyFromAnOlderRelease(t *testing.T) {
	l := store.Local{Rows: database(t), Blobs: database(t), Exists: func(model.VideoID) (bool, error) { return false, nil }, Log: zap.NewNop()}
	blobs := storetest.Store(t, store.NewKV(l.Blobs, "blob"))
	mayDeleteWith := func(id model.VideoID) bool {
		t.Helper()
		_, err := blobs.PutBlob(t.Context(), id, strings.NewReader(string(id)))
		require(t, err)
		h, err := l.Open(t.Context())
		require(t, err)
		return h.MayDelete()
	}
	if !mayDeleteWith(store.ImportOwner + "1") {
		t.Fatal("a crash during an import causes a hold")
	}
	require(t, l.Deleting("deleted"))
	if !mayDeleteWith("deleted") {
		t.Fatal("a crash during a deletion causes a hold")
	}
	for _, id := range []model.VideoID{"newer", "after a release"} {
		if mayDeleteWith(id) {
			t.Fatalf("video %q is not protected", id)
		}
		_, err := l.ReleaseHold(t.Context())
		require(t, err)
		if !mayDeleteWith(id) {
			t.Fatalf("video %q causes a second hold", id)
		}
	}
}

func TestRunningOriginLogsAHoldThatAnotherHasSet(t *testing.T) {
	dir, db := t.TempDir(), database(t)
	o := start(t, db, dir, store.Refuse)
	older := copyOf(t, db)
	o.publish("film")
	start(t, older, dir, store.Adopt)
	o.sync()
	o.sync()
	if n := o.log.FilterMessageSnippet("on hold").Len(); n != 1 {
		t.Errorf("the hold is logged %d times, want once", n)
	}
}
