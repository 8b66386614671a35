package backup_test

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/transfer/backup"
	"github.com/streamgate/streamgate/test/harness/s3test"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestRestoredOriginIsTheSame(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, _ := folder(t)
	restoresEverything(t, target)
}

func TestBucketRestoresAnOrigin(t *testing.T) {
	t.Parallel()
	server := s3test.Start(t)
	target, err := objects.Open(objects.Config{URL: server.Bucket(t), CredentialsFile: server.Credentials})
	if err != nil {
		t.Fatal(err)
	}
	restoresEverything(t, target)
}

func restoresEverything(t *testing.T, target objects.Store) {
	o := newOrigin(t)
	o.add("long", mega, mega, mega, mega, mega, mega, mega, mega, mega, mega, mega, 3) // several parts
	o.add("short", 1000, mega)
	for i := range 3000 {
		o.put(o.db, "catalog_videos", fmt.Sprint(i), strings.Repeat("x", i))
	}
	o.put(o.db, "chain_1_blocks", "k", "made again")
	o.put(o.db, "publisher", "k", "made again")
	o.put(o.events, "events", "1", "an event")
	secret := filepath.Join(t.TempDir(), "master.key")
	write(t, secret, "the master key")
	write(t, filepath.Join(o.conf.Node.DataDir, "uploads/u1/film"), strings.Repeat("0123456789", 1<<20))
	write(t, filepath.Join(o.conf.Node.DataDir, "cache/segment"), "made again")
	o.conf.Origin.MasterKeyFile = secret

	a := openArchive(t, target, nil)
	s := create(t, a, o)
	if s.Videos() != 2 || s.Sent < 22*mega || s.Bytes() > s.Sent {
		t.Errorf("%d videos, %d bytes, %d sent", s.Videos(), s.Bytes(), s.Sent)
	}
	for _, all := range []bool{false, true} {
		if c, err := a.Verify(t.Context(), s, all, false, quiet); err != nil || len(c.Problems) > 0 || c.Bytes != s.Bytes() {
			t.Errorf("check: %+v, %v", c.Problems, err)
		}
	}
	found, err := a.Find(t.Context(), "", "")
	if err != nil {
		t.Fatal(err)
	}
	r := restore(t, a, found)
	r.sameContent(o)
	want := rows(t, o.db)
	maps.DeleteFunc(want, func(k, _ string) bool { return strings.HasPrefix(k, "chain_1_") || strings.HasPrefix(k, "publisher") })
	if got := rows(t, r.db); !maps.Equal(got, want) || len(got) != 3000 {
		t.Errorf("%d rows, want %d with the same values", len(got), len(want))
	}
	if !maps.Equal(rows(t, r.events), rows(t, o.events)) {
		t.Error("other events")
	}
	if got := slices.Sorted(maps.Keys(r.files)); !slices.Equal(got, []string{"data/uploads/u1/film", "settings/origin.master_key_file", "streamgate.yaml"}) {
		t.Errorf("files %q", got)
	}
	if r.files["data/uploads/u1/film"].Len() != 10<<20 || r.files["settings/origin.master_key_file"].String() != "the master key" ||
		!strings.Contains(r.files["streamgate.yaml"].String(), secret) {
		t.Error("files have another content")
	}
}

func TestNextBackupSendsOnlyWhatIsNew(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, _ := folder(t)
	o := newOrigin(t)
	o.add("a", mega)
	o.add("b", mega)
	a := openArchive(t, target, nil)
	create(t, a, o)
	if s := create(t, a, o); s.Sent > 10_000 {
		t.Errorf("nothing has changed, but %d bytes were sent", s.Sent)
	}
	o.add("b", mega)
	s := create(t, a, o)
	if s.Sent < mega || s.Sent > mega+10_000 {
		t.Errorf("%d bytes are new, and %d bytes were sent", mega, s.Sent)
	}
	restore(t, a, s).sameContent(o)
}

func TestInterruptedBackupContinues(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, _ := folder(t)
	o := newOrigin(t)
	for i := range 6 {
		o.add(model.VideoID(fmt.Sprint("v", i)), mega)
	}
	o.add("long", mega, mega, mega, mega, mega, mega, mega, mega, mega, mega)
	a := openArchive(t, target, nil)
	broken := &failing{Store: target}
	broken.left.Store(7)
	if _, err := openArchive(t, broken, nil).Create(t.Context(), o.source(), quiet); fault.KindOf(err) != fault.Unavailable {
		t.Fatal(err)
	}
	there := sum(names(t, target, "data/"))
	s := create(t, a, o)
	if there < 3*mega || s.Sent > s.Bytes()-there+100_000 {
		t.Errorf("%d bytes were there, and %d of %d were sent", there, s.Sent, s.Bytes())
	}
	restore(t, a, s).sameContent(o)
}

