package live

import (
	"context"
	"fmt"
	"math"
	"os"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// refused waits until an encoder has given up, and `live show` says why.
func (s *stage) refused(encoder *harness.Process, why string) {
	s.t.Helper()
	wait.Until(s.t, "the encoder ends", func() bool { return encoder.Crashed() != nil })
	s.explains(why)
}

func TestBadInputIsRefusedAndExplained(t *testing.T) {
	s := newStage(t, func(s *stage) {
		s.origin.Config.Origin.Live.MaxBytes, s.origin.Config.Origin.Live.MaxLength = 125_000, 5*time.Second
	})
	s.refused(harness.Encoder(t, s.show.RTMP+"x", harness.Camera(tiny)...), "wrong or old stream key")
	s.refused(s.send(tiny, "-c:v", "flv"), "the video codec FLV1 is not supported: set the encoder to H.264")
	s.refused(s.send(tiny, "-c:a", "mp3", "-ar", "44100"), "the audio codec MP3 is not supported")
	s.refused(s.send(tiny, "-channel_layout", "5.1(side)"), "set the encoder to stereo")
	s.refused(s.send(tiny, "-profile:a", "aac_main"), "set the encoder to AAC-LC")
	s.refused(s.send(tiny, "-vf", "noise=alls=90:allf=t", "-qp", "1"), "above the limit of 1 Mbit/s")
	s.await(model.ShowWaiting, 0)
	s.refused(s.send(tiny), "length limit of 5s")
	s.await(model.ShowEnded, 4.4)
	if p := s.decode(s.open("").HLS); p.pictures < 110 {
		t.Errorf("the recording: %+v", p)
	}
	log, err := os.ReadFile(s.origin.Log)
	if _, secret, _ := strings.Cut(s.show.StreamKey, "_"); err != nil || strings.Contains(string(log), secret) {
		t.Errorf("the log has the stream key, or %v", err)
	}
}

func TestOnlyASilentEncoderIsReplaced(t *testing.T) {
	s := newStage(t)
	first := s.send(tiny)
	session := s.open("")
	s.refused(s.send(tiny), "another encoder is sending")
	noError(t, first.Crashed(), first.Freeze())
	second := s.send(tiny)
	s.awaitText(session, "source/live.m3u8", ".m4s\n#EXT-X-PROGRAM-DATE-TIME:")
	s.awaitText(session, "source/parts.m3u8", "#EXT-X-DISCONTINUITY\n")

	renewed := s.live("reset-key")
	s.refused(second, "the stream key was reset")
	s.refused(s.send(tiny), "wrong or old stream key")
	s.show = renewed
	last := s.send(tiny)
	s.await(model.ShowLive, renewed.Seconds+2)

	noError(t, s.Creator(t).Call(t.Context(), "DELETE", "/v1/videos/"+string(s.show.ID), nil, nil))
	wait.Until(t, "deleting the video stops its encoder", func() bool { return last.Crashed() != nil })

	var restored model.Video
	noError(t, s.Creator(t).Call(t.Context(), "POST", "/v1/videos/"+string(s.show.ID)+":restore", nil, &restored))
	noError(t, s.Creator(t).Call(t.Context(), "POST", "/v1/videos/"+string(s.show.ID)+":publish", nil, nil))
	if p := s.decode(s.open("").HLS); restored.Show.State != model.ShowEnded || p.pictures < 50 {
		t.Errorf("the restored show %+v has the recording %+v", restored.Show, p)
	}
	s.transcoded()
}

func TestAShowEndsIfItsEncoderStaysAway(t *testing.T) {
	s := newStage(t, func(s *stage) { s.origin.Config.Origin.Live.Reconnect = time.Second })
	s.send(large, "-t", "5", "-bf", "2", "-tune", "film")
	session := s.open("")
	s.explains("the encoder did not return within 1s")
	for _, rendition := range []string{"source", "small"} {
		if p := s.decode(session.URL(rendition + "/live.m3u8")); p.pictures != 125 || math.Abs(p.sound-p.picture) > 0.12 {
			t.Errorf("%s: %+v", rendition, p)
		}
	}
	if m := s.transcoded().Manifest; len(m.Renditions) < 3 || m.Poster == nil || m.Sprites == nil {
		t.Errorf("after transcoding: %+v", m)
	}
	noError(t, s.Served(t.Context(), session.URL("small/1.m4s"))) // those who have begun finish the live version
}

// twoSizes returns a file whose resolution changes after 3 s.
func twoSizes(t *testing.T) string {
	file := t.TempDir() + "/film"
	for i, size := range []string{large, "640x480"} {
		noError(t, harness.FFmpeg(t.Context(), harness.Camera(size, "-t", "3", "-output_ts_offset", fmt.Sprint(1+3*i),
			fmt.Sprintf("%s%d.ts", file, i))...))
	}
	return "concat:" + file + "0.ts|" + file + "1.ts"
}

func TestStreamsOfRealEncoders(t *testing.T) {
	cluster := newStage(t)
	jump := "setts=ts=TS+gte(TS\\,3000)*3600000" // in milliseconds
	for name, c := range map[string]struct {
		options  []string
		pictures int
		silent   bool
	}{
		"a clock that jumps":    {harness.Camera(tiny, "-t", "6", "-bsf", jump), 150, false},
		"a new resolution":      {[]string{"-i", twoSizes(t), "-c", "copy"}, 150, false},
		"a variable frame rate": {harness.Camera(large, "-t", "6", "-vf", "select='not(between(n,60,99))'", "-fps_mode", "vfr"), 110, false},
		"sound alone":           {harness.Camera(tiny, "-t", "6", "-vn"), 0, false},
		"no sound":              {harness.Camera(tiny, "-t", "6", "-an"), 150, true},
		"rare key frames":       {harness.Camera(tiny, "-t", "6", "-g", "999", "-force_key_frames", "2"), 150, false},
	} {
		t.Run(name, func(t *testing.T) {
			s := cluster.another(t)
			harness.Encoder(t, s.show.RTMP, c.options...)
			s.await(model.ShowInterrupted, 5.9)
			session := s.open("")
			playlists, err := s.Viewer().Renditions(t.Context(), session)
			noError(t, err)
			s.live("end")
			for _, file := range playlists {
				p := s.decode(session.URL(file))
				if p.pictures != c.pictures || c.pictures > 0 && math.Abs(p.picture-6) > 0.1 || !c.silent && math.Abs(p.sound-6) > 0.1 {
					t.Errorf("%s: %+v", file, p)
				}
			}
			if length := s.transcoded().Manifest.Duration.Seconds(); math.Abs(length-6) > 0.25 {
				t.Errorf("the transcoded recording has %v s", length)
			}
		})
	}
}

func TestTheShowGoesOnWithoutItsSmallRendition(t *testing.T) {
	s := newStage(t)
	s.send(large)
	session := s.open("")
	s.awaitText(session, "master.m3u8", "RESOLUTION=640x360,FRAME-RATE=25.000")
	s.awaitText(session, "master.m3u8", "#EXT-X-INDEPENDENT-SEGMENTS")
	watched := make(chan error, 1)
	go func() {
		p, err := decode(context.WithoutCancel(t.Context()), session.URL("small/live.m3u8"), "-frames:v", "250")
		if err == nil && p.pictures != 250 {
			err = fmt.Errorf("a viewer of the small rendition: %+v", p)
		}
		watched <- err
	}()
	s.awaitText(session, "small/live.m3u8", "\n1.m4s")
	for _, pid := range s.origin.Descendants() {
		_ = syscall.Kill(pid, syscall.SIGKILL) // it may have ended with its parent
	}
	s.explains("all viewers get the source")
	noError(t, <-watched)
	if master := s.awaitText(session, "master.m3u8", "source/"); strings.Contains(master, "small/") {
		t.Error(master)
	}
}
