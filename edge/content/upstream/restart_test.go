package upstream_test

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// view is a view of the cluster that changes.
type view struct{ atomic.Pointer[[]model.Node] }

func (v *view) Origins() []model.Node { return *v.Load() }

// leave empties the view, as when the only origin restarts.
func (v *view) leave() { v.Store(&[]model.Node{}) }

func TestRequestsWaitForAnOriginThatRestarts(t *testing.T) {
	cluster := newCluster(t)
	content := []byte("a block")
	leaf := leafOf(t, content)
	var batched atomic.Int32
	open := make(chan struct{})
	close(open)
	keys := keyOrigin(t, open, &batched, accepted)
	cluster.origin("origin-1", func(w http.ResponseWriter, r *http.Request) {
		switch r.URL.Path {
		case "/facts/videos/v1", "/facts/announced/v1", "/facts/series/s1":
			_, _ = w.Write([]byte(`{"id":"v1","manifest":{}}`))
		case "/nonces/n":
		case "/blobs/" + leaf.CID:
			_, _ = w.Write(content)
		default:
			keys(w, r)
		}
	})
	var now view
	now.leave()
	cfg := cluster.config()
	cfg.Left = time.Now
	c, err := upstream.New(cfg, &now, nil, upstream.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	c.SetRestartTime(time.Hour)
	const each = 20
	var all sync.WaitGroup
	waiting := 0
	for name, ask := range map[string]func(i int) error{
		"facts":        func(int) error { _, err := c.Facts(t.Context(), "v1", false); return err },
		"announcement": func(int) error { _, err := c.Announcement(t.Context(), "v1", false); return err },
		"series":       func(int) error { _, err := c.Series(t.Context(), "s1", false); return err },
		"nonce":        func(int) error { return c.Consume(t.Context(), "n", time.Now().Add(time.Hour)) },
		"block":        func(int) error { return fetch(t.Context(), c, leaf, &bytes.Buffer{}) },
		"key": func(i int) error {
			g := &model.Grant{Session: model.SessionID(fmt.Sprint("s", i)), Proof: &model.Receipt{Video: "v1"}}
			key, err := c.Key(obs.WithRequestID(t.Context(), fmt.Sprint("r", i)), "v1", i, g)
			if err == nil && string(key) != keyOf(i) {
				err = fmt.Errorf("got the key %q", key)
			}
			return err
		},
	} {
		for i := range each {
			waiting++
			all.Go(func() {
				if err := ask(i); err != nil {
					t.Errorf("%s %d: %v", name, i, err)
				}
			})
		}
	}
	wait.Until(t, "all requests wait, but for the one that is sent now", func() bool { return c.Awaiting() >= waiting-1 })
	if _, err := c.Facts(t.Context(), "v1", true); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("a caller with older facts got %v", err)
	}
	back := []model.Node(cluster.members)
	now.Store(&back)
	all.Wait()
}

// withoutOrigins returns a client for a cluster whose origins are all away.
func withoutOrigins(t *testing.T, cfg upstream.Config, left func() time.Time) *upstream.Client {
	t.Helper()
	var now view
	now.leave()
	cfg.Left = left
	c, err := upstream.New(cfg, &now, nil, upstream.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c
}

func TestRequestsWaitOnlyForAShortAbsence(t *testing.T) {
	cfg := newCluster(t).config() // outside of the bubble, for its certificates
	synctest.Test(t, func(t *testing.T) {
		left := time.Now()
		c := withoutOrigins(t, cfg, func() time.Time { return left })
		ask := func() time.Duration {
			begun := time.Now()
			if _, err := c.Facts(t.Context(), "v1", false); fault.KindOf(err) != fault.Unavailable {
				t.Errorf("got %v", err)
			}
			return time.Since(begun)
		}
		if got := ask(); got != upstream.RestartTime {
			t.Errorf("the first request waited for %v", got)
		}
		if got := ask(); got != 0 {
			t.Errorf("a later one waited for %v", got)
		}
		left = time.Now()
		ctx, leave := context.WithTimeoutCause(t.Context(), time.Second, errors.New("the viewer has left"))
		defer leave()
		if _, err := c.Key(ctx, "v1", 0, &model.Grant{}); err == nil || time.Since(left) != time.Second {
			t.Errorf("after %v: %v", time.Since(left), err)
		}
	})
}

func TestNoRequestWaitsForeverForOriginsThatKeepFailing(t *testing.T) {
	cfg := newCluster(t).config()
	synctest.Test(t, func(t *testing.T) {
		c, begun := withoutOrigins(t, cfg, time.Now), time.Now()
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		if _, err := c.Facts(ctx, "v1", false); fault.KindOf(err) != fault.Unavailable || time.Since(begun) > 2*upstream.RestartTime {
			t.Errorf("after %v: %v", time.Since(begun), err)
		}
	})
}

// Each block that waits takes one of the cache's fills, which segments on disk need as well.
func TestFewBlocksWait(t *testing.T) {
	cfg, leaf := newCluster(t).config(), leafOf(t, []byte("a block"))
	synctest.Test(t, func(t *testing.T) {
		begun := time.Now()
		c := withoutOrigins(t, cfg, func() time.Time { return begun })
		ask := func(want time.Duration) {
			if err := fetch(t.Context(), c, leaf, &bytes.Buffer{}); fault.KindOf(err) != fault.Unavailable || time.Since(begun) != want {
				t.Errorf("after %v, want %v: %v", time.Since(begun), want, err)
			}
		}
		var all sync.WaitGroup
		for range upstream.MaxAwaitingBlocks {
			all.Go(func() { ask(upstream.RestartTime) })
		}
		synctest.Wait()
		ask(0)
		all.Go(func() {
			if _, err := c.Facts(t.Context(), "v1", false); err == nil || time.Since(begun) != upstream.RestartTime {
				t.Errorf("facts after %v: %v", time.Since(begun), err)
			}
		})
		all.Wait()
	})
}

func TestBlockContinuesAfterItsOriginWasKilled(t *testing.T) {
	cluster := newCluster(t)
	content := bytes.Repeat([]byte("0123456789"), 1000)
	var asked atomic.Int32
	cluster.origin("origin-1", func(w http.ResponseWriter, r *http.Request) {
		if asked.Add(1) == 1 {
			breaksOff(content, 4000)(w, r)
		}
		serves(content)(w, r)
	})
	c, err := upstream.New(cluster.config(), cluster.members, nil, upstream.NewMetrics(prometheus.NewRegistry()))
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	var got bytes.Buffer
	if err := fetch(t.Context(), c, leafOf(t, content), &got); err != nil || !bytes.Equal(got.Bytes(), content) {
		t.Errorf("%d bytes of %d, %v", got.Len(), len(content), err)
	}
}

func TestAnOriginsAnswerCountsAfterItHasLeft(t *testing.T) {
	cluster := newCluster(t)
	var now view
	cluster.origin("origin-1", func(w http.ResponseWriter, r *http.Request) {
		now.leave()
		refuses(fault.NotFound)(w, r)
	})
	now.Store(new([]model.Node(cluster.members)))
	c := cluster.clientOf(&now, nil)
	c.ExtendTimeouts(time.Minute)
	if _, err := c.Facts(t.Context(), "v1", false); fault.KindOf(err) != fault.NotFound {
		t.Errorf("got %v", err)
	}
}