func TestExpiredBackupsAreDeletedWithWhatOnlyTheyHave(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, _ := folder(t)
	o := newOrigin(t)
	o.add("stays", mega)
	o.add("goes", mega)
	now := time.Now()
	a := openArchive(t, target, func() time.Time { return now })
	create(t, a, o)
	if _, err := o.content.Drop(t.Context(), "goes"); err != nil {
		t.Fatal(err)
	}
	o.add("stays", mega)
	o.put(o.db, "b", "k", "changed")
	now = now.Add(20 * 24 * time.Hour)
	create(t, a, o)
	if n, err := a.Prune(t.Context(), "origin-1", 30*24*time.Hour); n != 0 || err != nil {
		t.Errorf("deleted %d, %v", n, err)
	}
	if size := sum(names(t, target, "data/")); size < 3*mega {
		t.Errorf("%d bytes are left", size)
	}
	now = now.Add(20 * 24 * time.Hour)
	if n, err := a.Prune(t.Context(), "origin-1", 30*24*time.Hour); n != 1 || err != nil {
		t.Errorf("deleted %d, %v", n, err)
	}
	if size := sum(names(t, target, "data/")); size < 2*mega || size > 2*mega+100_000 {
		t.Errorf("%d bytes are left", size)
	}
	now = now.Add(400 * 24 * time.Hour)
	if n, err := a.Prune(t.Context(), "origin-1", time.Hour); n != 0 || err != nil {
		t.Errorf("the last backup: deleted %d, %v", n, err)
	}
	s, err := a.Find(t.Context(), "origin-1", "")
	if err != nil {
		t.Fatal(err)
	}
	if c, err := a.Verify(t.Context(), s, true, false, quiet); err != nil || len(c.Problems) > 0 {
		t.Errorf("after deleting: %+v, %v", c.Problems, err)
	}
}

func TestContentIsInABackupOnce(t *testing.T) {
	t.Parallel()
	target, _ := folder(t)
	o := newOrigin(t)
	o.conf.Origin.Content.URL = filepath.Join(o.conf.Node.DataDir, "content")
	write(t, filepath.Join(o.conf.Origin.Content.URL, "blocks/00/00"), "a block")
	o.put(o.db, "content", "k", "a row that says where a block is")
	a := openArchive(t, target, nil)
	r := restore(t, a, create(t, a, o))
	if got := rows(t, r.db); len(got) != 0 {
		t.Errorf("rows %q", got)
	}
	for name := range r.files {
		if strings.HasPrefix(name, "data/") {
			t.Errorf("file %s", name)
		}
	}
}

func TestBackupNeedsTheMasterKey(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, _ := folder(t)
	o := newOrigin(t)
	o.conf.Origin.AdminTokenFile = filepath.Join(t.TempDir(), "missing")
	a := openArchive(t, target, nil)
	create(t, a, o)
	o.conf.Origin.MasterKeyFile = filepath.Join(t.TempDir(), "missing")
	if _, err := a.Create(t.Context(), o.source(), quiet); err == nil || !strings.Contains(err.Error(), "origin.master_key_file") {
		t.Errorf("without the master key: %v", err)
	}
}

func TestObjectsOfOthersAreRejected(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, dir := folder(t)
	o := newOrigin(t)
	o.add("one", mega)
	o.add("two", mega)
	a := openArchive(t, target, nil)
	s := create(t, a, o)
	var large []string
	for name, size := range names(t, target, "data/") {
		if size > mega {
			large = append(large, filepath.Join(dir, name))
		}
	}
	if err := os.Rename(large[0], large[1]); err != nil { // each is authentic, but under another name
		t.Fatal(err)
	}
	if c, err := a.Verify(t.Context(), s, true, false, quiet); err != nil || len(c.Problems) != 2 {
		t.Errorf("%v, %v", c.Problems, err)
	}
	if _, err := backup.Open(t.Context(), backup.Config{Objects: target, Key: []byte("another key of an origin")}, true); fault.KindOf(err) != fault.Invalid || !strings.Contains(err.Error(), "does not decrypt") {
		t.Errorf("another key: %v", err)
	}
	if err := target.Delete(t.Context(), "key.age"); err != nil {
		t.Fatal(err)
	}
	if _, err := backup.Open(t.Context(), backup.Config{Objects: target, Key: key}, true); fault.KindOf(err) != fault.Conflict {
		t.Errorf("a new key for old backups: %v", err)
	}
}

