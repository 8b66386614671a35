package editing

import (
	"net/http"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func (s *studio) awaitTrash(want int) {
	s.t.Helper()
	wait.Until(s.t, "the trash has its videos", func() bool {
		var trash struct{ Videos []struct{ ID string } }
		s.call(http.MethodGet, "/v1/trash", nil, &trash)
		return len(trash.Videos) == want
	})
}

func TestADeletedVideoComesBackWhole(t *testing.T) {
	s := start(t)
	film := s.publish(s.withSubtitles(short, subtitles), gated)
	s.call(http.MethodPatch, "/v1/videos/"+film, map[string]any{"chapters": []map[string]any{{"start": 1, "title": "One"}}}, nil)
	trailer := s.video("trailer", film, "--first", "2", "--wait")
	before, captions := s.settled(film), s.captions(film)

	s.video("delete", film)
	s.awaitGone(s.Edges[0], "", film)
	s.awaitGone(s.Edges[0], "", trailer)
	s.awaitTrash(2)
	s.crash() // a start removes the content of videos that are gone
	if listed := s.video("trash"); !strings.Contains(listed, film) {
		t.Errorf("the trash: %s", listed)
	}

	s.video("restore", film)
	s.refuses("in the trash", "restore", film)
	s.awaitTrash(0)
	after := s.get(film)
	if after.State != model.Packaged || after.Publish || after.Playable {
		t.Errorf("restored as %s, publish %v, playable %v", after.State, after.Publish, after.Playable)
	}
	if after.Manifest.Root != before.Manifest.Root || string(after.Gate) != string(before.Gate) || len(after.Chapters) != 1 {
		t.Errorf("restored: %+v", after)
	}

	s.video("publish", film)
	s.strangerSees("/v1/videos/"+film, trailer, true)
	s.call(http.MethodPut, "/v1/videos/"+film+"/gate", map[string]bool{"public": true}, nil)
	short.Check(t, s.playlist(film), 0, 300)
	if got := s.captions(film); got != captions || got == "" {
		t.Errorf("captions: %q, want %q", got, captions)
	}

	s.video("delete", film)
	s.awaitTrash(2)
	s.video("delete", film, "--permanently")
	s.awaitTrash(0)
	s.refuses("in the trash", "restore", film)
}

func TestARestoredVideoFinishesItsWorkAndFollowsItsSeries(t *testing.T) {
	s := start(t)
	var series struct{ ID string }
	s.call(http.MethodPost, "/v1/series", map[string]any{"title": "Course", "gate": map[string]bool{"public": true}}, &series)
	lesson := s.video("upload", short.Make(t, "film.mp4"))
	s.video("set", lesson, "--series", series.ID)
	s.video("delete", lesson)

	s.call(http.MethodPatch, "/v1/series/"+series.ID, map[string]any{"gate": map[string][]string{"allow": {"0x" + strings.Repeat("1", 40)}}}, nil)
	s.crash()
	s.video("restore", lesson)
	if gate := s.get(lesson).Gate; !strings.Contains(string(gate), "allow") {
		t.Errorf("the gate is still %s", gate)
	}
	s.await("the lesson is packaged", lesson, func(v model.Video) bool { return v.State == model.Packaged })

	s.video("delete", lesson)
	s.refuses("is in the trash", "show", lesson)
	other := "0x" + strings.Repeat("2", 40)
	s.call(http.MethodPatch, "/v1/series/"+series.ID, map[string]any{"gate": map[string][]string{"allow": {other}}}, nil)
	s.call(http.MethodDelete, "/v1/series/"+series.ID, nil, nil)
	s.video("restore", lesson)
	if v := s.get(lesson); v.Series != "" || !strings.Contains(string(v.Gate), other) {
		t.Errorf("it is in the series %q, and has the gate %s", v.Series, v.Gate)
	}

	kept := s.publish(harness.TinyFilm(t), model.PublicGate)
	s.video("delete", lesson)
	s.video("empty-trash")
	s.refuses("in the trash", "restore", lesson)
	s.playlist(kept)
}
