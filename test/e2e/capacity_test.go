package e2e

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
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

// narrow limits edge-2 to 1 MiB per second.
func (d *site) narrow(t *testing.T) {
	t.Helper()
	d.Configure(t, "edge-2", func(s harness.Settings) { s.Section("edge")["max_egress_bytes"] = 1 << 20 })
	d.restart(t, "edge-2")
	d.awaitReady(t)
}

// press downloads media at some MiB per second until it is stopped, and returns the number of
// served requests. Requests may fail only while a restarted edge asks the chain about what it
// missed. That takes about 150 ms; mostStale allows five seconds.
func (d *site) press(t *testing.T, media []string) (stop func() int64) {
	ctx, cancel := context.WithCancel(t.Context())
	const mostStale = 200
	var served atomic.Int64
	stale := 0
	var pressing sync.WaitGroup
	pressing.Go(func() {
		tick := time.NewTicker(25 * time.Millisecond) // far below the limit per session
		defer tick.Stop()
		for i := 0; ; i++ {
			select {
			case <-tick.C:
			case <-ctx.Done():
				return
			}
			switch err := d.Cluster.Served(ctx, media[i%len(media)]); {
			case ctx.Err() != nil:
				return
			case err != nil:
				if strings.Contains(err.Error(), "chain-stale") {
					if stale++; stale <= mostStale || !tier.Timed() {
						continue
					}
				}
				t.Errorf("an existing session: %v", err)
			default:
				served.Add(1)
			}
		}
	})
	stop = sync.OnceValue(func() int64 { cancel(); pressing.Wait(); return served.Load() })
	t.Cleanup(func() { stop() })
	return stop
}

// pathways returns the edges that a session's steering manifest names, without the edge that
// serves it.
func (d *site) pathways(t *testing.T, hls string) []string {
	t.Helper()
	a, err := d.Get(t.Context(), strings.Replace(hls, "master.m3u8", "steering", 1))
	if err != nil || a.Status != http.StatusOK {
		t.Fatalf("steering: %d %v", a.Status, err)
	}
	var m struct {
		Clones []struct {
			Replace struct {
				Variants map[string]string `json:"PER-VARIANT-URIS"`
			} `json:"URI-REPLACEMENT"`
		} `json:"PATHWAY-CLONES"`
	}
	if err := json.Unmarshal(a.Body, &m); err != nil {
		t.Fatal(err)
	}
	var out []string
	for _, c := range m.Clones {
		for _, variant := range c.Replace.Variants {
			u, err := url.Parse(variant)
			if err != nil {
				t.Fatalf("steering: %v", err)
			}
			out = append(out, "https://"+u.Host)
			break // all from one edge
		}
	}
	return out
}

// visit tries once to open a session, and closes it, because a wallet may have only a few.
func (d *site) visit(t *testing.T, edge, token string) (harness.Session, error) {
	t.Helper()
	s, err := d.Cluster.Open(t, edge, token, d.Video)
	if err == nil {
		err = d.API(t, edge, token).Call(t.Context(), http.MethodDelete, "/v1/sessions/"+string(s.Session), nil, nil)
	}
	return s, err
}

func TestFullEdgeRefusesNewViewersAndKeepsItsOwn(t *testing.T) {
	slow(t)
	demo := own(t, harness.Film(t, "640x360", 4)) // segments that are large enough to fill the edge
	demo.narrow(t)
	alice := demo.alice
	other, full := demo.Edges[0], demo.Edges[1]
	token := demo.Login(t, full, alice)
	mine := demo.Watch(t, full, alice)
	events := demo.Events(t, mine)
	awaitState(t, events, "active")
	stop := demo.press(t, demo.segments(t, mine))
	words := "this edge is at capacity: use " + other
	wait.Eventually(t, "the full edge refuses", func(context.Context) error {
		_, err := demo.visit(t, full, token)
		if fault.KindOf(err) != fault.Unavailable || !strings.Contains(fault.Detail(err), words) {
			return fmt.Errorf("got %v, want %q", err, words)
		}
		return nil
	})
	theirs, err := demo.Open(t, other, token, demo.Video)
	if err != nil {
		t.Fatalf("the named edge: %v", err)
	}
	// The other edge still names the full one to existing sessions, as the last resort: a full
	// edge is better than a dead one. The order of edges is tested in cluster/placement, because
	// this cluster has only two.
	if s, err := demo.Open(t, other, token, demo.Video); err != nil || !slices.Contains(s.Edges, full) || !slices.Contains(demo.pathways(t, theirs.HLS), full) {
		t.Errorf("the other edge names %v and %v to an existing session, %v", s.Edges, demo.pathways(t, theirs.HLS), err)
	}
	// The full edge names alternatives to its own viewers and accepts viewers of a dead edge.
	if at := demo.pathways(t, mine.HLS); !slices.Contains(at, other) {
		t.Errorf("the full edge names %v to its viewers", at)
	}
	u, err := url.Parse(theirs.HLS)
	if err != nil {
		t.Fatal(err)
	}
	for _, served := range []string{mine.HLS, strings.Replace(mine.HLS, "master.m3u8", "key/0", 1), full + u.Path} {
		if err := demo.Served(t.Context(), served); err != nil {
			t.Errorf("a session continued there: %v", err)
		}
	}
	if text := demo.ready(t, "edge-2"); !strings.Contains(text, "this edge is at capacity") {
		t.Errorf("its readiness says %q", text)
	}
	if n := stop(); n == 0 {
		t.Error("nothing was served: the test proves nothing")
	}
	wait.Eventually(t, "the edge accepts new viewers", func(context.Context) error {
		if _, err := demo.visit(t, full, token); err != nil {
			return err
		}
		s, err := demo.visit(t, other, token)
		if err == nil && !slices.Contains(s.Edges, full) {
			err = fmt.Errorf("the other edge names %v", s.Edges)
		}
		return err
	})
}

// ready returns the readiness text. A full edge is still ready.
func (d *site) ready(t *testing.T, node string) string {
	t.Helper()
	return d.get(t, d.Admin[node]+"/readyz")
}
