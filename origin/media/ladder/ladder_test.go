package ladder_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/ladder"
)

func source(w, h int, num, den int, d time.Duration, languages ...string) model.Source {
	s := model.Source{Demuxer: "mov", Width: w, Height: h, FrameNum: num, FrameDen: den, Duration: d}
	for i, l := range languages {
		s.Audio = append(s.Audio, model.AudioSource{Index: i, Language: l, Channels: 2})
	}
	return s
}

func names(p model.Plan) string {
	var all []string
	for _, r := range p.Renditions {
		all = append(all, r.Name)
	}
	return strings.Join(all, " ")
}

func TestRenditionsFitTheSource(t *testing.T) {
	cases := []struct {
		name       string
		w, h       int
		want       string
		topW, topH int
	}{
		{"full HD", 1920, 1080, "1080p 720p 480p 360p 240p", 1920, 1080},
		{"4K is capped", 3840, 2160, "1080p 720p 480p 360p 240p", 1920, 1080},
		{"HD", 1280, 720, "720p 480p 360p 240p", 1280, 720},
		{"portrait, measured by its short side", 1080, 1920, "1080p 720p 480p 360p 240p", 1080, 1920},
		{"between two steps, without the next smaller one", 1422, 800, "800p 480p 360p 240p", 1422, 800},
		{"odd size", 853, 481, "480p 360p 240p", 852, 480},
		{"square", 500, 500, "500p 360p 240p", 500, 500},
		{"tiny", 64, 48, "48p", 64, 48},
		{"smallest", 2, 2, "2p", 2, 2},
		{"wide", 5000, 500, "408p 240p", 4080, 408},
	}
	for _, c := range cases {
		p, err := ladder.Plan(source(c.w, c.h, 30, 1, 20*time.Second), ladder.Config{})
		if err != nil {
			t.Fatalf("%s: %v", c.name, err)
		}
		if top := p.Renditions[0]; names(p) != c.want || top.Width != c.topW || top.Height != c.topH {
			t.Errorf("%s: %s, top %d×%d; want %s, top %d×%d", c.name, names(p), top.Width, top.Height, c.want, c.topW, c.topH)
		}
	}
}

func TestLargestRenditionFollowsTheConfiguration(t *testing.T) {
	p, err := ladder.Plan(source(3840, 2160, 60, 1, time.Minute), ladder.Config{MaxHeight: 2160})
	if err != nil || p.Renditions[0].Name != "2160p" || p.Renditions[0].Width != 3840 {
		t.Errorf("%s, %v", names(p), err)
	}
}

func TestSegmentLengthFollowsTheConfiguration(t *testing.T) {
	p, err := ladder.Plan(source(1280, 720, 30000, 1001, time.Minute, "eng"), ladder.Config{Segment: 6})
	if err != nil || p.GOP != 180 || p.Chunks[0].Segments != 6 || p.Chunks[len(p.Chunks)-1].Segments != 10 {
		t.Errorf("GOP %d, %+v, %v", p.GOP, p.Chunks, err)
	}
}

func TestTwentySecondsAreTwoVideoChunksAndOneAudioChunk(t *testing.T) {
	p, err := ladder.Plan(source(1280, 720, 30, 1, 20*time.Second, "eng"), ladder.Config{})
	if err != nil {
		t.Fatal(err)
	}
	want := []model.Chunk{
		{Number: 0, First: 0, Count: 360, FirstSegment: 0, Segments: 6},
		{Number: 1, First: 360, Count: 240, FirstSegment: 6, Segments: 4},
		{Number: 2, Audio: "audio", Segments: 10},
	}
	if d := cmp.Diff(want, p.Chunks); d != "" || p.Frames != 600 || p.GOP != 60 || p.KeyWindow != 2 {
		t.Errorf("%d frames, GOP %d: %s", p.Frames, p.GOP, d)
	}
}

func TestChunksTakeSimilarTimeAtAnyResolution(t *testing.T) {
	for _, c := range []struct {
		name   string
		src    model.Source
		preset string
		want   int // video chunks
	}{
		{"a minute of full HD", source(1920, 1080, 30, 1, time.Minute), "", 4},
		{"three hours of slides in low resolution", source(640, 360, 25, 1, 3*time.Hour), "", 19},
		{"three hours of full HD", source(1920, 1080, 30, 1, 3*time.Hour), "", 138},
		{"... with a slow preset", source(1920, 1080, 30, 1, 3*time.Hour), "slow", 541},
		{"a minute in low resolution", source(640, 360, 25, 1, time.Minute), "", 2},
	} {
		p, err := ladder.Plan(c.src, ladder.Config{Preset: c.preset})
		if err != nil || len(p.Chunks) != c.want {
			t.Errorf("%s: %d chunks, want %d, %v", c.name, len(p.Chunks), c.want, err)
		}
	}
}

