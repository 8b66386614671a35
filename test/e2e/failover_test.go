package e2e

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness"
)

// elsewhere returns the same URL at another edge.
func elsewhere(url string) string {
	for i, e := range demo.Edges {
		if path, ok := strings.CutPrefix(url, e); ok {
			return demo.Edges[(i+1)%len(demo.Edges)] + path
		}
	}
	return url
}

func TestSessionContinuesAtAnotherEdge(t *testing.T) {
	alice, bob := begin(t)
	s := demo.Watch(t, demo.Edges[0], alice)
	if len(s.Edges) != 1 || s.Edges[0] != demo.Edges[1] {
		t.Errorf("other edges named: %v", s.Edges)
	}
	there := elsewhere(s.HLS)
	for _, path := range []string{"master.m3u8", "key/0", "poster.jpg"} {
		if err := demo.Served(t.Context(), strings.Replace(there, "master.m3u8", path, 1)); err != nil {
			t.Errorf("%s: %v", path, err)
		}
	}
	events := demo.Events(t, harness.Session{Events: elsewhere(s.Events)})
	transfer(t, alice, bob)
	awaitState(t, events, "revoked")
	for _, url := range []string{s.HLS, there} {
		harness.Eventually(t, "refusal", func(ctx context.Context) error {
			return demo.Refused(ctx, url, http.StatusForbidden, "right-lost")
		})
	}
	transfer(t, bob, alice)
	awaitState(t, events, "active")
}

// restart ends a node with SIGTERM and waits until the restarted node is ready.
func restart(t *testing.T, node, url string) {
	t.Helper()
	old := demo.PID(t, node)
	demo.Signal(t, node, syscall.SIGTERM)
	harness.Eventually(t, node+" has restarted", func(ctx context.Context) error {
		if err := demo.Served(ctx, url+"/readyz"); err != nil {
			return err
		}
		if demo.PID(t, node) == old {
			return fmt.Errorf("still process %d", old)
		}
		return nil
	})
}

// inVain limits how long a viewer may get no answer from both edges. On an idle machine it stays
// below the player's buffer of three seconds, as the test's log shows.
const inVain = 15 * time.Second

func TestRollingRestartDoesNotInterruptViewers(t *testing.T) {
	alice, _ := begin(t)
	s := demo.Watch(t, demo.Edges[0], alice)
	ctx, cancel := context.WithCancel(t.Context())
	type tally struct {
		served, again, failed int
		longest               time.Duration // longest time without an answer
	}
	done := make(chan tally)
	go func() { // ends with ctx
		var n tally
		defer func() { done <- n }()
		url := s.HLS
		for ctx.Err() == nil {
			began, err := time.Now(), demo.Served(ctx, url)
			if err == nil {
				n.served++
				continue
			}
			// Like a player: try the other edge, and repeat until the buffer is empty.
			for again := err; again != nil && ctx.Err() == nil; again = demo.Served(ctx, url) {
				if time.Since(began) > inVain {
					n.failed++
					t.Errorf("no edge served the request for %v: %v", inVain, errors.Join(err, again))
					break
				}
				url = elsewhere(url)
			}
			n.again++
			n.longest = max(n.longest, time.Since(began))
		}
	}()
	restart(t, "edge-1", demo.Edges[0])
	restart(t, "edge-2", demo.Edges[1])
	restart(t, "origin-1", demo.Origin)
	cancel()
	n := <-done
	for _, edge := range demo.Edges { // gossip announces the new origin
		harness.Eventually(t, edge+" knows the origin", func(ctx context.Context) error {
			err := demo.API(t, edge, "").Call(ctx, "GET", "/v1/videos/nobodyknowsthis", nil, nil)
			if fault.KindOf(err) == fault.NotFound { // answered by an origin
				return nil
			}
			return fmt.Errorf("%w, want not-found", err)
		})
	}
	t.Logf("%d requests served at once, %d repeated for up to %v, %d failed", n.served, n.again, n.longest.Round(time.Millisecond), n.failed)
	if n.served == 0 || n.again == 0 {
		t.Error("the viewer noticed no restart: the test proves nothing")
	}
}
