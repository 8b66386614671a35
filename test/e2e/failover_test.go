package e2e

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// elsewhere returns the same URL at another edge.
func (d *site) elsewhere(url string) string {
	for i, e := range d.Edges {
		if path, ok := strings.CutPrefix(url, e); ok {
			return d.Edges[(i+1)%len(d.Edges)] + path
		}
	}
	return url
}

func TestSessionContinuesAtAnotherEdge(t *testing.T) {
	demo := shared(t)
	alice, bob := demo.alice, demo.bob
	var s harness.Session
	wait.Eventually(t, "a session names the other edge", func(context.Context) error {
		if s = demo.Watch(t, demo.Edges[0], alice); len(s.Edges) != 1 || s.Edges[0] != demo.Edges[1] {
			return fmt.Errorf("it names %v", s.Edges)
		}
		return nil
	})
	there := demo.elsewhere(s.HLS)
	for _, path := range []string{"master.m3u8", "key/0", "poster.jpg"} {
		if err := demo.Served(t.Context(), strings.Replace(there, "master.m3u8", path, 1)); err != nil {
			t.Errorf("%s: %v", path, err)
		}
	}
	events := demo.Events(t, harness.Session{Events: demo.elsewhere(s.Events)})
	demo.transfer(t, alice, bob)
	awaitState(t, events, "revoked")
	for _, url := range []string{s.HLS, there} {
		wait.Eventually(t, "refusal", func(ctx context.Context) error {
			return demo.Refused(ctx, url, http.StatusForbidden, "right-lost")
		})
	}
	demo.transfer(t, bob, alice)
	awaitState(t, events, "active")
}

// longestOutage limits how long a viewer may get no answer from both edges. On an idle machine the
// outage is shorter than the player's buffer of three seconds.
const longestOutage = 15 * time.Second

func TestRollingRestartDoesNotInterruptViewers(t *testing.T) {
	demo := own(t, harness.TinyFilm(t))
	s := demo.Watch(t, demo.Edges[0], demo.alice)
	ctx, cancel := context.WithCancel(t.Context())
	var served, retried atomic.Int64
	var longest time.Duration
	var viewer sync.WaitGroup
	viewer.Go(func() { // like a player, it tries the other edge after a failure
		pace := time.NewTicker(20 * time.Millisecond) // below the limit of 100 requests per second and session
		defer pace.Stop()
		for url, last := s.HLS, time.Now(); ctx.Err() == nil; <-pace.C {
			a, err := demo.Cluster.Get(ctx, url)
			longest = max(longest, time.Since(last))
			switch {
			case ctx.Err() != nil:
			case err == nil && a.Status == http.StatusOK:
				served.Add(1)
				last = time.Now()
			case err == nil && a.Status < http.StatusInternalServerError:
				t.Errorf("the viewer was refused: %d %s: %s", a.Status, a.Problem, a.Detail)
				return
			default:
				retried.Add(1)
				url = demo.elsewhere(url)
			}
		}
	})
	stop := func() { cancel(); viewer.Wait() }
	defer stop()
	for _, node := range []string{"edge-1", "edge-2", "origin-1"} {
		wait.Eventually(t, "the viewer is served before "+node+" restarts", atLeast(&served, served.Load()+2))
		demo.restart(t, node)
	}
	wait.Eventually(t, "the viewer is served after the restarts", atLeast(&served, served.Load()+2))
	stop()
	for _, edge := range demo.Edges { // gossip announces the new origin
		wait.Eventually(t, edge+" knows the origin", func(ctx context.Context) error {
			err := demo.API(t, edge, "").Call(ctx, "GET", "/v1/videos/nobodyknowsthis", nil, nil)
			if fault.KindOf(err) == fault.NotFound { // answered by an origin
				return nil
			}
			return fmt.Errorf("%w, want not-found", err)
		})
	}
	t.Logf("%d requests served, %d retried, longest outage %v", served.Load(), retried.Load(), longest.Round(time.Millisecond))
	if tier.Timed() && retried.Load() == 0 { // a starved viewer may sleep through a restart
		t.Error("the viewer noticed no restart: the test proves nothing")
	}
	tier.Within(t, "the longest outage", longest, longestOutage)
}
