package metadata_test

import (
	"context"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"go.uber.org/goleak"
	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/edge/content/metadata"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// origin is an origin with a catalog. It can be unreachable or slow.
type origin struct {
	mu     sync.Mutex
	videos map[model.VideoID]*model.PublicVideo
	down   bool
	asked  int
	gate   chan struct{} // if not nil, a response waits for a value after it was read from the catalog
}

func (o *origin) Facts(ctx context.Context, id model.VideoID, _ bool) (*model.PublicVideo, error) {
	o.mu.Lock()
	o.asked++
	v, down, gate := o.videos[id], o.down, o.gate
	o.mu.Unlock()
	if gate != nil {
		select {
		case <-gate:
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	switch {
	case down:
		return nil, fault.New("origin", fault.Unavailable, "down")
	case v == nil:
		return nil, fault.New("origin", fault.NotFound, "no")
	}
	return v, nil
}

func (o *origin) publish(id model.VideoID, version uint64) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.videos[id] = &model.PublicVideo{ID: id, Version: version, Manifest: &model.Manifest{}}
}

func (o *origin) set(f func()) {
	o.mu.Lock()
	defer o.mu.Unlock()
	f()
}

func setUp() (*origin, *metadata.Facts) {
	o := &origin{videos: map[model.VideoID]*model.PublicVideo{}}
	return o, metadata.New(o)
}

// version returns the version of a video in the cache, or 0 if there is no such video.
func version(t testing.TB, f *metadata.Facts, id model.VideoID) uint64 {
	t.Helper()
	v, err := f.Video(context.Background(), id)
	switch {
	case fault.KindOf(err) == fault.NotFound:
		return 0
	case err != nil:
		t.Fatal(err)
	}
	return v.Version
}

func TestVideoIsLoadedOnceUntilItIsDropped(t *testing.T) {
	o, f := setUp()
	o.publish("v", 1)
	for range 10 {
		if got := version(t, f, "v"); got != 1 {
			t.Fatal(got)
		}
	}
	o.publish("v", 2)
	f.Drop("v")
	if got := version(t, f, "v"); got != 2 || o.asked != 2 {
		t.Fatalf("version %d after %d requests", got, o.asked)
	}
	o.publish("v", 3)
	f.Clear()
	if got := version(t, f, "v"); got != 3 {
		t.Fatal(got)
	}
}

// A video grows every few seconds while many viewers watch it. None of them waits for the new list of segments.
func TestRefreshedVideoIsServedWhileItIsLoaded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, f := setUp()
		o.publish("v", 1)
		version(t, f, "v")
		o.publish("v", 2)
		gate := make(chan struct{})
		o.set(func() { o.gate = gate })
		f.Refresh("v")
		for range 10 {
			if got := version(t, f, "v"); got != 1 {
				t.Errorf("version %d, want the known one", got)
			}
			synctest.Wait()
		}
		gate <- struct{}{}
		synctest.Wait()
		if got := version(t, f, "v"); got != 2 || o.asked != 2 {
			t.Errorf("version %d after %d requests", got, o.asked)
		}
		f.Refresh("unknown")
	})
}

// Other videos grow all the time, also while a long list of segments is loaded.
func TestGrowthOfAVideoDoesNotConcernOthers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, f := setUp()
		o.publish("v", 1)
		gate := make(chan struct{})
		o.set(func() { o.gate = gate })
		go func() { _, _ = f.Video(context.Background(), "v") }()
		synctest.Wait()
		f.Refresh("other")
		gate <- struct{}{}
		synctest.Wait()
		o.set(func() { o.gate = nil })
		if got := version(t, f, "v"); got != 1 || o.asked != 1 {
			t.Errorf("version %d after %d requests, want one", got, o.asked)
		}

		// What was read before the video grew is not kept.
		o.set(func() { o.gate = gate })
		f.Drop("v")
		go func() { _, _ = f.Video(context.Background(), "v") }()
		synctest.Wait()
		o.publish("v", 2)
		f.Refresh("v")
		gate <- struct{}{}
		synctest.Wait()
		o.set(func() { o.gate = nil })
		if got := version(t, f, "v"); got != 2 {
			t.Errorf("version %d was cached", got)
		}
	})
}

func TestUnknownVideoIsNotRequestedEachTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, f := setUp()
		for range 1000 {
			if version(t, f, "v") != 0 {
				t.Fatal("found")
			}
		}
		if o.asked != 1 {
			t.Fatalf("%d requests", o.asked)
		}
		o.publish("v", 1)
		time.Sleep(3 * time.Second)
		if version(t, f, "v") != 1 {
			t.Fatal("not found after it was published")
		}
	})
}

func TestConcurrentCallersShareARequest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, f := setUp()
		o.publish("v", 1)
		o.gate = make(chan struct{})
		first, cancel := context.WithCancel(t.Context())
		var all sync.WaitGroup
		all.Go(func() {
			if _, err := f.Video(first, "v"); fault.KindOf(err) != fault.Unavailable {
				t.Errorf("the cancelled caller got %v", err)
			}
		})
		synctest.Wait()
		for range 20 {
			all.Go(func() {
				if version(t, f, "v") != 1 {
					t.Error("not found")
				}
			})
		}
		synctest.Wait()
		cancel() // this must not fail the other callers
		synctest.Wait()
		o.gate <- struct{}{}
		all.Wait()
		if o.asked != 1 {
			t.Errorf("%d requests", o.asked)
		}
	})
}

