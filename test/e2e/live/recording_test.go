package live

import (
	"os"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/wait"
)

func TestARecordingAboveTheLimitIsTranscodedLater(t *testing.T) {
	s := newStage(t, func(s *stage) { s.origin.Config.Origin.MaxUploadBytes = 10_000 })
	refuses := func(why string) {
		t.Helper()
		_, said, err := s.CLI().Run(t.Context(), "live", "transcode", string(s.show.ID))
		if err == nil || !strings.Contains(said, why) {
			t.Fatalf("%v: %s, want %q", err, said, why)
		}
	}
	s.sendRaw(film(t, 4))
	s.await(model.ShowInterrupted, 3.9)
	refuses("has not ended")
	s.live("end")
	wait.Until(t, "the origin has left the recording as it is", func() bool {
		log, err := os.ReadFile(s.origin.Log)
		return err == nil && strings.Contains(string(log), "stays as it was sent")
	})
	refuses("ask the operator to raise origin.max_upload_bytes")

	// A thumbnail can be picked meanwhile, even from the very end of a segment.
	noError(t, s.Creator(t).Call(t.Context(), "GET", "/v1/videos/"+string(s.show.ID)+"/frame?at_seconds=2.02", nil, nil))

	s.origin.Kill()
	s.origin.Config.Origin.MaxUploadBytes = 1 << 30
	noError(t, s.Start(t.Context()))
	s.live("transcode")
	s.live("transcode") // as an impatient creator would
	s.expect("recording", s.recording(), seconds(0, 4), seconds(0, 4))
	s.live("transcode") // there is nothing left to do
}
