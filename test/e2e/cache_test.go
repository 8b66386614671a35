package e2e

import (
	"bytes"
	"context"
	"crypto/sha256"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/ipfs/go-cid"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// watched compares every response with its hash, which is the ETag.
type watched struct{ right, broken atomic.Int64 }

func (w *watched) fetch(t *testing.T, demo *site, url string) {
	a, err := demo.Cluster.Get(t.Context(), url)
	if err != nil || a.Status != http.StatusOK {
		w.broken.Add(1) // the edge is down or starting
		return
	}
	c, err := cid.Decode(strings.Trim(a.Header.Get("ETag"), `"`))
	if err != nil {
		t.Errorf("ETag %q of %s: %v", a.Header.Get("ETag"), url, err)
		return
	}
	if sum := sha256.Sum256(a.Body); c.Type() == cid.Raw && !bytes.HasSuffix(c.Hash(), sum[:]) {
		t.Errorf("%d bytes that do not match %s", len(a.Body), c)
		return
	}
	w.right.Add(1)
}

func TestKilledEdgeServesOnlyCorrectBytes(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	alice := demo.alice
	s := demo.Watch(t, demo.Edges[1], alice)
	var all []string
	for _, rendition := range demo.playlist(t, s.HLS) {
		all = append(all, demo.playlist(t, rendition)...)
	}
	var w watched
	stop := make(chan struct{})
	var viewers sync.WaitGroup
	for i := range 6 {
		viewers.Go(func() {
			for n := i; ; n++ {
				select {
				case <-stop:
					return
				case <-time.After(2 * time.Millisecond): // one viewer's rate, not a flood
				}
				w.fetch(t, demo, all[n*7%len(all)])
			}
		})
	}
	end := sync.OnceFunc(func() { close(stop); viewers.Wait() })
	defer end()
	for range 3 {
		wait.Eventually(t, "load", atLeast(&w.right, w.right.Load()+200))
		demo.kill(t, "edge-2")
	}
	wait.Eventually(t, "requests after the kills", atLeast(&w.right, w.right.Load()+200))
	end()
	t.Logf("%d responses were correct, %d requests failed", w.right.Load(), w.broken.Load())
}

// A dead origin that is also the only watcher does not stop playback of cached segments until the
// chain has been out of sight for the gate's max_staleness.
func TestCachedSegmentsPlayWithoutTheOrigin(t *testing.T) {
	slow(t)
	demo := own(t, harness.TinyFilm(t))
	alice := demo.alice
	const maxStaleness = 10 * time.Second
	demo.gated(t, map[string]any{"erc721": map[string]any{"chain": demo.ChainID, "contract": demo.Contract}, "max_staleness": maxStaleness.String(), "recheck": "30s"})
	s := demo.Watch(t, demo.Edges[0], alice)
	var all []string
	for _, rendition := range demo.playlist(t, s.HLS) {
		all = append(all, rendition)
		all = append(all, demo.playlist(t, rendition)...)
	}
	for _, url := range all {
		if err := demo.Served(t.Context(), url); err != nil {
			t.Fatal(err)
		}
	}
	resume, frozen := demo.freeze(t, "origin-1"), time.Now() // a frozen origin hangs, which is worse than one that refuses
	var w watched
	for _, url := range all {
		w.fetch(t, demo, url)
	}
	// On a starved machine, max_staleness may end before the last request.
	if n := w.right.Load(); int(n) != len(all) && (tier.Timed() || time.Since(frozen) < maxStaleness/2) {
		t.Errorf("%d of %d requests succeeded without an origin", n, len(all))
	}
	wait.Eventually(t, "end of max_staleness without a watcher", func(ctx context.Context) error {
		return demo.Refused(ctx, all[1], http.StatusServiceUnavailable, "chain-stale")
	})
	resume()
	wait.Eventually(t, "return", func(ctx context.Context) error { return demo.Served(ctx, all[1]) })
}

// atLeast waits until a counter has reached n.
func atLeast(c *atomic.Int64, n int64) func(context.Context) error {
	return func(context.Context) error {
		if have := c.Load(); have < n {
			return fmt.Errorf("%d of %d", have, n)
		}
		return nil
	}
}