func TestResponseFromBeforeAChangeIsNotUsedAfterIt(t *testing.T) {
	for name, change := range map[string]func(*metadata.Facts){
		"dropped": func(f *metadata.Facts) { f.Drop("v") },
		"cleared": func(f *metadata.Facts) { f.Clear() },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				o, f := setUp()
				o.publish("v", 1)
				gate := make(chan struct{})
				o.gate = gate
				early := make(chan uint64, 1)
				go func() { early <- version(t, f, "v") }()
				synctest.Wait() // version 1 was read, but has not arrived
				o.publish("v", 2)
				change(f)
				o.set(func() { o.gate = nil })
				if got := version(t, f, "v"); got != 2 {
					t.Errorf("a caller after the change got version %d", got)
				}
				gate <- struct{}{}
				<-early
				if got := version(t, f, "v"); got != 2 {
					t.Errorf("the next one got version %d", got)
				}
			})
		})
	}
}

func TestResponseFromBeforeAChangeIsNotCached(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, f := setUp()
		o.publish("v", 1)
		gate := make(chan struct{})
		o.gate = gate
		early := make(chan uint64, 1)
		go func() { early <- version(t, f, "v") }()
		synctest.Wait() // version 1 was read, but has not arrived
		o.publish("v", 2)
		f.Drop("v")
		gate <- struct{}{}
		<-early
		o.set(func() { o.gate = nil })
		if got := version(t, f, "v"); got != 2 {
			t.Errorf("version %d was cached", got)
		}
	})
}

func TestKnownVideosSurviveAnOutageOfTheOrigin(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, f := setUp()
		o.publish("v", 1)
		version(t, f, "v")
		o.set(func() { o.down = true })
		time.Sleep(time.Hour)
		asked := o.asked
		for range 100 {
			if version(t, f, "v") != 1 {
				t.Fatal("the video is gone")
			}
		}
		if o.asked != asked+1 {
			t.Errorf("%d requests to an origin that is down", o.asked-asked)
		}
		// The origin hangs instead of failing. Callers do not wait for it.
		slow := make(chan struct{})
		o.set(func() { o.gate = slow })
		time.Sleep(10 * time.Second)
		begun := time.Now()
		if got := version(t, f, "v"); got != 1 || time.Since(begun) != 0 {
			t.Errorf("version %d after %v", got, time.Since(begun))
		}
		slow <- struct{}{}
		o.set(func() { o.gate = nil })
		synctest.Wait()
		o.publish("v", 2)
		o.set(func() { o.down = false })
		time.Sleep(10 * time.Second)
		version(t, f, "v") // loads the new version for the next caller
		synctest.Wait()
		if got := version(t, f, "v"); got != 2 {
			t.Errorf("after the outage: version %d", got)
		}
		o.set(func() { o.down = true })
		f.Drop("v") // the video has changed, so the cached facts are wrong
		if _, err := f.Video(t.Context(), "v"); fault.KindOf(err) != fault.Unavailable {
			t.Errorf("a dropped video: %v", err)
		}
	})
}

func TestOutdatedOriginDoesNotReplaceANewerVersion(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		o, f := setUp()
		o.publish("v", 5)
		version(t, f, "v")
		o.publish("v", 4)
		time.Sleep(time.Hour)
		if got := version(t, f, "v"); got != 5 {
			t.Fatalf("version %d", got)
		}
	})
}

func TestMemoryIsLimited(t *testing.T) {
	o, f := setUp()
	large := &model.Manifest{Renditions: []model.RenditionContent{{Segments: make([]model.Segment, 900_000)}}}
	for i := range 10_000 {
		id := model.VideoID(fmt.Sprint(i))
		o.videos[id] = &model.PublicVideo{ID: id, Version: 1, Manifest: large}
		version(t, f, id)
		delete(o.videos, id)
	}
	for i := range 10_000 {
		version(t, f, model.VideoID(fmt.Sprint("invented-", i))) // evicts no video
	}
	kept := 0
	for i := range 10_000 {
		if version(t, f, model.VideoID(fmt.Sprint(i))) != 0 {
			kept++
		}
	}
	if kept == 0 || kept > 2 {
		t.Fatalf("%d videos of 900,000 segments are in memory", kept)
	}
}

// In any order of changes, drops and passing time, no caller gets a version that is older than an
// announced change.
func TestAnnouncedChangeIsNeverUndone(t *testing.T) {
	rapid.Check(t, func(rt *rapid.T) {
		synctest.Test(t, func(t *testing.T) {
			o, f := setUp()
			announced := map[model.VideoID]uint64{}
			newest := uint64(0)
			for range rapid.IntRange(1, 40).Draw(rt, "steps") {
				id := model.VideoID(rapid.SampledFrom([]string{"a", "b"}).Draw(rt, "video"))
				switch rapid.IntRange(0, 4).Draw(rt, "step") {
				case 0:
					newest++
					o.publish(id, newest)
					f.Drop(id)
					announced[id] = newest
				case 1:
					newest++
					o.publish(id, newest) // not announced yet
				case 2:
					o.set(func() { o.down = !o.down })
				case 3:
					time.Sleep(time.Duration(rapid.IntRange(0, 600).Draw(rt, "seconds")) * time.Second)
				}
				if v, err := f.Video(t.Context(), id); err == nil && v.Version < announced[id] {
					rt.Fatalf("video %[2]q has version %[1]d, but version %[3]d was announced", v.Version, id, announced[id])
				}
			}
		})
	})
}

func TestMain(m *testing.M) { goleak.VerifyTestMain(m) }
