package proxy

import (
	"context"
	"io"
	"net/http"
	"path/filepath"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/fleet"
	"github.com/streamgate/streamgate/test/harness/ports"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// segmentBytes exceeds the socket buffers and flow control windows between an edge and a viewer, so that a response is
// still under way at the edge while the viewer reads nothing.
const segmentBytes = 48 << 20

const buffering = "nginx with its default buffering"

func TestSaleCutsOffAViewerBehindAProxy(t *testing.T) {
	block, fronts := ports.For(t), map[string]int{"origin-1": 0, "edge-1": 1, "edge-2": 2, "edge-3": 3}
	wallets, err := fleet.NewWallets(3)
	must(t, err)
	f, err := fleet.Start(t.Context(), fleet.Config{Edges: 3, Bin: filepath.Dir(harness.Binary()), Logs: t.TempDir(), MemoryBytes: 8 * segmentBytes,
		Segments: map[string][]byte{"large": make([]byte, segmentBytes)},
		Configure: func(n *harness.Node) error {
			settings := 0
			if n.Name == "edge-2" {
				settings = 1
			}
			configure(t, n, settings, block.Addr(fronts[n.Name]))
			n.Config.Edge.Domains = []string{block.Addr(1), block.Addr(2), block.Addr(3)}
			return nil
		}}, wallets)
	t.Cleanup(func() { must(t, f.Close()) })
	must(t, err)
	startNginx(t, f.Node("edge-1").Config, f.Node("origin-1").Config)
	startHAProxy(t, f.Node("edge-2").Config, block.Addr(4))
	origin := f.Node("origin-1").Config
	origin.Origin.PublicURL = "https://" + block.Addr(5) // the first nginx has its port
	startNginx(t, f.Node("edge-3").Config, origin, "proxy_buffering off", "proxy_buffering on")

	for i, name := range []string{"nginx", "HAProxy", buffering} {
		t.Run(name, func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), wait.HangBound)
			defer cancel()
			edge, seller, v := f.Edges()[i].Config.Edge.PublicURL, wallets[i], f.Viewer().Patient()
			var s harness.Session
			wait.Eventually(t, "the holder may watch", func(ctx context.Context) (err error) {
				s, err = v.Watch(ctx, edge, seller, string(f.Video))
				return err
			})
			events, segment := f.Events(t, s), s.URL("large/0.m4s")
			awaitState(t, events, model.Active)
			if whole, err := v.Fetch(ctx, segment); err != nil || len(whole) != segmentBytes {
				t.Fatalf("before the sale: %d bytes: %v", len(whole), err)
			}
			running, err := v.Do(ctx, http.MethodGet, segment, "", nil)
			must(t, err)
			defer running.Body.Close()
			if running.StatusCode != http.StatusOK {
				t.Fatalf("the segment: %s", running.Status)
			}

			_, err = f.Chain.Take(ctx, seller)
			must(t, err)
			awaitState(t, events, model.RevokedState) // the stream stays open, so a buffering proxy would withhold this
			for _, url := range []string{s.HLS, s.URL("key/0"), segment} {
				must(t, v.Refused(ctx, url, http.StatusForbidden, "right-lost"))
			}
			if _, err := v.Watch(ctx, edge, seller, string(f.Video)); viewer.Status(err) != http.StatusForbidden {
				t.Errorf("a new session of the seller: %v, want 403", err)
			}
			if name == buffering {
				return // it may have the whole segment already
			}
			n, err := io.Copy(io.Discard, running.Body)
			if err == nil || ctx.Err() != nil || n >= segmentBytes {
				t.Errorf("the running response was not cut: %d of %d bytes: %v", n, segmentBytes, err)
			}
			t.Logf("%d KiB were in buffers", n>>10)
		})
	}
}

func awaitState(t *testing.T, events <-chan model.SessionInfo, want model.SessionState) {
	t.Helper()
	for late := time.After(wait.HangBound); ; {
		select {
		case info, open := <-events:
			if !open {
				t.Fatalf("the event stream ended before the session was %s", want)
			}
			if info.State == want {
				return
			}
		case <-late:
			t.Fatalf("no event says that the session is %s", want)
		}
	}
}
