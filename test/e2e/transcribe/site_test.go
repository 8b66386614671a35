package transcribe

import (
	"context"
	"errors"
	"fmt"
	"html"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/transcribe"
	"github.com/streamgate/streamgate/origin/media/caption"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/beeps"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

const (
	apiKey = "sk-secret-of-the-operator"
	// The film has beepCount beeps, in four or five pieces.
	beepCount = 20
	// inStep covers an audio encoder's priming and the frames in which loudness is measured.
	inStep = 60 * time.Millisecond
)

func noError(t testing.TB, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

// site is an origin with a transcription server.
type site struct {
	*harness.Deployment
	t      *testing.T
	origin *harness.Node
	film   string

	mu sync.Mutex // guards the rest
	// answered counts the answers for each piece, by its first beep.
	answered map[int]int
	// intercept may answer a request instead, and reports whether it has. It is not called under mu.
	intercept func(w http.ResponseWriter, r *http.Request, firstBeep int) bool
}

func newSite(t *testing.T) *site {
	t.Helper()
	tier.Slow(t)
	t.Parallel()
	s := &site{t: t, film: filepath.Join(t.TempDir(), "lesson.mkv"), answered: map[int]int{}}
	server := httptest.NewServer(s)
	t.Cleanup(server.Close) // after the origin has stopped

	var err error
	s.Deployment = harness.Deploy(t)
	s.origin, err = s.Add("origin-1", netlab.Loopback, model.OriginRole)
	noError(t, err, os.WriteFile(s.Path("speech.key"), []byte(apiKey+"\r\n"), 0o600))
	s.origin.Config.Origin.RTMPAddr, err = s.Addr(netlab.Loopback)
	noError(t, err)
	s.origin.Config.Origin.Transcription = conf.Transcription{URL: server.URL + "/v1/audio/transcriptions", Model: "whisper-1",
		KeyFile: s.Path("speech.key"), Piece: 10 * time.Second}
	noError(t, beeps.MakeFilm(t.Context(), s.film, beepCount*beeps.Every), s.Start(t.Context()))
	return s
}

// ServeHTTP is the transcription server.
func (s *site) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	heard, err := beeps.Hear(r)
	if err != nil || len(heard) == 0 || r.Header.Get("Authorization") != "Bearer "+apiKey {
		s.t.Errorf("a request with %d beeps and the header %v: %v", len(heard), r.Header, err)
		return
	}

	s.mu.Lock()
	intercept := s.intercept
	s.mu.Unlock()
	if intercept != nil && intercept(w, r, heard[0].Kind) {
		return
	}

	s.mu.Lock()
	s.answered[heard[0].Kind]++
	s.mu.Unlock()
	beeps.Answer(w, heard)
}

func (s *site) interceptWith(f func(w http.ResponseWriter, r *http.Request, firstBeep int) bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.intercept = f
}

// holdLaterPieces returns a channel that is closed when a piece after the first is being held, until its caller leaves or
// release is called.
func (s *site) holdLaterPieces() (isHeld <-chan struct{}, release func()) {
	held, released := make(chan struct{}), make(chan struct{})
	noteHeld := sync.OnceFunc(func() { close(held) })
	s.interceptWith(func(_ http.ResponseWriter, r *http.Request, firstBeep int) bool {
		if firstBeep == 0 {
			return false
		}

		noteHeld()
		select {
		case <-released:
			return false
		case <-r.Context().Done():
			return true
		}
	})
	return held, func() { close(released) }
}

func (s *site) wantEachPieceAnsweredOnce() {
	s.t.Helper()
	s.mu.Lock()
	defer s.mu.Unlock()
	for first, times := range s.answered {
		if times != 1 || len(s.answered) < 4 {
			s.t.Errorf("the piece from beep %d was paid for %d times, of %d pieces", first, times, len(s.answered))
		}
	}
}

func (s *site) publish(file string) string {
	s.t.Helper()
	id, err := s.Publish(s.t.Context(), file, "Lesson", []byte(`{"public":true}`))
	noError(s.t, err)
	return string(id)
}

// captions runs `streamgate captions`, and returns what it prints.
func (s *site) captions(args ...string) string {
	s.t.Helper()
	out, _, err := s.CLI().Run(s.t.Context(), append([]string{"captions"}, args...)...)
	noError(s.t, err)
	return out
}

// await waits for a status.
func (s *site) await(id, what string, isReached func(transcribe.Status) bool) (status transcribe.Status) {
	s.t.Helper()
	api := s.Creator(s.t)
	wait.Eventually(s.t, what, func(ctx context.Context) error {
		status = transcribe.Status{}
		err := api.Call(ctx, http.MethodGet, "/v1/videos/"+id+"/transcription", nil, &status)
		if err == nil && !isReached(status) {
			err = fmt.Errorf("%+v", status)
		}
		return err
	})
	return status
}

func (s *site) awaitEnd(id string) transcribe.Status {
	s.t.Helper()
	return s.await(id, "the request has ended", transcribe.Status.HasEnded)
}

// tracks waits until a video has no new file or captions on the way.
func (s *site) tracks(id string) []model.Caption {
	s.t.Helper()
	return s.AwaitAV1(s.t, id, "").TextTracks()
}

// wantBeeps fails unless a track has each beep from a time of the film on, once and in step.
func (s *site) wantBeeps(id, track string, from time.Duration) {
	s.t.Helper()
	cues, err := caption.ParseStored([]byte(s.captions("save", id, track)))
	noError(s.t, err)

	first := int(from / beeps.Every)
	if len(cues) != beepCount-first {
		s.t.Fatalf("%d cues, want %d: %v", len(cues), beepCount-first, cues)
	}
	for i, c := range cues {
		at := beeps.At(first+i) - from
		if c.Text != html.EscapeString(beeps.Word(first+i)) || (c.From-at).Abs() > inStep {
			s.t.Errorf("%q at %v, want %q at %v", c.Text, c.From, beeps.Word(first+i), at)
		}
	}
}