func TestNothingReadableLeavesTheOrigin(t *testing.T) {
	t.Parallel()
	target, dir := folder(t)
	o := newOrigin(t)
	o.put(o.db, "catalog_videos", "secret-id", "a secret title")
	write(t, filepath.Join(o.conf.Node.DataDir, "trust.json"), "a secret title")
	o.add("secret-id", 100)
	create(t, openArchive(t, target, nil), o)
	for name := range names(t, target, "") {
		b, err := os.ReadFile(filepath.Join(dir, name))
		if err != nil {
			t.Fatal(err)
		}
		if all := name + string(b); strings.Contains(all, "secret") || strings.Contains(all, "origin-1") {
			t.Errorf("%s is readable", name)
		}
	}
}

func TestRunningOriginMakesBackups(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	target, _ := folder(t)
	o := newOrigin(t)
	o.add("a", 1000)
	broken := &failing{Store: target}
	newService := func() *backup.Service {
		s, err := backup.NewService(backup.ServiceConfig{Source: o.source(), State: o.db.Bucket("backup"), Log: zap.NewNop(),
			Every: time.Hour, Keep: time.Hour,
			Open: func(ctx context.Context) (*backup.Archive, error) {
				return backup.Open(ctx, backup.Config{Objects: broken, Key: key}, true)
			}}, backup.NewMetrics(prometheus.NewRegistry()))
		if err != nil {
			t.Fatal(err)
		}
		return s
	}
	s := newService()
	ctx, stop := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { _ = s.Run(ctx) })
	defer running.Wait()
	defer stop()
	// await returns the status once a number of backups has ended.
	await := func(run int) backup.Status {
		t.Helper()
		for late := time.Now().Add(time.Minute); time.Now().Before(late); time.Sleep(time.Millisecond) {
			if st := s.Status(); st.Run == run && !st.Running {
				return st
			}
		}
		t.Fatalf("status %+v", s.Status())
		return backup.Status{}
	}
	if st := await(1); st.Error == "" || st.Last != nil || len(s.Check()) != 1 {
		t.Errorf("a place that is down: %+v, %v", st, s.Check())
	}
	if failure := newService().Health().Failure; failure != s.Status().Error {
		t.Errorf("after a restart, the failure is %q", failure)
	}
	broken.left.Store(1000)
	answer := httptest.NewRecorder()
	s.ServeHTTP(answer, httptest.NewRequestWithContext(ctx, http.MethodPost, "/backups", nil))
	var asked backup.Status
	if err := json.Unmarshal(answer.Body.Bytes(), &asked); err != nil || asked.Run != 2 || !asked.Running {
		t.Errorf("%+v, %v", asked, err)
	}
	if st := await(2); st.Error != "" || st.Last == nil || st.Last.Videos != 1 || len(s.Check()) != 0 {
		t.Errorf("on request: %+v, %v", st, s.Check())
	}
	if failure := newService().Health().Failure; failure != "" {
		t.Errorf("after a success and a restart, the failure is %q", failure)
	}

	// A recent backup does not hide that the last one has failed.
	broken.left.Store(0)
	s.ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, http.MethodPost, "/backups", nil))
	if await(3); s.Health().Failure == "" {
		t.Error("no failure")
	}
	broken.left.Store(1000)
	s.Retry()
	if await(4); s.Health().Failure != "" {
		t.Errorf("after a retry: %s", s.Health().Failure)
	}

	// An unmounted disk leaves an empty folder.
	for name := range names(t, target, "") {
		if err := target.Delete(ctx, name); err != nil {
			t.Fatal(err)
		}
	}
	s.ServeHTTP(httptest.NewRecorder(), httptest.NewRequestWithContext(ctx, http.MethodPost, "/backups", nil))
	if st := await(5); st.Error != "" || !newService().Health().BeganAnew {
		t.Errorf("in an empty destination: %+v", st)
	}
	s.Retry()
	if st := await(6); s.Health().BeganAnew {
		t.Errorf("the next backup: %+v", st.Last)
	}

	// Backups at the former destination do not count for one that never answers, and that does not hold up the next.
	asking := make(chan struct{})
	moveTo := func(place string, open func(context.Context) (*backup.Archive, error)) {
		if err := s.MoveTo(place, open); err != nil {
			t.Fatal(err)
		}
	}
	moveTo("silent", func(ctx context.Context) (*backup.Archive, error) {
		close(asking)
		<-ctx.Done()
		return nil, ctx.Err()
	})
	if <-asking; s.Status().Last != nil || newService().Status().Last != nil {
		t.Errorf("at a new destination: %+v", s.Status().Last)
	}

	other, _ := folder(t)
	moveTo("other", func(ctx context.Context) (*backup.Archive, error) {
		return backup.Open(ctx, backup.Config{Objects: other, Key: key}, true)
	})
	if st := await(8); st.Error != "" || st.Last == nil || s.Health().BeganAnew {
		t.Errorf("at the next one: %+v", s.Health())
	}
}
