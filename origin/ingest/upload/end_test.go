package upload_test

import (
	"context"
	"net/http"
	"os"
	"path"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/objects"
	"github.com/streamgate/streamgate/origin/ingest/upload"
)

// to returns the header that names an upload's video.
func to(video string) []string { return []string{"Upload-Metadata", "video " + b64(video)} }

// has fails the test unless exactly these uploads are in memory and on disk.
func (s *site) has(paths ...string) {
	s.t.Helper()
	var want, got []string
	for _, p := range paths {
		want = append(want, path.Base(p), path.Base(p)+".json")
	}
	entries, err := os.ReadDir(s.dir)
	for _, e := range entries {
		got = append(got, e.Name())
	}
	slices.Sort(want)
	if err != nil || !slices.Equal(got, want) || len(s.server.List()) != len(paths) {
		s.t.Errorf("%d uploads with the files %v, want %v; %v", len(s.server.List()), got, want, err)
	}
}

func TestNewUploadEndsTheEarlierOneWhileItIsWritten(t *testing.T) {
	bucket := copiesIn(t, t.TempDir())
	s := start(t, upload.Config{Copies: bucket}, &events{})
	first, other := s.create(10, to("v")...), s.create(10, to("w")...)
	_, answer := s.stalled(first, 0, 10, "0123")
	s.onDisk(first, 4)
	second := s.create(10, to("v")...)
	s.has(second, other)
	if got := status(t, answer); got != http.StatusGone {
		t.Errorf("the writer got %d", got)
	}
	if got := s.patch(first, 4, "456789"); got != http.StatusNotFound {
		t.Errorf("the earlier upload answers %d", got)
	}
	for o, err := range bucket.List(t.Context(), "uploads/"+path.Base(first), "") {
		t.Errorf("left in the bucket: %s, %v", o.Name, err)
	}
}

func TestWriterOfAnUploadThatItsCreatorCancelsGets410(t *testing.T) {
	ev := &events{}
	s := start(t, upload.Config{}, ev)
	up := s.create(10, to("v")...)
	_, answer := s.stalled(up, 0, 10, "0123")
	s.onDisk(up, 4)
	if res := s.do("DELETE", up, ""); res.StatusCode != http.StatusNoContent {
		t.Fatal(res.Status)
	}
	if got := status(t, answer); got != http.StatusGone {
		t.Errorf("the writer got %d", got)
	}
	s.has()
	if got := ev.all(); got[len(got)-1] != "terminated v" {
		t.Errorf("events %q", got)
	}
}

func TestNewUploadGetsTheSlotAndSpaceOfTheEarlierOne(t *testing.T) {
	s := start(t, upload.Config{MaxUploads: 1, QuotaBytes: 100, Free: func() (int64, error) { return 100, nil }}, &events{})
	s.create(100, to("v")...)
	s.has(s.create(100, to("v")...))
}

func TestRefusedUploadLeavesTheEarlierOne(t *testing.T) {
	var refuse atomic.Bool
	s := start(t, upload.Config{QuotaBytes: 10}, &events{created: func(u upload.Info) (model.VideoID, error) {
		if refuse.Load() {
			return "", fault.New("test", fault.Conflict, "has a file")
		}
		return u.Video, nil
	}})
	first := s.create(10, to("v")...)
	refuse.Store(true)
	for size, want := range map[string]int{"11": http.StatusForbidden, "10": http.StatusConflict} {
		if got := s.do("POST", "/v1/uploads", "", append(to("v"), "Upload-Length", size)...).StatusCode; got != want {
			t.Errorf("%s bytes: %d, want %d", size, got, want)
		}
	}
	s.has(first)
}

func TestConcurrentCreationsLeaveTheUploadThatTheVideoNames(t *testing.T) {
	var named atomic.Value
	s := start(t, upload.Config{}, &events{created: func(u upload.Info) (model.VideoID, error) {
		named.Store(u.ID)
		return u.Video, nil
	}})
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() { s.create(10, to("v")...) })
	}
	wg.Wait()
	s.has(named.Load().(string))
}

func TestUploadThatItsVideoRefusesIsDeleted(t *testing.T) {
	for _, kind := range []fault.Kind{fault.Conflict, fault.NotFound} {
		refusing := &events{completed: func(upload.Info) error { return fault.New("test", kind, "refused") }}
		s := start(t, upload.Config{}, refusing)
		if got := s.patch(s.create(1), 0, "x"); got != http.StatusGone {
			t.Errorf("%v: the last byte got %d", kind, got)
		}
		s.has()

		// The same for a file that was complete before a restart.
		s = start(t, upload.Config{}, &events{completed: func(upload.Info) error { return errDown }})
		s.patch(s.create(1), 0, "x")
		s = start(t, upload.Config{Dir: s.dir}, refusing)
		s.server.Sweep(t.Context())
		s.has()
	}
}

func TestAllUploadsOfADeletedVideoEnd(t *testing.T) {
	// An older release kept several uploads for one video.
	s := start(t, upload.Config{}, &events{})
	writing, complete, idle, other := s.create(10), s.create(1), s.create(10), s.create(10, to("w")...)
	s.patch(complete, 0, "x")
	_, answer := s.stalled(writing, 0, 10, "0123")
	s.onDisk(writing, 4)
	s.has(writing, complete, idle, other)
	if err := s.server.RemoveAll(t.Context(), "fresh"); err != nil {
		t.Fatal(err)
	}
	s.has(other)
	if got := status(t, answer); got != http.StatusGone {
		t.Errorf("the writer got %d", got)
	}
}

func TestCancelEndsOnlyUnfinishedUploadsOfItsCreator(t *testing.T) {
	var who atomic.Value
	who.Store("link:1")
	ev := &events{}
	s := start(t, upload.Config{Creator: creatorOf(&who)}, ev)
	complete, unfinished := s.create(1, to("v")...), s.create(2, to("w")...)
	s.patch(complete, 0, "x")
	cancel := func(video model.VideoID, creator string) {
		if err := s.server.Cancel(t.Context(), video, creator); err != nil {
			t.Fatal(err)
		}
	}
	cancel("v", "link:1")
	cancel("w", "link:2")
	s.has(complete, unfinished)
	cancel("w", "link:1")
	s.has(complete)
	if got := ev.all(); got[len(got)-1] != "terminated w" {
		t.Errorf("events %q", got)
	}
}

// undeletable is a bucket that refuses to delete while down is set.
type undeletable struct {
	objects.Store
	down atomic.Bool
}

func (u *undeletable) Delete(ctx context.Context, names ...string) error {
	if u.down.Load() {
		return errDown
	}
	return u.Store.Delete(ctx, names...)
}

func TestSweepRetriesADeletionThatFailed(t *testing.T) {
	bucket := &undeletable{Store: copiesIn(t, t.TempDir())}
	ev := &events{}
	s := start(t, upload.Config{Copies: bucket}, ev)
	first := s.create(1, to("v")...)
	bucket.down.Store(true)
	second := s.create(1, to("v")...)
	if got := s.patch(first, 0, "x"); got != http.StatusNotFound {
		t.Errorf("the earlier upload answers %d", got)
	}
	bucket.down.Store(false)
	s.server.Sweep(t.Context())
	s.has(second)
	start(t, upload.Config{Copies: bucket}, ev).has(second)
	if slices.ContainsFunc(ev.all(), func(e string) bool { return strings.HasPrefix(e, "completed") }) {
		t.Errorf("events %q", ev.all())
	}
}
