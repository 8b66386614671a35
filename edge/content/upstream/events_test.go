package upstream_test

import (
	"encoding/json"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// keeps answers as an origin that keeps events of some videos.
func keeps(got *[]string, videos ...model.VideoID) http.HandlerFunc {
	return func(rw http.ResponseWriter, r *http.Request) {
		var in struct{ Events []model.Event }
		if err := json.NewDecoder(r.Body).Decode(&in); err != nil || r.URL.Path != "/events" {
			refuses(fault.Invalid)(rw, r)
			return
		}
		unknown := []model.VideoID{}
		for _, e := range in.Events {
			if slices.Contains(videos, e.Video) {
				*got = append(*got, e.Key)
			} else {
				unknown = append(unknown, e.Video)
			}
		}
		_ = json.NewEncoder(rw).Encode(map[string]any{"unknown": unknown})
	}
}

func TestEventsReachTheOriginOfTheirVideo(t *testing.T) {
	cluster := newCluster(t)
	var first, second []string
	cluster.origin("origin-1", keeps(&first, "v1"))
	o2 := cluster.origin("origin-2", keeps(&second, "v2"))
	c := cluster.client()
	events := []model.Event{{Key: "a", Video: "v1"}, {Key: "b", Video: "v2"}, {Key: "c", Video: "deleted"}, {Key: "d", Video: "v1"}}
	for range 2 {
		done, err := c.KeepEvents(t.Context(), events)
		if err != nil || slices.Contains(done, false) {
			t.Fatalf("%v, %v", done, err)
		}
	}
	if !slices.Equal(first, []string{"a", "d", "a", "d"}) || !slices.Equal(second, []string{"b", "b"}) {
		t.Errorf("%v %v", first, second)
	}
	o2.handle = refuses(fault.Unavailable)
	for range 2 { // the second call does not wait for an origin that has just failed
		done, err := c.KeepEvents(t.Context(), events)
		if err == nil || !slices.Equal(done, []bool{true, false, false, true}) {
			t.Errorf("%v, %v", done, err)
		}
	}
	if n := o2.requests.Load(); n != 3 {
		t.Errorf("%d requests to origin-2, want 3", n)
	}
}

func TestAFailingOriginDoesNotMatterForEventsOfOthers(t *testing.T) {
	cluster := newCluster(t)
	var got []string
	cluster.origin("origin-1", refuses(fault.Unavailable))
	cluster.origin("origin-2", keeps(&got, "v2"))
	if done, err := cluster.client().KeepEvents(t.Context(), []model.Event{{Key: "a", Video: "v2"}}); err != nil || !done[0] || len(got) != 1 {
		t.Errorf("%v, %v, kept %v", done, err, got)
	}
}

// An origin that is away may have the video. One of an earlier release keeps no events.
func TestEventsWaitForOriginsThatAreAway(t *testing.T) {
	cluster := newCluster(t)
	var got []string
	cluster.origin("origin-1", keeps(&got, "v1"))
	c := cluster.clientOf(cluster.members, nil, "other.example:7444", cluster.members[0].PeerURL[len("https://"):])
	done, err := c.KeepEvents(t.Context(), []model.Event{{Key: "a", Video: "v2"}})
	if fault.KindOf(err) != fault.Unavailable || done[0] {
		t.Errorf("%v, %v", done, err)
	}
	old := newCluster(t)
	old.origin("origin-1", refuses(fault.NotFound))
	if done, err := old.client().KeepEvents(t.Context(), []model.Event{{Key: "a", Video: "v2"}}); err == nil || done[0] {
		t.Errorf("%v, %v", done, err)
	}
}

func TestEventsOutwaitOtherRequestsAtABusyOrigin(t *testing.T) {
	tier.Slow(t)
	cluster := newCluster(t)
	var got []string
	queued, turn := make(chan struct{}), make(chan struct{})
	cluster.origin("origin-1", func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/events" {
			close(queued)
			defer keeps(&got, "v1")(w, r)
		}
		<-turn
	})
	c := cluster.client()
	c.ExtendTimeouts(5 * time.Second)
	go func() {
		defer close(turn)
		<-queued
		_, _ = c.Closings(t.Context(), cluster.members[0], model.ClosingCursor{}) // times out
	}()
	if done, err := c.KeepEvents(t.Context(), []model.Event{{Key: "a", Video: "v1"}}); err != nil || !done[0] {
		t.Errorf("%v, %v", done, err)
	}
}
