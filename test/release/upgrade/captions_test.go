package upgrade

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/beeps"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestGeneratedCaptionsPlayAtAnOlderReleaseAndOutlastIt(t *testing.T) {
	if fromBefore(t, "0.5") {
		t.Skip("the checklist leads back to release 0.5")
	}
	was, now := builds(t)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		heard, _ := beeps.Hear(r) // the captions are checked
		beeps.Answer(w, heard)
	}))
	t.Cleanup(server.Close)

	s := start(t, was, now)
	s.Configure(t, "origin-1", func(c harness.Settings) {
		c.Section("origin")["transcription"] = map[string]string{"url": server.URL + "/inference"}
	})
	s.run(t, "origin-1", now)
	s.settle(t)

	film := filepath.Join(t.TempDir(), "lesson.mkv")
	if err := beeps.MakeFilm(t.Context(), film, 3*beeps.Every); err != nil {
		t.Fatal(err)
	}
	video, err := s.Publish(t.Context(), film, "Lesson", []byte(`{"public":true}`))
	if err != nil {
		t.Fatal(err)
	}
	id := string(video)
	var made struct{ Captions string }
	if err := s.CLI().JSON(t.Context(), &made, "captions", "generate", id, "--language", "en", "--wait", "--json"); err != nil {
		t.Fatal(err)
	}
	s.AwaitAV1(t, id, "")

	s.Configure(t, "origin-1", func(c harness.Settings) { delete(c.Section("origin"), "transcription") })
	s.run(t, "origin-1", was)
	s.settle(t)
	session := s.AwaitPlayback(t, s.Edges[0], "", id)
	wait.Eventually(t, "the older edge serves the captions", func(ctx context.Context) error {
		text, err := s.Viewer().Fetch(ctx, session.URL("captions-"+made.Captions+"/all.vtt"))
		if err == nil && strings.Count(string(text), "Beep") != 3 {
			err = fmt.Errorf("they are %q", text)
		}
		return err
	})
	if text, _, err := s.CLI().Run(t.Context(), "captions", "save", id, made.Captions); err == nil {
		t.Errorf("the older origin has misread the sealed text as %q", text)
	}
	s.VideoCommand(t, "set", id, "--title", "Renamed by the older release")

	s.run(t, "origin-1", now)
	text, _, err := s.CLI().Run(t.Context(), "captions", "save", id, made.Captions)
	if tracks := s.AwaitAV1(t, id, "").TextTracks(); err != nil || strings.Count(text, "Beep") != 3 || !tracks[0].Automatic {
		t.Errorf("after the next upgrade: %+v with %q, %v", tracks, text, err)
	}
}
