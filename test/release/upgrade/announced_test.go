package upgrade

import (
	"bytes"
	"context"
	"net/http"
	"regexp"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestAnOlderEdgeGivesOutNoMediaOfAnAnnouncedVideo(t *testing.T) {
	was, now := builds(t)
	s := start(t, was, now)
	s.run(t, "origin-1", now)
	s.settle(t)
	edge, id := s.Edges[0], string(s.Announce(t, `{"public":true}`).ID)
	if fromBefore(t, "0.4") {
		s.checkUnknown(t, edge, id)
	} else {
		s.checkAnnounced(t, edge, id)
	}
	if _, err := s.Open(t, edge, s.Login(t, edge, s.season), id); fault.KindOf(err) != fault.NotFound {
		t.Errorf("a session before the start: %v", err)
	}
	if err := s.Creator(t).Call(t.Context(), http.MethodPost, "/v1/videos/"+id+":publish", nil, nil); err != nil {
		t.Fatal(err)
	}
	wait.Eventually(t, "the older edge plays it once it is published", func(ctx context.Context) error {
		session, err := s.Open(t, edge, "", id)
		if err != nil {
			return err
		}
		return s.Served(ctx, session.HLS)
	})
}

// checkUnknown verifies that an edge serves neither the details nor the poster of a video.
func (s *site) checkUnknown(t *testing.T, edge, id string) {
	t.Helper()
	for _, path := range []string{"/v1/videos/" + id, "/v1/videos/" + id + "/poster.jpg"} {
		if a, err := s.Get(t.Context(), edge+path); err != nil || a.Status != http.StatusNotFound {
			t.Errorf("%s: %d, %v", path, a.Status, err)
		}
	}
}

// checkAnnounced verifies that an edge serves the poster and the start time of a video, and no address of its media.
func (s *site) checkAnnounced(t *testing.T, edge, id string) {
	t.Helper()
	details := edge + "/v1/videos/" + id
	for _, url := range []string{details, details + "/poster.jpg"} {
		wait.Eventually(t, url+" is served", func(ctx context.Context) error { return s.Served(ctx, url) })
	}
	a, err := s.Get(t.Context(), details)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Contains(a.Body, []byte("2099-12-28T18:00:00Z")) {
		t.Errorf("the announcement has no start time: %s", a.Body)
	}
	if playlistOrCID := regexp.MustCompile(`m3u8|baf[a-z2-7]{50,}`); playlistOrCID.Match(a.Body) {
		t.Errorf("the announcement names media: %s", a.Body)
	}
}
