package live

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// beginning makes a track begin at a time, with its configuration.
func beginning(kind uint8, at time.Duration) func(*tag) bool {
	return func(m *tag) bool {
		if m.kind == kind && m.body[1] == 0 {
			m.at, m.due = at, at
		}
		return m.kind != kind || m.at >= at
	}
}

func hole(kind uint8, from, to float64) func(*tag) bool {
	return func(m *tag) bool { return !m.isFrame(kind) || !m.between(from, to) }
}

func behind(kind uint8, by time.Duration, from float64) func(*tag) bool {
	return func(m *tag) bool {
		if m.isFrame(kind) && m.at.Seconds() >= from {
			m.due += by
		}
		return true
	}
}

func withoutMetadata(m *tag) bool { return m.kind != metadataTag }

// otherSound returns a film whose sound gets another format at each of the seconds 3 and 7.
func otherSound(t *testing.T, options ...string) []tag {
	soundOf := func(from, to time.Duration, more ...string) []tag {
		tags := edit(film(t, 10, slices.Concat(options, more)...), beginning(soundTag, from))
		return edit(tags, func(m *tag) bool { return m.kind == soundTag && m.at < to })
	}
	return slices.Concat(edit(film(t, 10, options...), hole(soundTag, 3, 99)),
		soundOf(3*time.Second, 7*time.Second, "-ar", "22050", "-ac", "1"), soundOf(7*time.Second, time.Hour, "-ac", "6"))
}

const caption = "\x06\x04\x0e\xb5\x00\x31GA94\x03\x41\xff\xfc\xc8\x49\xff\x80" // "HI"

// oddStream is what one connection sends, and what viewers must get.
type oddStream struct {
	tags           func(t *testing.T) []tag
	flashes, beeps []int
	warning        string // the only one
	seamless       bool   // it has no discontinuity, so every player follows it
}

func edited(length int, change func(*tag) bool, options ...string) func(*testing.T) []tag {
	return func(t *testing.T) []tag { return edit(film(t, length, options...), change) }
}

var withBFrames = []string{"-tune", "film", "-bf", "3"}

var oddStreams = map[string]oddStream{
	"late sound": {tags: edited(8, beginning(soundTag, 3*time.Second), "-ar", "44100", "-ac", "1"),
		flashes: seconds(0, 8), beeps: seconds(3, 8), seamless: true},
	"late sound without notice": {tags: func(t *testing.T) []tag {
		return edit(edited(8, beginning(soundTag, 3*time.Second), "-ar", "32000")(t), withoutMetadata)
	}, flashes: seconds(0, 8), beeps: seconds(3, 8)},
	"late picture": {tags: edited(8, beginning(pictureTag, 4*time.Second)), flashes: seconds(4, 8), beeps: seconds(0, 8)},
	"late picture without notice": {tags: func(t *testing.T) []tag {
		return edit(edited(8, beginning(pictureTag, 4*time.Second))(t), withoutMetadata)
	}, flashes: seconds(4, 8), beeps: seconds(0, 8)},
	"a picture that never comes": {tags: edited(6, func(m *tag) bool { return m.kind != pictureTag }),
		beeps: seconds(0, 6), warning: "has sent no picture for", seamless: true},
	"new sound formats": {tags: func(t *testing.T) []tag { return otherSound(t, withBFrames...) },
		flashes: seconds(0, 10), beeps: seconds(0, 10)},
	"new sound formats without a picture": {tags: func(t *testing.T) []tag { return otherSound(t, "-vn") },
		beeps: seconds(0, 10)},
	"sound behind": {tags: edited(8, behind(soundTag, 1500*time.Millisecond, 0)),
		flashes: seconds(0, 8), beeps: seconds(0, 8), seamless: true},
	"picture behind": {tags: edited(8, behind(pictureTag, 1500*time.Millisecond, 0), withBFrames...),
		flashes: seconds(0, 8), beeps: seconds(0, 8), seamless: true},
	"sound far behind": {tags: edited(8, behind(soundTag, 4*time.Second, 0)),
		flashes: seconds(0, 8), beeps: seconds(0, 8), seamless: true},
	"picture falls behind": {tags: edited(8, behind(pictureTag, 1800*time.Millisecond, 3)),
		flashes: seconds(0, 8), beeps: seconds(0, 8), seamless: true},
	"sound falls too far behind": {tags: edited(12, behind(soundTag, 3*time.Second, 3)),
		flashes: seconds(0, 12), beeps: seconds(0, 3, 5, 12), warning: "of sound arrived too long after the picture"},
	"a hole in 5.1": {tags: edited(10, hole(soundTag, 3, 6), "-ac", "6"),
		flashes: seconds(0, 10), beeps: seconds(0, 3, 6, 10), seamless: true},
	"the sound stops": {tags: edited(8, hole(soundTag, 3, 99)),
		flashes: seconds(0, 8), beeps: seconds(0, 3), warning: "has sent no sound for 5s"},
	"a damaged frame": {tags: edited(8, func(m *tag) bool {
		if m.isFrame(pictureTag) && m.between(3.2, 3.23) {
			m.body = m.body[:len(m.body)-3]
		}
		return true
	}), flashes: seconds(0, 8), beeps: seconds(0, 8), warning: "damaged frames, which were dropped (1 so far)"},
	"captions": {tags: edited(5, func(m *tag) bool {
		if m.isFrame(pictureTag) {
			m.body = slices.Concat(m.body[:5], encoder.AppendUnit(nil, []byte(caption)), m.body[5:])
		}
		return true
	}), flashes: seconds(0, 5), beeps: seconds(0, 5), warning: "embedded captions"},
	"a second sound track": {tags: func(t *testing.T) []tag {
		return append(film(t, 5), edit(film(t, 5, "-af", "volume=0"), func(m *tag) bool {
			m.body = slices.Concat([]byte{0x95, m.body[1]}, []byte("mp4a\x01"), m.body[2:])
			return m.kind == soundTag
		})...)
	}, flashes: seconds(0, 5), beeps: seconds(0, 5), warning: "get only the first"},
	"intra refresh": {tags: func(t *testing.T) []tag { return film(t, 6, "-x264-params", "intra-refresh=1") },
		flashes: seconds(0, 6), beeps: seconds(0, 6), warning: "intra refresh"},
}

