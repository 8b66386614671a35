package live

import (
	"bytes"
	"encoding/binary"
	"math"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// inSync is how far a flash may be from its beep, in seconds.
const inSync = 0.1

// signals are what a viewer gets of flashing. Times are in seconds.
type signals struct {
	flashes, beeps []float64
	pitches        []float64 // of the beeps
	pictures       []picture
}

type picture struct {
	at         float64
	brightness int
	size       string
}

var shownPicture = regexp.MustCompile(`pts_time:(\S+) .* s:(\d+x\d+) .*\n?.*mean:\[(\d+)`)

// watch decodes an MP4 with its own timestamps.
func (s *stage) watch(file []byte, got *signals) {
	s.t.Helper()
	const rate = 8000
	args, header := "-hide_banner -nostats -copyts -i -", file[:bytes.Index(file, []byte("moof"))]
	if bytes.Contains(header, []byte("avc1")) {
		args += " -map 0:v -vf showinfo -fps_mode passthrough -f null /dev/null"
	}
	if bytes.Contains(header, []byte("mp4a")) {
		args += " -map 0:a -af aresample=8000:async=1:min_hard_comp=0.01:first_pts=0 -ac 1 -f s16le -"
	}
	var said strings.Builder
	cmd := exec.CommandContext(s.t.Context(), "ffmpeg", strings.Fields(args)...)
	cmd.Stdin, cmd.Stderr = bytes.NewReader(file), &said
	pcm, err := cmd.Output()
	if problem := damage.FindString(said.String()); err != nil || problem != "" {
		s.t.Fatalf("ffmpeg: %v: %s: %.2000s", err, problem, &said)
	}
	for _, shown := range shownPicture.FindAllStringSubmatch(said.String(), -1) {
		at, _ := strconv.ParseFloat(shown[1], 64)
		brightness, _ := strconv.Atoi(shown[3])
		got.pictures = append(got.pictures, picture{at, brightness, shown[2]})
	}
	samples := make([]int16, len(pcm)/2)
	noError(s.t, binary.Read(bytes.NewReader(pcm), binary.LittleEndian, samples))
	for i := 0; i+rate/10 < len(samples); i++ {
		if samples[i] > 2000 {
			got.beeps = append(got.beeps, float64(i)/rate)
			got.pitches = append(got.pitches, float64(rises(samples[i+rate/100:][:rate/20])*20))
			i += rate / 2
		}
	}
}

func rises(samples []int16) (n int) {
	for i := 1; i < len(samples); i++ {
		if samples[i-1] < 0 && samples[i] >= 0 {
			n++
		}
	}
	return n
}

// findFlashes ignores pictures that last too briefly for a screen to show them.
func (got *signals) findFlashes() {
	const white, briefest = 200, 0.005
	lit := false
	for i, p := range got.pictures {
		if i+1 < len(got.pictures) && got.pictures[i+1].at-p.at < briefest {
			continue
		}
		if p.brightness > white && !lit {
			got.flashes = append(got.flashes, p.at)
		}
		lit = p.brightness > white
	}
}

// receive decodes all segments of some playlists, each with its init segment. It fails if one is too long.
func (s *stage) receive(session harness.Session, playlists ...string) (got signals) {
	s.t.Helper()
	for _, name := range playlists {
		text := s.awaitText(session, name, "#EXTINF")
		list, err := viewer.ParsePlaylist(name, []byte(text))
		noError(s.t, err)
		target, _ := strconv.ParseFloat(regexp.MustCompile(`TARGETDURATION:(\d+)`).FindStringSubmatch(text)[1], 64)
		var file []byte
		for i, segment := range list.Segments {
			if math.Round(segment.Duration.Seconds()) > target {
				s.t.Errorf("%s lasts %v, and the target is %v s", segment.Path, segment.Duration, target)
			}
			if file == nil {
				file, err = s.Viewer().Fetch(s.t.Context(), session.URL(segment.Init))
				noError(s.t, err)
			}
			plain, err := s.Viewer().Patient().Play(s.t.Context(), session, segment)
			noError(s.t, err)
			file = append(file, plain...)
			if i+1 == len(list.Segments) || list.Segments[i+1].Init != segment.Init {
				s.watch(file, &got)
				file = nil
			}
		}
	}
	got.findFlashes()
	return got
}

// seconds lists whole seconds: from, and up to but without to, for each pair.
func seconds(pairs ...int) (all []int) {
	for pair := range slices.Chunk(pairs, 2) {
		for n := pair[0]; n < pair[1]; n++ {
			all = append(all, n)
		}
	}
	return all
}

// expect checks in which seconds there are flashes and beeps, that those of one second coincide, and the pitch.
func (s *stage) expect(where string, got signals, flashes, beeps []int) {
	s.t.Helper()
	inSeconds := func(times []float64) (all []int) {
		for _, at := range times {
			all = append(all, int(at))
		}
		return all
	}
	if !slices.Equal(inSeconds(got.flashes), flashes) || !slices.Equal(inSeconds(got.beeps), beeps) {
		s.t.Errorf("%s: flashes at %.2f, beeps at %.2f; want the seconds %v and %v", where, got.flashes, got.beeps, flashes, beeps)
		return
	}
	var worst float64
	for i, second := range flashes {
		if j := slices.Index(beeps, second); j >= 0 {
			worst = max(worst, math.Abs(got.flashes[i]-got.beeps[j]))
		}
	}
	s.t.Logf("%s: flashes and beeps are up to %.0f ms apart", where, worst*1000)
	if worst > inSync {
		s.t.Errorf("%s: flashes at %.3f, beeps at %.3f", where, got.flashes, got.beeps)
	}
	if slices.ContainsFunc(got.pitches, func(hertz float64) bool { return math.Abs(hertz-beepHertz) > 30 }) {
		s.t.Errorf("%s: beeps of %v Hz, want %d", where, got.pitches, beepHertz)
	}
}

// pictureAt returns what is on screen at a time.
func (got signals) pictureAt(at float64) (shown picture) {
	for _, p := range got.pictures {
		if p.at <= at {
			shown = p
		}
	}
	return shown
}

// recording ends the show, and decodes its best renditions once it is transcoded.
func (s *stage) recording() signals {
	s.t.Helper()
	s.live("end")
	m := s.transcoded().Manifest
	playlists := []string{m.Renditions[0].Name + "/index.m3u8", m.Renditions[len(m.Renditions)-1].Name + "/index.m3u8"}
	var session harness.Session
	wait.Until(s.t, "the edge has the new file", func() bool {
		session = s.open("")
		return !strings.Contains(s.awaitText(session, "master.m3u8", "#EXTM3U"), "source/")
	})
	got := s.receive(session, playlists...)
	for i := range got.flashes { // ffmpeg delays all pictures by their negative composition offsets, unlike browsers
		got.flashes[i] -= got.pictures[0].at
	}
	return got
}

// listed returns the seconds of whole segments that the edge has of the source.
func (s *stage) listed(session harness.Session) (total float64) {
	s.t.Helper()
	const name = "source/parts.m3u8"
	list, err := viewer.ParsePlaylist(name, []byte(s.awaitText(session, name, "#EXTINF")))
	noError(s.t, err)
	for _, segment := range list.Segments {
		total += segment.Duration.Seconds()
	}
	return total
}
