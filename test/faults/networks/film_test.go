package networks

import (
	"context"
	"os"
	"path"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestColdEdgePlaysAMinuteOfAFilm(t *testing.T) {
	w := theWorld(t)
	for _, l := range []link{withBBR, withoutBBR, narrow} {
		t.Run(l.name, func(t *testing.T) {
			w.start(t, l, w.Edge)
			played, stalled := w.playFilm(t)
			if l == withBBR {
				tier.Within(t, "stalling", stalled, 0)
			}
			tier.Within(t, "stalling", stalled, 5*time.Second)
			if l == withBBR && tier.Timed() && played["720p"] < 27 {
				t.Errorf("want 720p for 27 of 30 segments")
			}

			w.checkSockets(t, l, w.OriginHost, w.EdgeHost)
			w.checkSockets(t, l, w.EdgeHost, w.OriginHost)
			w.checkSockets(t, l, w.EdgeHost, w.Neighbour)
		})
	}
}

func TestFilmPlaysThroughTheCacheOfAnotherColdEdge(t *testing.T) {
	w := theWorld(t)
	w.start(t, withoutBBR, w.Edge, w.SecondEdge)
	_, stalled := w.playFilm(t)
	tier.Within(t, "stalling", stalled, 5*time.Second)

	m, err := w.Edge.Metrics(t.Context())
	must(t, err)
	if m[`streamgate_fill_calls_total{outcome="ok",source="edge"}`] == 0 {
		t.Error("nothing came from the other edge")
	}
}

// The segments share the link for about a minute, and none of them may time out.
func TestLeasesAndRevocationsPassTheSegmentsOnAFullLink(t *testing.T) {
	w := theWorld(t)
	for _, l := range []link{narrow, {"2 Mbit without BBR", narrow.profile, netlab.OnlyCubic, "cubic"}} {
		t.Run(l.name, func(t *testing.T) { w.sellOnAFullLink(t, l) })
	}
}

func (w world) sellOnAFullLink(t *testing.T, l link) {
	w.start(t, l, w.Edge, w.SecondEdge)
	ctx, seller := t.Context(), w.Holders[1]
	v, s := w.watch(t, w.film)
	best := renditions(t, v, s)[0]

	requested := time.Now()
	var fetches errgroup.Group
	for _, n := range []int{0, 1, 2, 3, 4, 5, 10, 12, 14, 16, 18, 20} {
		fetches.Go(func() error { return v.Served(ctx, s.URL(best.Segments[n].Path)) })
		time.Sleep(100 * time.Millisecond) // so that the edge is already prefetching 1 to 5 when they are requested
	}
	time.Sleep(5 * time.Second) // all queues fill
	w.checkSockets(t, l, w.OriginHost, w.EdgeHost)

	sold, err := v.Watch(ctx, w.Edge.Base, seller, string(w.film))
	must(t, err)
	key := sold.URL(best.Segments[0].Key)
	begun := time.Now()
	must(t, v.Served(ctx, key))
	leased := time.Since(begun)

	_, err = w.Chain.Take(ctx, seller)
	must(t, err)
	begun = time.Now()
	wait.Eventually(t, "the seller is refused", func(ctx context.Context) error { return v.Refused(ctx, sold.HLS, 403, "right-lost") })

	t.Logf("the lease took %v, the revocation %v", leased, time.Since(begun))
	tier.Within(t, "the lease", leased, 2*time.Second)
	tier.Within(t, "the revocation", time.Since(begun), 2*time.Second)

	_, err = w.Chain.Give(ctx, seller)
	must(t, err)
	must(t, fetches.Wait())
	t.Logf("the segments took %v", time.Since(requested))
}

func TestOriginThatFreezesInMidTransferIsNoticed(t *testing.T) {
	w := theWorld(t)
	// The origin is the watcher too, and this session must outlast its silence.
	must(t, w.SetGate(t.Context(), w.film, w.Chain.PassGate()))
	t.Cleanup(func() { must(t, w.SetGate(context.Background(), w.film, w.Gate())) })

	w.Link(narrow.profile)
	must(t, w.ColdStart(t.Context(), narrow.congestion, w.Edge))
	v, s := w.watch(t, w.film)
	resp, err := v.Do(t.Context(), "GET", s.URL(renditions(t, v, s)[0].Segments[9].Path), "", nil)
	must(t, err)

	must(t, w.OriginNode.Freeze())
	t.Cleanup(func() { must(t, w.OriginNode.Thaw()) })
	frozen := time.Now()
	wait.Until(t, "the edge notices", func() bool {
		log, _ := os.ReadFile(w.Edge.Log)
		return strings.Contains(string(log), "node failed")
	})
	t.Logf("noticed after %v", time.Since(frozen))
	tier.Within(t, "noticing", time.Since(frozen), 4500*time.Millisecond) // 3 s after the kernel has sent its last byte

	must(t, w.OriginNode.Thaw())
	answer, err := viewer.ReadAnswer(resp)
	must(t, err)
	must(t, answer.Expect(200))
}

// renditions returns the playlists of a film, the best first.
func renditions(t *testing.T, v viewer.Client, s viewer.Session) []viewer.Playlist {
	t.Helper()
	var lists []viewer.Playlist
	for _, file := range []string{"720p/index.m3u8", "360p/index.m3u8", "240p/index.m3u8"} {
		text, err := v.Fetch(t.Context(), s.URL(file))
		must(t, err)
		list, err := viewer.ParsePlaylist(file, text)
		must(t, err)
		lists = append(lists, list)
	}
	return lists
}

// playFilm plays in real time, with the watch page's buffer. It starts with the best rendition, takes a smaller one after
// a slow segment, and a better one when its buffer is full. It returns the number of segments by rendition.
func (w world) playFilm(t *testing.T) (played map[string]int, stalled time.Duration) {
	t.Helper()
	const buffer = 10 * time.Second
	v, s := w.watch(t, w.film)
	lists := renditions(t, v, s)

	played = map[string]int{}
	var level int
	var runsDry time.Time
	for n := range lists[0].Segments {
		segment := lists[level].Segments[n]
		key, err := v.Fetch(t.Context(), s.URL(segment.Key))
		must(t, err)

		begun := time.Now()
		encrypted, err := v.Fetch(t.Context(), s.URL(segment.Path))
		must(t, err)
		_, err = segment.Decrypt(encrypted, key)
		must(t, err)
		played[path.Dir(segment.Path)]++

		if n == 0 {
			t.Logf("the first segment has %d bytes, and took %v", len(encrypted), time.Since(begun))
			runsDry = time.Now()
		} else if late := time.Since(runsDry); late > 0 {
			stalled += late
			runsDry = time.Now()
		}
		runsDry = runsDry.Add(segment.Duration)

		if time.Since(begun) > segment.Duration {
			level = min(level+1, len(lists)-1)
		} else if time.Until(runsDry) > buffer-segment.Duration {
			level = max(level-1, 0)
		}
		time.Sleep(time.Until(runsDry) - buffer)
	}

	t.Logf("played %v, and stalled for %v", played, stalled)
	return played, stalled
}
