package editing

import (
	"context"
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const gated = `{"allow":["0x1111111111111111111111111111111111111111"]}`

// strangerSees waits until the edge names this trailer at a path.
func (s *studio) strangerSees(path, trailer string, isOpening bool) {
	s.t.Helper()
	edge := s.API(s.t, s.Edges[0], "")
	wait.Eventually(s.t, "the edge names the trailer", func(ctx context.Context) error {
		var facts struct {
			Trailer   string
			IsOpening bool `json:"trailer_is_opening"`
		}
		err := edge.Call(ctx, http.MethodGet, path, nil, &facts)
		if err == nil && (facts.Trailer != trailer || facts.IsOpening != isOpening) {
			err = fmt.Errorf("%+v, want %q, %v", facts, trailer, isOpening)
		}
		return err
	})
}

// awaitGone waits until a server does not know a video.
func (s *studio) awaitGone(server, token, id string) {
	s.t.Helper()
	api := s.API(s.t, server, token)
	wait.Until(s.t, "the video is gone", func() bool {
		return fault.KindOf(api.Call(s.t.Context(), http.MethodGet, "/v1/videos/"+id, nil, nil)) == fault.NotFound
	})
}

func TestAnOpeningFollowsItsFilm(t *testing.T) {
	s := start(t)
	film := s.publish(short.Make(t, "film.mp4"), gated)
	at := "/v1/videos/" + film
	s.video("unpublish", film)
	s.refuses("whole video public", "trailer", film, "--first", "12s")
	s.refuses("--first: the end is outside", "trailer", film, "--first", "3m")
	opening := s.video("trailer", film, "--first", "4.4s", "--wait")
	s.refuses("is the opening of video", "publish", opening)
	if v := s.get(opening); v.Publish || v.Listed {
		t.Fatalf("the opening of a draft: publish %v, listed %v", v.Publish, v.Listed)
	}

	s.video("set", film, "--publish-at", time.Now().Add(time.Hour).Format(time.RFC3339), "--announce")
	s.strangerSees(at, opening, false)
	short.Check(t, s.playlist(opening), 0, 110)
	s.video("publish", film)
	s.strangerSees(at, opening, true)
	if _, err := s.Open(t, s.Edges[0], "", film); err == nil {
		t.Error("a stranger may watch the film")
	}
	s.call(http.MethodPut, at+"/sites", map[string]any{"sites": []string{"https://club.example"}}, nil)
	s.await("the opening has the film's sites", opening, func(v model.Video) bool { return len(v.Sites) == 1 })

	s.video("unpublish", film)
	s.crash()
	s.awaitGone(s.Edges[0], "", opening)
	s.video("publish", film)
	s.video("poster", film, "--at", "500ms")
	s.video("trim", film, "--to", "10", "--wait")
	s.strangerSees(at, opening, false)
	s.playlist(opening)
	if s.get(film).Poster == nil {
		t.Error("the poster is gone, although the film has its frame")
	}

	s.video("trim", film, "--from", "1", "--drop-previous", "--wait")
	s.awaitGone(s.Edges[0], "", opening)
	s.awaitGone(s.Origin, s.AdminToken, opening)
	if v := s.get(film); v.Poster != nil {
		t.Errorf("the poster shows a removed frame; notes: %s", v.Replaced.Notes)
	}

	opening = s.video("trailer", film, "--first", "2", "--wait")
	second := s.video("trailer", film, "--first", "2.4", "--wait")
	s.awaitGone(s.Origin, s.AdminToken, opening)
	short.Check(t, s.playlist(second), 25, 85)
	s.video("unpublish", second)
	s.strangerSees(at, "", false)
	s.video("set", film, "--trailer", second)
	s.playlist(second)
	s.video("set", film, "--trailer", "")
	s.awaitGone(s.Edges[0], "", second)
	s.video("delete", film)
	s.awaitGone(s.Origin, s.AdminToken, second)
}

func TestAnyPublicVideoIsTheTrailerOfAVideoOrASeries(t *testing.T) {
	s := start(t)
	tiny := harness.TinyFilm(t)
	first, second, public := s.publish(tiny, gated), s.publish(tiny, gated), s.publish(tiny, model.PublicGate)
	s.refuses("must be a public video", "set", first, "--trailer", second)
	s.refuses("its own trailer", "set", public, "--trailer", public)
	s.refuses("no video", "set", first, "--trailer", "nothing")
	s.video("unpublish", public)
	s.refuses("publish it first", "set", first, "--trailer", public)
	s.video("publish", public)

	var series struct{ ID string }
	s.must(s.CLI().JSON(t.Context(), &series, "series", "create", "Knots", "--trailer", public, "--json"))
	s.video("set", first, "--series", series.ID)
	s.video("set", second, "--series", series.ID)
	s.strangerSees("/v1/series/"+series.ID, public, false)
	s.strangerSees("/v1/videos/"+second, public, false)

	opening := s.video("trailer", first, "--first", "2", "--wait")
	s.must(s.CLI().JSON(t.Context(), nil, "series", "set", series.ID, "--trailer", opening))
	s.video("set", first, "--trailer", public)
	s.strangerSees("/v1/videos/"+first, public, false)
	s.strangerSees("/v1/videos/"+second, opening, false)
	s.playlist(opening)
	if v := s.get(opening); v.Series != "" {
		t.Error("the opening has joined the series")
	}

	archive := s.video("export", first, "--with-keys", "-o", t.TempDir()+"/film.car")
	var imported struct{ Video struct{ ID string } }
	s.must(s.CLI().JSON(t.Context(), &imported, "video", "import", archive, "--new-id", "--json"))
	if v := s.get(imported.Video.ID); v.Trailer != "" {
		t.Errorf("an imported video has the trailer %s", v.Trailer)
	}
}
