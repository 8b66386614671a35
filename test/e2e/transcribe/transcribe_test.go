package transcribe

import (
	"bytes"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/ingest/transcribe"
	"github.com/streamgate/streamgate/test/harness"
)

func TestNoPieceIsPaidTwiceThrough429And500AndKill(t *testing.T) {
	s := newSite(t)
	id := s.publish(s.film)

	const retryAfter = 3 * time.Second // longer than the first pause
	var requests atomic.Int32
	var refusedAt atomic.Pointer[time.Time]
	s.interceptWith(func(w http.ResponseWriter, _ *http.Request, _ int) bool {
		switch requests.Add(1) {
		case 2:
			refusedAt.Store(new(time.Now()))
			w.Header().Set("Retry-After", "3")
			http.Error(w, `{"error":{"message":"Rate limit reached"}}`, http.StatusTooManyRequests)
		case 3:
			if waited := time.Since(*refusedAt.Load()); waited < retryAfter {
				t.Errorf("the next attempt came after %v", waited)
			}
			http.Error(w, "CUDA is out of memory", http.StatusInternalServerError)
		default:
			return false
		}
		return true
	})

	s.captions("generate", id, "--language", "pt-BR")
	s.await(id, "the reason is shown", func(got transcribe.Status) bool { return strings.Contains(got.Reason, "500: CUDA is out of memory") })

	isHeld, release := s.holdLaterPieces()
	<-isHeld
	s.origin.Kill()
	s.wantNoWordsStored()
	s.interceptWith(nil)
	noError(t, s.Start(t.Context()))

	s.wantBeeps(id, s.awaitEnd(id).Captions, 0)
	s.wantEachPieceAnsweredOnce()
	if got := s.tracks(id); len(got) != 1 || !got[0].Automatic || got[0].Label != "Português (automático)" || got[0].Language != "pt-BR" {
		t.Errorf("the tracks: %+v", got)
	}
	release()
}

// wantNoWordsStored reads the database and the log of the stopped origin.
func (s *site) wantNoWordsStored() {
	s.t.Helper()
	db, err := kv.Open(kv.Config{Dir: filepath.Join(s.origin.Config.Node.DataDir, "db")})
	noError(s.t, err)
	err = db.Export(func(string) bool { return false }, func(r kv.StoredRow) error {
		if bytes.Contains(r.Value, []byte("Beep")) {
			s.t.Errorf("row %s of %s has words of the video", r.Key, r.Bucket())
		}
		return nil
	})

	log, notRead := os.ReadFile(s.origin.Log)
	noError(s.t, err, notRead, db.Close())
	if bytes.Contains(log, []byte("Beep")) || bytes.Contains(log, []byte(apiKey)) {
		s.t.Error("the log has words of the video, or the key")
	}
}

func TestARefusalIsShownAndTheNextRequestContinues(t *testing.T) {
	s := newSite(t)
	id := s.publish(s.film)
	s.interceptWith(func(w http.ResponseWriter, _ *http.Request, firstBeep int) bool {
		if firstBeep > 0 {
			http.Error(w, `{"error":{"message":"Incorrect API key provided: `+apiKey+`"}}`, http.StatusUnauthorized)
		}
		return firstBeep > 0
	})

	_, said, err := s.CLI().Run(t.Context(), "captions", "generate", id, "--language", "en", "--wait")
	if err == nil || !strings.Contains(said, "401: Incorrect API key provided") || strings.Contains(said, apiKey) {
		t.Errorf("the command says %q; error %v", said, err)
	}

	s.interceptWith(nil)
	s.captions("generate", id, "--language", "en", "--wait")
	s.wantBeeps(id, s.awaitEnd(id).Captions, 0)
	s.wantEachPieceAnsweredOnce()

	noError(t, s.origin.Stop())
	s.wantNoWordsStored()
}

