package live

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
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
	refuses("ask the operator to raise origin.max_upload_bytes")

	s.origin.Kill()
	s.origin.Config.Origin.MaxUploadBytes = 1 << 30
	noError(t, s.Start(t.Context()))
	s.live("transcode")
	s.expect("recording", s.recording(), seconds(0, 4), seconds(0, 4))
	s.live("transcode") // there is nothing left to do
}