// stopped waits until the encoder has gone and all its segments are at the edge, and checks the show's warnings.
func (s *stage) stopped(warning string) harness.Session {
	s.t.Helper()
	status := s.await(model.ShowInterrupted, 0)
	warnings := slices.DeleteFunc(status.Warnings, func(w string) bool { return strings.Contains(w, "slower than real time") })
	if len(warnings) != min(1, len(warning)) || !strings.Contains(strings.Join(warnings, ""), warning) || status.Refusal != nil {
		s.t.Errorf("warnings %q, want %q; refusal: %v", status.Warnings, warning, status.Refusal)
	}
	session := s.open("")
	wait.Until(s.t, "the edge has all segments", func() bool {
		return s.listed(session) > status.Seconds-0.05
	})
	return session
}

func TestViewersKeepPictureAndSoundWhateverIsSent(t *testing.T) {
	cluster := newStage(t)
	for name, c := range oddStreams {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := cluster.another(t)
			s.sendRaw(c.tags(t))
			session := s.stopped(c.warning)
			s.expect("live", s.receive(session, "source/parts.m3u8"), c.flashes, c.beeps)
			if list := s.awaitText(session, "source/live.m3u8", "#EXTINF"); c.seamless && strings.Contains(list, "DISCONTINUITY\n") {
				t.Error(list)
			}
			s.expect("recording", s.recording(), c.flashes, c.beeps)
		})
	}
}

// The last picture is darker than all before it, so that a key frame or black cannot pass for it.
func TestTheSoundGoesOnUnderTheLastPicture(t *testing.T) {
	const dark = "drawbox=c=0x404040:t=fill:enable='between(t,4.8,5)'"
	cluster := newStage(t)
	for name, c := range map[string]struct {
		tags    func(*testing.T) []tag
		flashes []int
	}{
		"frames are left out": {edited(28, hole(pictureTag, 5, 23), "-vf", dark, "-s", large), seconds(0, 5, 24, 28)},
		"the camera pauses": {func(t *testing.T) []tag {
			return film(t, 28, "-vf", dark+",select='not(between(t,4.99,22.99))'", "-fps_mode", "passthrough", "-s", large)
		}, seconds(0, 5, 23, 28)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := cluster.another(t)
			tags, e := c.tags(t), s.connect()
			e.send(t, edit(tags, func(m *tag) bool { return m.between(0, 14) }))
			s.await(model.ShowLive, 10)
			s.explains("has sent no picture for")
			e.send(t, edit(tags, func(m *tag) bool { return m.between(14, 99) }))
			e.hangUp(t)
			session := s.stopped("")
			all := map[string]signals{}
			for _, rendition := range []string{"source", "small"} {
				all[rendition] = s.receive(session, rendition+"/parts.m3u8")
			}
			all["recording"] = s.recording()
			for where, got := range all {
				s.expect(where, got, c.flashes, seconds(0, 28))
				for _, at := range []float64{6, 8, 15, 22} {
					if shown := got.pictureAt(at); shown.brightness < 60 || shown.brightness > 80 {
						t.Errorf("%s at %v s: %+v", where, at, shown)
					}
				}
			}
		})
	}
}

