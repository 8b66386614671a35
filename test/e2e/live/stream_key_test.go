package live

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

// next returns the same cluster with a show that has taken over this one's key.
func (s *stage) next(flags ...string) *stage {
	s.t.Helper()
	next := s.create(append(flags, "--reuse-key", string(s.show.ID))...)
	if !next.show.KeyReused || next.show.StreamKey != "" {
		s.t.Errorf("the next show: %+v", next.show)
	}
	next.show.RTMP = s.show.RTMP
	return next
}

func (s *stage) cannotPassOnItsKey(why string) {
	s.t.Helper()
	if _, err := s.tryCreate("--reuse-key", string(s.show.ID)); err == nil || !strings.Contains(err.Error(), why) {
		s.t.Errorf("reusing the key: %v, want %q", err, why)
	}
}

func TestOneKeyServesWeekAfterWeek(t *testing.T) {
	first := newStage(t)
	first.send(tiny)
	first.await(model.ShowLive, 2)
	first.cannotPassOnItsKey("is running")
	first.live("end")
	first.refused(first.send(tiny), "the show has ended: stop the encoder, or schedule the next show with the same key")
	first.transcoded()
	noError(t, first.origin.Stop(), first.Start(t.Context()))

	// OBS still tries to reconnect when the next show is created.
	second := first.next()
	first.cannotPassOnItsKey("now leads to show " + string(second.show.ID))
	second.refused(second.send(tiny, "-c:v", "flv"), "set the encoder to H.264")
	first.explains("in show " + string(second.show.ID) + ", which has taken over the stream key: the video codec")
	second.refused(harness.Encoder(t, second.show.RTMP+"x", harness.Camera(tiny)...), "wrong or old stream key")
	second.sendColours(tiny, 3)
	second.rehearses(4)
	second.viewersWait()
	second.live("start")
	second.await(model.ShowLive, 2)
	second.endsWithoutRehearsal()

	// The key outlasts the video for which it was made.
	noError(t, first.Creator(t).Call(t.Context(), "DELETE", "/v1/videos/"+string(first.show.ID), nil, nil))
	third := second.next("--publish-at", tomorrow())
	rehearsing := third.send(tiny)
	third.rehearses(2)

	// A show that has not begun gives it up too.
	fourth := third.next()
	third.refused(rehearsing, "the show has no stream key, because show "+string(fourth.show.ID)+" has taken it over")
	fourth.send(tiny)
	fourth.rehearses(2)

	fourth.live("reset-key")
	fourth.refused(fourth.send(tiny), "that key was reset")
	second.explains("that key was reset")
	second.cannotPassOnItsKey("was reset")
}

func TestTheWholeAddressWorksAsTheServer(t *testing.T) {
	s := newStage(t)
	app := "live/" + s.show.StreamKey
	server := strings.TrimSuffix(s.show.RTMP, app)
	// The first is how ffmpeg splits such an address, and the second how OBS sends its two fields.
	for i, options := range [][]string{nil, {"-rtmp_app", app, "-rtmp_playpath", "my_stream"}} {
		url := s.show.RTMP + "/stream"
		if options != nil {
			url = server
		}
		harness.Encoder(t, url, harness.Camera(tiny, append(options, "-t", "3")...)...)
		s.await(model.ShowInterrupted, float64(3*(i+1)))
	}
	s.live("reset-key")
	s.refused(harness.Encoder(t, s.show.RTMP+"/stream", harness.Camera(tiny)...), "that key was reset")
}
