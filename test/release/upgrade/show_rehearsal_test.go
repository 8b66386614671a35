package upgrade

import (
	"context"
	"encoding/json"
	"net/http"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestAShowThatThePreviousReleaseScheduledRehearsesAndStarts(t *testing.T) {
	if fromBefore(t, "0.4") {
		t.Skip("releases before 0.4 have no shows")
	}
	ctx := t.Context()
	was, now := builds(t)
	s := start(t, was, now)
	s.allowShows(t)
	s.run(t, "origin-1", was)
	s.settle(t)
	show := s.createShow(t, map[string]any{"publish_at": time.Now().Add(24 * time.Hour)})
	id := string(show.ID)
	s.run(t, "origin-1", now)
	s.run(t, "edge-2", now)
	s.settle(t)

	// Both edges play the rehearsal to the team, and to nobody else.
	harness.Encoder(t, show.RTMP, harness.RedThenGreen("160x90", 3)...)
	if _, err := s.AwaitRehearsal(ctx, show.ID, 4); err != nil {
		t.Fatal(err)
	}
	for _, edge := range s.Edges {
		s.awaitPreview(t, edge, show.ID)
		if session, err := s.Open(t, edge, "", id); err == nil {
			t.Errorf("%s opens a session during the rehearsal: %+v", edge, session)
		}
	}

	soon := map[string]any{"publish_at": time.Now().Add(2 * time.Second)}
	if err := s.Creator(t).Call(ctx, http.MethodPatch, "/v1/videos/"+id, soon, nil); err != nil {
		t.Fatal(err)
	}
	for _, edge := range s.Edges {
		s.awaitPlayback(t, edge, id)
		session, err := s.Open(t, edge, "", id)
		if err != nil {
			t.Fatal(err)
		}
		if red, green, err := harness.CountColours(ctx, session.HLS, "-frames:v", "50"); err != nil || red > 0 || green != 50 {
			t.Errorf("%s plays %d frames of the rehearsal and %d of the show: %v", edge, red, green, err)
		}
	}

	// The next show takes over the key that the previous release made.
	s.endShow(t, id)
	next := s.createShow(t, map[string]any{"reuse_key": id, "pause_limit": "30m"})
	harness.Encoder(t, show.RTMP, harness.Camera("160x90")...)
	if _, err := s.CallShows(ctx, http.MethodPost, "/"+string(next.ID)+":start", nil); err != nil {
		t.Fatal(err)
	}
	s.awaitPlayback(t, s.Edges[0], string(next.ID))
	s.endShow(t, string(next.ID))

	// Once such shows have ended the origin can go back, even in the middle of a rehearsal.
	last := s.createShow(t, map[string]any{"publish_at": time.Now().Add(24 * time.Hour)})
	harness.Encoder(t, last.RTMP, harness.Camera("160x90")...)
	if _, err := s.AwaitRehearsal(ctx, last.ID, 2); err != nil {
		t.Fatal(err)
	}
	s.run(t, "origin-1", was)
	s.awaitPlayback(t, s.Edges[0], string(next.ID))
	if status, err := s.AwaitShow(ctx, last.ID, model.ShowWaiting, 0); err != nil || status.Seconds > 0 {
		t.Errorf("after going back: %+v, %v", status, err)
	}
}

// createShow creates a public show with further fields.
func (s *site) createShow(t *testing.T, fields map[string]any) model.ShowStatus {
	t.Helper()
	fields["title"] = "Concert"
	fields["gate"] = json.RawMessage(`{"public":true}`)
	show, err := s.CallShows(t.Context(), http.MethodPost, "", fields)
	if err != nil {
		t.Fatal(err)
	}
	return show
}

// awaitPreview waits until an edge plays the first segment of a preview.
func (s *site) awaitPreview(t *testing.T, edge string, id model.VideoID) {
	t.Helper()
	browser, session, err := s.Preview(t.Context(), edge, id)
	if err != nil {
		t.Fatal(err)
	}
	wait.Eventually(t, edge+" plays the preview", func(ctx context.Context) error {
		list, err := browser.Playlist(ctx, session)
		if err == nil {
			_, err = browser.Play(ctx, session, list.Segments[0])
		}
		return err
	})
}
