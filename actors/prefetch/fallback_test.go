package prefetch

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
)

// namedRendition has 100 segments of 2 s and 1,000 bytes, whose CIDs are their paths. Sound has no height.
func namedRendition(name string, height int) model.RenditionContent {
	r := model.RenditionContent{Rendition: model.Rendition{Name: name, Kind: model.VideoRendition, Height: height}}
	if height == 0 {
		r.Kind = model.AudioRendition
	}
	for n := range 100 {
		r.Segments = append(r.Segments, model.Segment{Blob: model.Blob{CID: fmt.Sprint(name, "/", n), Size: 1000}, Duration: 2 * time.Second})
	}
	return r
}

func bilingual() *model.Manifest {
	return &model.Manifest{Renditions: []model.RenditionContent{
		namedRendition("720p", 720), namedRendition("240p", 240), namedRendition("en", 0), namedRendition("de", 0),
	}}
}

func TestFallbackFollowsTheViewers(t *testing.T) {
	m := bilingual()
	m.AV1 = &model.AV1Ladder{Renditions: []model.RenditionContent{namedRendition("av1-720p", 720), namedRendition("av1-360p", 360)}}
	m.Renditions[1].Init.CID = "init"
	m.Renditions[1].Segments[70].B = &model.Blob{CID: "variant"}
	const start = "240p/0 en/0 240p/1 en/1"

	for name, c := range map[string]struct {
		from []key
		want string
	}{
		"their own language": {[]key{{"720p", 50}, {"de", 50}}, "init 240p/50 de/50 240p/51 de/51 " + start},
		"two take turns":     {[]key{{"720p", 10}, {"240p", 60}}, "init 240p/10 240p/60 240p/11 240p/61 " + start},
		"up to the end":      {[]key{{"720p", 98}, {"240p", 99}}, "init 240p/98 240p/99 " + start},
		"traced":             {[]key{{"720p", 70}}, "init 240p/70 variant 240p/71 " + start},
		"AV1":                {[]key{{"av1-720p", 5}}, "av1-360p/5 av1-360p/6 init " + start},
		"a replaced file":    {[]key{{"gone", 5}}, "init " + start},
	} {
		var cids []string
		for _, b := range planFallback(m, c.from, 4*time.Second) {
			cids = append(cids, b.CID)
		}
		if got := strings.Join(cids, " "); got != c.want {
			t.Errorf("%s: %s, want %s", name, got, c.want)
		}
	}
}

func TestFallbackBeginsLateAndHasOneRoundAtATime(t *testing.T) {
	begun := time.Now()
	s := newState(begun, -1)
	s.fallback, s.segments = &fallbackRounds{}, map[string]int{"720p": 100}
	request := func(at time.Duration, n int, want string) {
		t.Helper()
		if got := fmt.Sprint(s.apply(begun.Add(at), requested{Key: key{"720p", n}})); got != want {
			t.Errorf("after %v: %s, want %s", at, got, want)
		}
	}

	request(0, 3, "[]")
	request(9*time.Second, 4, "[]")
	request(10*time.Second, 70, "[keep the fallback from [720p/3 720p/70]]")
	request(30*time.Second, 80, "[]")
	s.apply(begun.Add(31*time.Second), fallbackKept{})
	request(32*time.Second, 81, "[keep the fallback from [720p/80]]")
}

// listedDisk lists the blobs that were kept. Every video is bilingual.
type listedDisk struct {
	roundTrip time.Duration // the time that a fetch takes
	missing   string        // a blob that no node has

	mu   sync.Mutex
	kept []string
}

func (d *listedDisk) Kept(b model.Blob) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Contains(d.kept, b.CID)
}

func (d *listedDisk) Keep(ctx context.Context, b model.Blob) error {
	if b.CID == d.missing {
		return errMissing
	}
	select {
	case <-time.After(d.roundTrip):
	case <-ctx.Done():
		return ctx.Err()
	}

	d.mu.Lock()
	defer d.mu.Unlock()
	d.kept = append(d.kept, b.CID)
	return nil
}

var errMissing = errors.New("missing")

func (*listedDisk) Manifest(context.Context, model.VideoID) (*model.Manifest, error) {
	return bilingual(), nil
}

func (d *listedDisk) prefetcher(bytesPerHour int64) *Prefetcher {
	return &Prefetcher{
		cfg:     Config{Fallback: NewFallback(d, time.Hour, bytesPerHour)},
		ports:   Ports{Manifests: d},
		metrics: NewMetrics(prometheus.NewRegistry()),
	}
}

func TestFallbackKeepsToItsBudget(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		disk := &listedDisk{}
		s := disk.prefetcher(10_000)

		for _, want := range []int{10, 15} {
			err := s.keepFallback(t.Context(), "video", []key{{"720p", 0}})
			if err == nil || len(disk.kept) != want || !slices.Contains(disk.kept, fmt.Sprint("240p/", want-1)) {
				t.Fatalf("kept %v, %v; want the first %d segments", disk.kept, err, want)
			}
			time.Sleep(30 * time.Minute)
		}
	})
}

// One segment at a time, a distant edge would gain only a few seconds of video each second.
func TestFallbackOverlapsItsRoundTrips(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		disk := &listedDisk{roundTrip: 200 * time.Millisecond}
		begun := time.Now()

		err := disk.prefetcher(1<<30).keepFallback(t.Context(), "video", []key{{"720p", 0}, {"en", 0}})
		if took := time.Since(begun); err != nil || len(disk.kept) != 200 || took != 10*time.Second {
			t.Errorf("kept %d segments in %v, %v; want 200 in 10s", len(disk.kept), took, err)
		}
	})
}

func TestFallbackEndsItsRoundAtTheFirstError(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		disk := &listedDisk{roundTrip: 200 * time.Millisecond, missing: "240p/10"}

		err := disk.prefetcher(1<<30).keepFallback(t.Context(), "video", []key{{"720p", 0}})
		if !errors.Is(err, errMissing) || !slices.Contains(disk.kept, "240p/9") || slices.Contains(disk.kept, "240p/14") {
			t.Errorf("kept %v, %v; want the segments before the missing one, at most three after it, and the cause", disk.kept, err)
		}
	})
}