func TestAShowGoesOnWithTheTracksOfEachEncoder(t *testing.T) {
	cluster := newStage(t)
	for name, c := range map[string]struct {
		encoders       [][]string // 4 s each
		flashes, beeps []int
	}{
		"sound comes, changes and goes": {[][]string{{"-an"}, {"-ac", "1"}, {"-ar", "44100"}, {"-an"}},
			seconds(0, 16), seconds(4, 12)},
		"the picture comes and goes": {[][]string{{"-vn", "-ar", "16000"}, {}, {"-vn"}, withBFrames},
			seconds(4, 8, 12, 16), seconds(0, 16)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := cluster.another(t)
			for i, options := range c.encoders {
				s.sendRaw(film(t, 4, options...))
				s.await(model.ShowInterrupted, float64(4*i)+3.9)
			}
			s.expect("live", s.receive(s.stopped(""), "source/parts.m3u8"), c.flashes, c.beeps)
			s.expect("recording", s.recording(), c.flashes, c.beeps)
		})
	}
}

func TestRenditionsAndRecordingFollowMostOfTheShow(t *testing.T) {
	cluster := newStage(t, func(s *stage) { s.origin.Config.Origin.Live.SmallRenditions = 3 })
	for name, c := range map[string]struct {
		first, then             []string
		source, small, recorded string
		warning                 string
	}{
		"a test picture": {first: []string{"-s", "128x128", "-aspect", "1"}, then: []string{"-s", "1280x720"},
			source: "1280x720", small: "640x360", recorded: "1280x720"},
		"portrait first": {first: []string{"-s", "480x854", "-aspect", "480:854"}, then: []string{"-s", "864x486"},
			source: "864x486", small: "640x360", recorded: "864x486"},
		"interlaced, with wide pixels": {then: []string{"-s", "720x576", "-aspect", "16:9", "-flags", "+ildct+ilme"},
			source: "1024x576", small: "640x360", recorded: "1024x576", warning: "set the encoder to progressive"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := cluster.another(t)
			later := edit(film(t, 10, c.then...), beginning(pictureTag, 4*time.Second))
			first := edit(film(t, 4, c.first...), func(m *tag) bool { return m.kind == pictureTag })
			s.sendRaw(append(first, later...))
			session := s.stopped(c.warning)
			master := s.awaitText(session, "master.m3u8", "RESOLUTION="+c.small)
			small := s.receive(session, "small/parts.m3u8")
			s.expect("small", small, seconds(0, 10), seconds(0, 10))
			recorded := s.recording()
			// The first picture has black bars, which dim its flashes.
			recorded.flashes = slices.DeleteFunc(recorded.flashes, func(at float64) bool { return at < 4 })
			s.expect("recording", recorded, seconds(4, 10), seconds(0, 10))
			if !strings.Contains(master, "RESOLUTION="+c.source) || small.pictureAt(8).size != c.small ||
				recorded.pictureAt(8).size != c.recorded {
				t.Errorf("small: %v, recorded: %v, and\n%s", small.pictureAt(8), recorded.pictureAt(8), master)
			}
		})
	}
}

func TestSoundThatIsBehindStaysInSyncFromARehearsalIntoTheShow(t *testing.T) {
	s := newStage(t)
	_, _, err := s.CLI().Run(t.Context(), "live", "set", string(s.show.ID), "--rehearse")
	noError(t, err)

	const filmLength, keyFrameInterval = 16 * time.Second, 2 * time.Second
	tags := edit(film(t, int(filmLength.Seconds())), behind(soundTag, 1500*time.Millisecond, 0))
	e := s.connect()
	e.send(t, edit(tags, func(m *tag) bool { return m.due < 3*time.Second }))
	s.live("start")
	started := time.Since(e.began)
	e.send(t, edit(tags, func(m *tag) bool { return m.due >= 3*time.Second }))
	e.hangUp(t)

	// The show has everything from the first key frame after its start: 12 s, unless the command was slow.
	const jitter = 500 * time.Millisecond // the origin estimates when a frame was sent
	latestBeginning := (started + jitter).Truncate(keyFrameInterval) + keyFrameInterval
	shortest := int((filmLength - latestBeginning).Seconds())
	session := s.stopped("")
	length := int(s.listed(session) + 0.5)
	if length < shortest {
		t.Errorf("the show started after %v and has %d s, want at least %d", started, length, shortest)
	}
	s.expect("live", s.receive(session, "source/parts.m3u8"), seconds(0, length), seconds(0, length))
}