func TestOnlyAnUncorrectedAutomaticTrackIsReplaced(t *testing.T) {
	s := newSite(t)
	id := s.publish(s.film)
	file := filepath.Join(t.TempDir(), "own.vtt")
	write := func(text string) {
		noError(t, os.WriteFile(file, []byte("WEBVTT\n\n00:01.000 --> 00:02.000\n"+text+"\n"), 0o600))
	}
	generate := func() string {
		s.captions("generate", id, "--language", "en", "--wait")
		return s.awaitEnd(id).Captions
	}

	write("uploaded")
	uploaded := strings.TrimSpace(s.captions("add", id, file, "--language", "en"))
	first := generate()
	if again := generate(); again != first || first == uploaded {
		t.Errorf("tracks %s and %s beside the uploaded %s", first, again, uploaded)
	}

	write("Beep, corrected")
	s.captions("set", id, first, file)
	s.wantBeeps(id, generate(), 0)

	got := s.tracks(id)
	if len(got) != 3 || got[1].Automatic || got[1].Label != "" || !got[2].Automatic {
		t.Errorf("the tracks: %+v", got)
	}
	if !strings.Contains(s.captions("save", id, uploaded), "uploaded") || !strings.Contains(s.captions("save", id, first), "corrected") {
		t.Error("a track of the creator's was overwritten")
	}

	noError(t, s.origin.Stop())
	s.wantNoWordsStored()
}

func TestCaptionsFollowATrimDuringAndAfterTheirGeneration(t *testing.T) {
	s := newSite(t)
	id := s.publish(s.film)
	isHeld, release := s.holdLaterPieces()
	s.captions("generate", id, "--language", "en")
	<-isHeld

	s.VideoCommand(t, "trim", id, "--from", "4", "--wait")
	s.tracks(id)
	release()
	track := s.awaitEnd(id).Captions
	s.wantBeeps(id, track, 4*time.Second)

	s.tracks(id)
	s.VideoCommand(t, "trim", id, "--from", "6", "--wait")
	if got := s.tracks(id); len(got) != 1 || !got[0].Automatic {
		t.Fatalf("the tracks: %+v", got)
	}
	s.wantBeeps(id, track, 10*time.Second)

	noError(t, s.origin.Stop())
	s.wantNoWordsStored()
}

func TestNewVideosGetCaptionsAndAreNotHeldUp(t *testing.T) {
	s := newSite(t)
	earlier := s.publish(s.film)
	s.captions("auto", "de")

	isHeld, release := s.holdLaterPieces()
	cancelled := s.publish(s.film)
	<-isHeld
	deleted, kept := s.publish(s.film), s.publish(s.film)
	s.VideoCommand(t, "delete", deleted)
	s.captions("cancel", cancelled)
	release()
	s.wantBeeps(kept, s.awaitEnd(kept).Captions, 0)

	for _, id := range []string{earlier, cancelled, deleted} {
		if _, _, err := s.CLI().Run(t.Context(), "captions", "status", id); err == nil || (id != deleted && len(s.tracks(id)) > 0) {
			t.Errorf("video %s has a request or captions", id)
		}
	}

	for sound, note := range map[string]string{"-f lavfi -i anullsrc -t 25": "no speech was found", "-t 2": "has no sound"} {
		file := filepath.Join(t.TempDir(), "quiet.mp4")
		noError(t, harness.FFmpeg(t.Context(), append(strings.Fields("-f lavfi -i color=s=128x72:r=5 "+sound), file)...))
		id := s.publish(file)
		if got := s.awaitEnd(id); got.Captions != "" || !strings.Contains(s.captions("status", id), note) || len(s.tracks(id)) > 0 {
			t.Errorf("%+v, want the note %q", got, note)
		}
	}
}

func TestAShowThatWasScheduledBeforeTheOptionGetsCaptions(t *testing.T) {
	s := newSite(t)
	show, err := s.NewShow(t.Context(), []byte(`{"public":true}`))
	noError(t, err)
	s.captions("auto", "en")

	harness.Encoder(t, show.RTMP, "-i", s.film, "-r", "25", "-c:v", "libx264", "-preset", "ultrafast", "-g", "50", "-c:a", "aac", "-ar", "48000")
	_, err = s.AwaitShow(t.Context(), show.ID, model.ShowLive, 4)
	noError(t, err)
	_, err = s.CallShows(t.Context(), http.MethodPost, "/"+string(show.ID)+":end", nil)
	noError(t, err)

	id := string(show.ID)
	if text := s.captions("save", id, s.awaitEnd(id).Captions); !strings.Contains(text, "Beep &lt;1&gt;") {
		t.Errorf("the captions are %q", text)
	}
}