func TestLongVideosBeginWithAShortChunk(t *testing.T) {
	for _, c := range []struct {
		length time.Duration
		video  []int // segments of the first chunks
		audio  []int
	}{
		{8 * time.Second, []int{4}, []int{4}},
		{12 * time.Second, []int{4, 2}, []int{6}},
		{50 * time.Second, []int{10, 8, 7}, []int{25}},
		{time.Minute, []int{4, 8, 10, 8}, []int{30}},
		{time.Hour, []int{4, 8, 16, 32}, []int{64, 1736}},
	} {
		p, err := ladder.Plan(source(1920, 1080, 30, 1, c.length, "eng"), ladder.Config{})
		if err != nil {
			t.Fatal(err)
		}
		var video, audio []int
		for _, k := range p.Chunks {
			if k.Audio != "" {
				audio = append(audio, k.Segments)
			} else if len(video) < len(c.video) {
				video = append(video, k.Segments)
			}
		}
		if !slices.Equal(video, c.video) || !slices.Equal(audio, c.audio) {
			t.Errorf("%v: %v and %v segments, want %v and %v", c.length, video, audio, c.video, c.audio)
		}
	}
}

func TestFastVideosHaveFewShortChunks(t *testing.T) {
	p, err := ladder.Plan(source(480, 360, 10, 1, 30*time.Minute), ladder.Config{})
	if err != nil {
		t.Fatal(err)
	}
	var got []int
	for _, c := range p.Chunks {
		got = append(got, c.Segments)
	}
	// Two minutes take a few seconds, and viewers have eight seconds to watch meanwhile.
	if want := []int{4, 58, 420, 418}; !slices.Equal(got, want) {
		t.Errorf("%v segments, want %v", got, want)
	}
}

func TestGOPIsWholeFrames(t *testing.T) {
	for _, c := range []struct{ num, den, want int }{{30, 1, 60}, {30000, 1001, 60}, {24000, 1001, 48}, {25, 1, 50}, {60000, 1001, 120}, {1, 1, 2}, {25, 2, 25}} {
		p, err := ladder.Plan(source(640, 360, c.num, c.den, time.Minute), ladder.Config{})
		if err != nil || p.GOP != c.want {
			t.Errorf("%d/%d: %d, %v", c.num, c.den, p.GOP, err)
		}
	}
}

func TestAudioRenditionsHaveUniqueNames(t *testing.T) {
	p, err := ladder.Plan(source(640, 360, 30, 1, time.Minute, "eng", "fra", "fra", "", "../../etc"), ladder.Config{})
	if err != nil || names(p) != "360p 240p audio audio-fra audio-fra-3 audio-4 audio-etc" {
		t.Errorf("%s, %v", names(p), err)
	}
	if p.Renditions[3].Track != 1 || p.Renditions[3].Language != "fra" || p.Renditions[3].Bitrate != 128e3 {
		t.Errorf("%+v", p.Renditions[3])
	}
}

