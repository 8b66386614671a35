package upgrade

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestAnOlderEdgeDoesNotServeATracedVideo(t *testing.T) {
	if !fromBefore(t, "0.5") {
		t.Skip("edges serve traced videos since release 0.5")
	}
	was, now := builds(t)
	s := start(t, was, now)
	s.run(t, "origin-1", now)
	s.run(t, "edge-1", now)
	s.settle(t)
	id := s.publishTraced(t)
	session := s.AwaitSession(t, s.guest, id)
	err := errors.Join(s.PlayFirst(t.Context(), session), s.Refused(t.Context(), s.Edges[1]+"/v1/videos/"+id, http.StatusNotFound, "not-found"))
	if err != nil {
		t.Error(err)
	}
	if s.Served(t.Context(), session.At(s.Edges[1]).URL("key/0")) == nil {
		t.Error("the older edge gives out the secret of both variants")
	}

	// Without the video, the origin can go back.
	s.VideoCommand(t, "delete", id)
	s.run(t, "origin-1", was)
}

func TestBothReleasesServeTheVideosThatEitherTraced(t *testing.T) {
	if fromBefore(t, "0.5") {
		t.Skip("releases before 0.5 have no traced videos")
	}
	was, now := builds(t)
	s := start(t, was, now)
	videos := []string{s.publishTraced(t)}
	check := func(origin build) {
		t.Helper()
		s.settle(t)
		for _, id := range videos {
			s.checkSameVariant(t, origin, s.AwaitSession(t, s.guest, id))
		}
	}

	s.run(t, "origin-1", now)
	s.run(t, "edge-2", now)
	videos = append(videos, s.publishTraced(t))
	check(now)

	s.run(t, "origin-1", was)
	check(was)
}

// publishTraced publishes a traced video for the guest, and returns its id.
func (s *site) publishTraced(t *testing.T) string {
	t.Helper()
	id := s.VideoCommand(t, "upload", harness.TinyFilm(t), "--trace", "--wait")
	s.gate(t, id, fmt.Sprintf(`{"allow":[%q]}`, s.guest.Address))
	s.VideoCommand(t, "publish", id)
	return id
}

// checkSameVariant verifies that both edges play a session's first segment, with the key of the same variant.
func (s *site) checkSameVariant(t *testing.T, origin build, session harness.Session) {
	t.Helper()
	var keys []string
	for _, edge := range s.Edges {
		if err := s.PlayFirst(t.Context(), session.At(edge)); err != nil {
			t.Fatalf("%s, at %s: %v", origin.name, edge, err)
		}
		key, err := s.Viewer().Fetch(t.Context(), session.At(edge).URL("key/0"))
		if err != nil {
			t.Fatalf("%s, at %s: %v", origin.name, edge, err)
		}
		keys = append(keys, string(key))
	}

	if keys[0] != keys[1] {
		t.Errorf("%s: the edges give one viewer different keys", origin.name)
	}
}

func TestTheOlderReleaseContinuesAfterAnUndo(t *testing.T) {
	if fromBefore(t, "0.5") {
		t.Skip("releases before 0.5 have no traced videos")
	}
	was, now := builds(t)
	s := start(t, was, now)
	id := s.publishTraced(t)
	replace := func() {
		s.VideoCommand(t, "replace", id, harness.TinyFilm(t))
		s.VideoCommand(t, "progress", id, "--new-file")
	}
	play := func(file int) {
		t.Helper()
		s.settle(t)
		wait.Eventually(t, fmt.Sprint("the older edge plays file ", file), func(ctx context.Context) error {
			session := s.AwaitSession(t, s.guest, id)
			return errors.Join(s.Served(ctx, session.URL(fmt.Sprintf("sprites-%d/index.m3u8", file))), s.PlayFirst(ctx, session))
		})
	}
	replace()

	s.run(t, "origin-1", now)
	s.VideoCommand(t, "undo", id, "--keep-previous")
	play(3)

	// Without kept files, the origin can go back.
	s.VideoCommand(t, "keep-previous", id, "--file", "2", "--release")
	s.run(t, "origin-1", was)
	replace()
	play(4)
}
