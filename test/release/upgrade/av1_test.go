package upgrade

import (
	"errors"
	"net/http"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

func TestAnOlderEdgeServesTheH264OfAVideoWithAV1(t *testing.T) {
	if !fromBefore(t, "0.4") {
		t.Skip("edges serve AV1 since release 0.4")
	}
	was, now := builds(t)
	s := start(t, was, now)
	s.run(t, "origin-1", now)
	s.run(t, "edge-2", now)
	s.settle(t)
	id := s.PublishAV1(t, harness.TinyFilm(t))
	s.PlayAV1(t, s.Edges[1], "", id)
	older, err := s.Open(t, s.Edges[0], s.Login(t, s.Edges[0], s.season), id)
	if err != nil || older.HLSAV1 != "" {
		t.Fatalf("%+v, %v", older, err)
	}
	for _, file := range []string{model.AV1Master, "av1-90p/0.m4s"} { // on which the player falls back
		err = errors.Join(err, s.Refused(t.Context(), older.URL(file), http.StatusNotFound, "not-found"))
	}
	if err := errors.Join(err, s.PlayFirst(t.Context(), older)); err != nil {
		t.Error(err)
	}

	// Without the ladder, the origin can go back.
	s.VideoCommand(t, "set", id, "--av1=false")
	want := s.AwaitAV1(t, id, "").Manifest.Root
	s.run(t, "origin-1", was)
	if got := s.AwaitAV1(t, id, "").Manifest.Root; got != want {
		t.Errorf("root %s, want %s", got, want)
	}
}

func TestBothReleasesServeTheAV1ThatEitherEncoded(t *testing.T) {
	if fromBefore(t, "0.4") {
		t.Skip("releases before 0.4 have no AV1")
	}
	was, now := builds(t)
	s := start(t, was, now)
	roots := map[string]string{} // by video
	publish := func() {
		t.Helper()
		id := s.PublishAV1(t, harness.TinyFilm(t))
		roots[id] = s.AwaitAV1(t, id, model.AV1Ready).Manifest.Root
	}
	check := func(origin build) {
		t.Helper()
		s.settle(t)
		for id, want := range roots {
			if got := s.AwaitAV1(t, id, model.AV1Ready).Manifest.Root; got != want {
				t.Errorf("%s: root %s, want %s", origin.name, got, want)
			}
			for _, edge := range s.Edges {
				if _, frames := s.PlayAV1(t, edge, "", id); frames == 0 {
					t.Errorf("%s: no frames of %s at %s", origin.name, id, edge)
				}
			}
		}
	}
	publish()
	s.run(t, "origin-1", now)
	s.run(t, "edge-2", now)
	publish()
	check(now)
	s.run(t, "origin-1", was)
	check(was)
}
