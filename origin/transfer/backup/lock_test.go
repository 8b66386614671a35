package backup_test

import (
	"maps"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/internal/storage/objects/objectstest"
	"github.com/streamgate/streamgate/origin/store"
	"github.com/streamgate/streamgate/origin/transfer/backup"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/tier"
)

const day = 24 * time.Hour

// aged is an archive with two backups, of which the first has expired.
type aged struct {
	*backup.Archive
	origin        *origin
	target        objects.Store
	first, second backup.Snapshot
	logs          *observer.ObservedLogs
}

// newAged backs up an origin whose content is at another prefix of the same bucket. Between the backups, one video is
// deleted, one grows, and the rows change.
func newAged(t *testing.T, url, credentials string) *aged {
	t.Helper()
	o := newOrigin(t)
	content := conf.Content{URL: strings.Replace(url, "/prefix", "/content", 1), CredentialsFile: credentials}
	backend, _, err := store.OpenBucket(t.Context(), store.Bucket{Content: content, Rows: o.blocks, MustClaim: true, Log: zap.NewNop()})
	if err != nil {
		t.Fatal(err)
	}
	if o.content, err = store.New(store.Config{}, backend, store.NewMetrics(prometheus.NewRegistry())); err != nil {
		t.Fatal(err)
	}
	core, logs := observer.New(zap.WarnLevel)
	a, now := &aged{origin: o, logs: logs}, time.Now()
	if a.target, err = objects.Open(objects.Config{URL: url, CredentialsFile: credentials}); err != nil {
		t.Fatal(err)
	}
	if a.Archive, err = backup.Open(t.Context(), backup.Config{Objects: a.target, Key: key, Log: zap.New(core), Now: func() time.Time { return now }}, true); err != nil {
		t.Fatal(err)
	}
	o.add("stays", 10_000)
	o.add("goes", 10_000)
	o.put(o.db, "b", "k", "first")
	a.first = create(t, a.Archive, o)
	if _, err := o.content.Drop(t.Context(), "goes"); err != nil {
		t.Fatal(err)
	}
	delete(o.blobs, "goes")
	o.add("stays", 10_000)
	o.put(o.db, "b", "k", "second")
	now = now.Add(40 * day)
	a.second = create(t, a.Archive, o)
	now = now.Add(8 * day) // for a week, such a gap may be a wrong clock
	return a
}

func (a *aged) prunes(t *testing.T, want int) {
	t.Helper()
	if n, err := a.Prune(t.Context(), "origin-1", 30*day); n != want || err != nil {
		t.Fatalf("deleted %d backups, want %d: %v", n, want, err)
	}
}

func (a *aged) isWhole(t *testing.T, s backup.Snapshot) {
	t.Helper()
	if c, err := a.Verify(t.Context(), s, true, false, quiet); err != nil || len(c.Problems) > 0 {
		t.Errorf("backup %s: %+v, %v", s.ID, c.Problems, err)
	}
}

func (a *aged) hasOnlyTheSecond(t *testing.T) {
	t.Helper()
	if parts, indexes := sum(names(t, a.target, "data/")), len(names(t, a.target, "index/")); parts != a.second.Bytes() || indexes != len(a.second.Groups) {
		t.Errorf("%d bytes and %d indexes are left, want %d and %d", parts, indexes, a.second.Bytes(), len(a.second.Groups))
	}
	a.isWhole(t, a.second)
}

func worksUnderObjectLock(t *testing.T, url, credentials string) {
	a := newAged(t, url, credentials)
	a.prunes(t, 1)
	a.hasOnlyTheSecond(t)
	restore(t, a.Archive, a.second).sameContent(a.origin)
}

func TestContentAndBackupsWorkUnderObjectLock(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	bucket := s3test.NewFake(t, s3test.Settings{Lock: true})
	worksUnderObjectLock(t, bucket.URL, bucket.Credentials)
}

func TestContentAndBackupsWorkUnderRealObjectLock(t *testing.T) {
	t.Parallel()
	server := s3test.Start(t)
	worksUnderObjectLock(t, server.VersionedBucket(t, true), server.Credentials)
}

// Without versions, a retention policy refuses to delete or replace objects.
func TestRetainedObjectsFailNoBackupAndAreDeletedLater(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	var retained atomic.Value // a prefix
	retained.Store("prefix/")
	bucket := s3test.NewFake(t, s3test.Settings{Retains: func(key string) bool { return strings.HasPrefix(key, retained.Load().(string)) }})
	a := newAged(t, bucket.URL, bucket.Credentials)

	retained.Store("prefix/backups/")
	a.prunes(t, 0)
	a.isWhole(t, a.first) // it is still listed

	retained.Store("prefix/data/")
	a.prunes(t, 1)
	if n := a.logs.FilterMessageSnippet("not deleted").Len(); n != 2 {
		t.Errorf("%d warnings after two refusals", n)
	}

	retained.Store("nothing")
	a.prunes(t, 0)
	a.hasOnlyTheSecond(t)

	for _, name := range slices.Collect(maps.Keys(names(t, a.target, "data/")))[:2] {
		objectstest.Put(t, a.target, name, []byte("damaged"))
	}
	retained.Store("prefix/")
	c, err := a.Verify(t.Context(), a.second, true, true, quiet)
	if err != nil || len(c.Problems) != 2 || !strings.Contains(c.Problems[0].Says, "not removed") {
		t.Errorf("damaged objects that cannot be removed: %+v, %v", c.Problems, err)
	}
}
