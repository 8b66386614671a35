package networks

import (
	"context"
	"path"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const showTime = time.Minute

func TestColdEdgePlaysAMinuteOfAShow(t *testing.T) {
	w := theWorld(t)
	show, err := w.NewShow(t.Context(), w.Gate())
	must(t, err)
	harness.Encoder(t, show.RTMP, "-stream_loop", "-1", "-i", w.file, "-c", "copy")
	t.Cleanup(func() { // or the origin would transcode the recording during the next tests
		must(t, w.Creator(t).Call(context.Background(), "DELETE", "/v1/videos/"+string(show.ID), nil, nil))
	})
	_, err = w.AwaitShow(t.Context(), show.ID, model.ShowLive, 6)
	must(t, err)

	for _, l := range []link{withBBR, withoutBBR, narrow} {
		t.Run(l.name, func(t *testing.T) {
			w.start(t, l, w.Edge)
			played := w.playShow(t, show.ID)
			if l == withBBR && tier.Timed() && played[model.ShowSmall] > 0 {
				t.Error("want only the source")
			}
			w.checkSockets(t, l, w.OriginHost, w.EdgeHost)
		})
	}
}

// playShow plays every part from the live edge on, one after the other. It takes the small rendition once it has fallen
// behind. It returns the number of parts by rendition.
func (w world) playShow(t *testing.T, id model.VideoID) map[string]int {
	t.Helper()
	v, s := w.watch(t, id)
	parts := make(chan viewer.Part, 1000)
	var following errgroup.Group
	following.Go(func() error {
		defer close(parts)
		return followParts(t.Context(), v, s, parts)
	})

	played, keys := map[string]int{}, map[string][]byte{}
	rendition, due := model.ShowSource, time.Now()
	var mostBehind time.Duration
	previous := -1
	for part := range parts {
		if previous >= 0 && part.ID != previous+1 {
			t.Fatalf("part %d follows part %d", part.ID, previous)
		}
		previous = part.ID

		encrypted, err := v.Fetch(t.Context(), s.URL(path.Join(rendition, path.Base(part.Path))))
		must(t, err)
		if keys[part.Key] == nil {
			keys[part.Key], err = v.Fetch(t.Context(), s.URL(part.Key))
			must(t, err)
		}
		_, err = part.Decrypt(encrypted, keys[part.Key])
		must(t, err)
		played[rendition]++

		due = due.Add(part.Duration)
		mostBehind = max(mostBehind, time.Since(due))
		if time.Since(due) > 3*time.Second {
			rendition = model.ShowSmall
		}
	}
	must(t, following.Wait())

	t.Logf("played %v, at most %v behind, and %v at the end", played, mostBehind, time.Since(due))
	tier.Within(t, "the last part", time.Since(due), 4*time.Second)
	return played
}

// followParts reloads the playlist, and passes on showTime of parts, beginning with the newest.
func followParts(ctx context.Context, v viewer.Client, s viewer.Session, parts chan<- viewer.Part) error {
	var known viewer.Head
	for listed := time.Duration(0); listed < showTime; {
		list, err := v.List(ctx, s, known)
		if err != nil {
			return err
		}
		if listed == 0 {
			known.Next = list.Next - 1
		}

		for _, part := range list.Parts {
			if part.ID >= known.Next {
				parts <- part
				listed += part.Duration
			}
		}
		known = list.Head
	}
	return nil
}
