package upstream_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// has answers as an origin that has one video, whose content key is the same for all windows.
func has(video model.VideoID) http.HandlerFunc {
	return func(rw http.ResponseWriter, r *http.Request) {
		switch {
		case r.URL.Path == "/keys":
			var in struct{ Keys []requestedKey }
			if err := json.NewDecoder(r.Body).Decode(&in); err != nil {
				refuses(fault.Invalid)(rw, r)
				return
			}
			answers := []any{}
			for _, k := range in.Keys {
				if k.Video == video {
					answers = append(answers, accepted(k))
				} else {
					answers = append(answers, map[string]any{"problem": fault.ProblemOf(fault.New("origin", fault.NotFound, "no video"))})
				}
			}
			_ = json.NewEncoder(rw).Encode(map[string]any{"keys": answers})
		case r.URL.Path == "/facts/videos/"+string(video):
			_ = json.NewEncoder(rw).Encode(model.PublicVideo{ID: video, Manifest: &model.Manifest{}})
		case strings.HasPrefix(r.URL.Path, "/keys/"+string(video)+"/"):
			_, _ = rw.Write([]byte(keyOf(0)))
		default:
			refuses(fault.NotFound)(rw, r)
		}
	}
}

func TestVideoIsFoundAtTheOriginThatHasIt(t *testing.T) {
	cluster := newCluster(t)
	first, second := cluster.origin("origin-1", has("v1")), cluster.origin("origin-2", has("v2"))
	c := cluster.client()
	for range 3 {
		for _, id := range []model.VideoID{"v1", "v2"} {
			if v, err := c.Facts(t.Context(), id, false); err != nil || v.ID != id {
				t.Fatalf("facts of %s: %+v, %v", id, v, err)
			}
			if key, err := c.Key(t.Context(), id, 0, &model.Grant{Session: "s"}); err != nil || string(key) != keyOf(0) {
				t.Fatalf("key of %s: %q, %v", id, key, err)
			}
		}
	}
	// Only the first look-up of v2 asks the wrong origin.
	if a, b := first.requests.Load(), second.requests.Load(); a != 7 || b != 6 {
		t.Errorf("%d and %d requests, want 7 and 6", a, b)
	}
	if _, err := c.Facts(t.Context(), "v3", false); fault.KindOf(err) != fault.NotFound {
		t.Errorf("a video that no origin has: %v", err)
	}
}

func TestVideoIsNotMissingWhileAnOriginDoesNotRespond(t *testing.T) {
	leaf := leafOf(t, data)
	for name, down := range map[string]string{"first": "origin-1", "second": "origin-2"} {
		t.Run(name, func(t *testing.T) {
			cluster := newCluster(t)
			for _, o := range []model.NodeName{"origin-1", "origin-2"} {
				kind := fault.NotFound
				if string(o) == down {
					kind = fault.Unavailable
				}
				cluster.origin(o, refuses(kind))
			}
			c := cluster.client()
			if _, err := c.Facts(t.Context(), "v1", false); fault.KindOf(err) != fault.Unavailable {
				t.Errorf("facts: %v", err)
			}
			if _, err := c.Key(t.Context(), "v1", 0, &model.Grant{}); fault.KindOf(err) != fault.Unavailable {
				t.Errorf("key: %v", err)
			}
			if err := fetch(t.Context(), c, leaf, &strings.Builder{}); fault.KindOf(err) != fault.Unavailable {
				t.Errorf("block: %v", err)
			}
		})
	}
}

// changing is a list of origins that tests change.
type changing struct{ atomic.Pointer[members] }

func (c *changing) Origins() []model.Node { return *c.Load() }

func TestVideosOfAnOriginThatLeftAreNotMissing(t *testing.T) {
	cluster := newCluster(t)
	cluster.origin("origin-1", has("v1"))
	cluster.origin("origin-2", has("v2"))
	var now changing
	now.Store(&cluster.members)
	var removed atomic.Bool
	c := cluster.clientOf(&now, func(n model.Node) bool { return n.Name == "origin-1" && removed.Load() })
	want := func(id model.VideoID, kind fault.Kind) {
		t.Helper()
		if _, err := c.Facts(t.Context(), id, false); (err == nil) != (kind == fault.Internal) || err != nil && fault.KindOf(err) != kind {
			t.Errorf("%s: %v, want %v", id, err, kind)
		}
	}
	const found = fault.Internal
	want("v1", found)
	rest := cluster.members[1:]
	now.Store(&rest)
	want("v1", fault.Unavailable)
	want("v2", found)
	if err := fetch(t.Context(), c, leafOf(t, data), &strings.Builder{}); fault.KindOf(err) != fault.Unavailable {
		t.Errorf("block: %v", err)
	}
	now.Store(&cluster.members)
	want("v1", found)
	want("v3", fault.NotFound)
	now.Store(&rest)
	removed.Store(true)
	want("v1", fault.NotFound)
}

func TestVideosOfAnOriginThatLeftBeforeTheStartAreNotMissing(t *testing.T) {
	cluster := newCluster(t)
	cluster.origin("origin-1", has("v1"))
	cluster.origin("origin-2", has("v2"))
	var addresses []string
	for _, o := range cluster.members {
		addresses = append(addresses, strings.TrimPrefix(o.PeerURL, "https://"))
	}
	var now changing
	rest := cluster.members[1:]
	now.Store(&rest)
	var removed atomic.Bool
	c := cluster.clientOf(&now, func(model.Node) bool { return removed.Load() }, addresses...)
	if _, err := c.Facts(t.Context(), "v1", false); fault.KindOf(err) != fault.Unavailable || !strings.Contains(err.Error(), addresses[0]) {
		t.Errorf("while its origin is away: %v", err)
	}
	now.Store(&cluster.members)
	if _, err := c.Facts(t.Context(), "v3", false); fault.KindOf(err) != fault.NotFound {
		t.Errorf("a video that no origin has: %v", err)
	}
	now.Store(&rest)
	removed.Store(true) // the addresses are updated later
	if _, err := c.Facts(t.Context(), "v1", false); fault.KindOf(err) != fault.NotFound {
		t.Errorf("after its origin was removed: %v", err)
	}
}

func TestKeysInABatchComeFromTheOriginsOfTheirVideos(t *testing.T) {
	cluster, hold := newCluster(t), make(chan struct{})
	both := func(video model.VideoID) http.HandlerFunc {
		return func(rw http.ResponseWriter, r *http.Request) {
			if strings.HasPrefix(r.URL.Path, "/keys/") {
				<-hold
			}
			has(video)(rw, r)
		}
	}
	cluster.origin("origin-1", both("v1"))
	cluster.origin("origin-2", both("v2"))
	c := cluster.client()
	results := make(chan error, 60)
	for i := range cap(results) {
		go func() {
			id := model.VideoID(fmt.Sprint("v", 1+i%3))
			_, err := c.Key(t.Context(), id, i, &model.Grant{Session: "s"})
			if id == "v3" && fault.KindOf(err) == fault.NotFound && err != nil {
				err = nil
			} else if id == "v3" {
				err = fmt.Errorf("a video that no origin has: %w", err)
			}
			results <- err
		}()
	}
	wait.Until(t, "a batch forms", func() bool { return c.Waiting() > 0 || len(results) > 0 })
	close(hold)
	for range cap(results) {
		if err := <-results; err != nil {
			t.Error(err)
		}
	}
}