func TestBadInputIsRefused(t *testing.T) {
	good := source(640, 360, 30, 1, time.Minute)
	for name, c := range map[string]struct {
		src model.Source
		cfg ladder.Config
	}{
		"no picture":     {source(0, 0, 30, 1, time.Minute), ladder.Config{}},
		"no rate":        {source(640, 360, 0, 1, time.Minute), ladder.Config{}},
		"no time":        {source(640, 360, 30, 1, 0), ladder.Config{}},
		"low top":        {good, ladder.Config{MaxHeight: 10}},
		"long segments":  {good, ladder.Config{Segment: 7}},
		"no window":      {good, ladder.Config{KeyWindow: -1}},
		"chunk too long": {good, ladder.Config{ChunkWindows: 1000}},
	} {
		if _, err := ladder.Plan(c.src, c.cfg); fault.KindOf(err) != fault.Invalid {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func anySource(t *rapid.T) model.Source {
	rate := rapid.SampledFrom([][2]int{{10, 1}, {24000, 1001}, {24, 1}, {25, 1}, {30000, 1001}, {30, 1}, {50, 1}, {60000, 1001}, {60, 1}}).Draw(t, "rate")
	return source(rapid.IntRange(2, 8192).Draw(t, "width"), rapid.IntRange(2, 8192).Draw(t, "height"), rate[0], rate[1],
		time.Duration(rapid.Int64Range(1e6, 4*3600e9).Draw(t, "duration")), rapid.SliceOfN(rapid.StringMatching(`[a-z]{0,3}`), 0, 6).Draw(t, "languages")...)
}

func TestRenditionsAreEvenAndWithinTheSource(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		src := anySource(t)
		max := rapid.IntRange(144, 2160).Draw(t, "max")
		p, err := ladder.Plan(src, ladder.Config{MaxHeight: max})
		if err != nil {
			t.Fatal(err)
		}
		seen, above := map[string]bool{}, 1<<30
		for _, r := range p.Renditions {
			if seen[r.Name] || r.Name == "" {
				t.Fatalf("rendition name %q is empty or used twice", r.Name)
			}
			seen[r.Name] = true
			if r.Kind != model.VideoRendition {
				continue
			}
			short := min(r.Width, r.Height)
			if r.Width > src.Width || r.Height > src.Height || r.Width%2+r.Height%2 != 0 || short < 2 || short > max {
				t.Fatalf("%+v from %d×%d", r, src.Width, src.Height)
			}
			if short >= above || r.MaxBitrate < 64e3 || r.CRF < 18 || r.CRF > 30 {
				t.Fatalf("%+v below %d", r, above)
			}
			above = short
		}
	})
}

func TestChunksCoverEveryFrameOnceInWholeKeyWindows(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		src := anySource(t)
		cfg := ladder.Config{Segment: rapid.IntRange(1, 6).Draw(t, "segment"), KeyWindow: rapid.IntRange(1, 5).Draw(t, "window"), ChunkWindows: rapid.IntRange(1, 8).Draw(t, "windows")}
		p, err := ladder.Plan(src, cfg)
		if err != nil {
			t.Fatal(err)
		}
		frame, segment, sound := 0, 0, map[string]int{}
		for i, c := range p.Chunks {
			if c.Number != i {
				t.Fatalf("chunk %d is number %d", i, c.Number)
			}
			if c.Audio != "" {
				if c.FirstSegment != sound[c.Audio] || c.Segments < 1 {
					t.Fatalf("%+v after segment %d", c, sound[c.Audio])
				}
				sound[c.Audio] += c.Segments
				// A part starts where an AAC frame and its segment start together.
				if at := ladder.AudioStart(p, c.FirstSegment); at*int64(src.FrameNum) != int64(c.FirstSegment*p.GOP*src.FrameDen)*ladder.AudioRate {
					t.Fatalf("%+v starts at sample %d", c, at)
				}
				continue
			}
			if len(sound) > 0 || c.First != frame || c.FirstSegment != segment || c.Count < 1 || c.Segments != (c.Count+p.GOP-1)/p.GOP {
				t.Fatalf("%+v after frame %d, segment %d", c, frame, segment)
			}
			if c.FirstSegment%p.KeyWindow != 0 || c.Segments > cfg.ChunkWindows*p.KeyWindow {
				t.Fatalf("%+v does not fit key windows of %d", c, p.KeyWindow)
			}
			frame, segment = frame+c.Count, segment+c.Segments
		}
		if frame != p.Frames || len(sound) != len(src.Audio) {
			t.Fatalf("%d of %d frames, %d of %d tracks", frame, p.Frames, len(sound), len(src.Audio))
		}
		for name, n := range sound {
			if n != segment && n != segment-1 && p.Frames > p.GOP {
				t.Fatalf("%s has %d segments beside %d", name, n, segment)
			}
		}
		again, _ := ladder.Plan(src, cfg)
		if d := cmp.Diff(p, again); d != "" {
			t.Fatal(d)
		}
	})
}

func TestFrameTimesAreExact(t *testing.T) {
	p := model.Plan{Source: model.Source{FrameNum: 30000, FrameDen: 1001}}
	if got := ladder.At(p, 60); got != 2002*time.Millisecond {
		t.Error(got)
	}
	if got := ladder.At(p, 30000*3600); got != 1001*3600*time.Second {
		t.Error(got)
	}
}
