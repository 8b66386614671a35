package hls_test

import (
	"strings"
	"testing"
	"time"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/internal/model"
)

// show makes heads as an origin does, with four parts in a segment and two segments in a window.
type show struct {
	*hls.Head
	parts int
	take  *model.Take
}

func newShow() *show {
	m := model.Manifest{TargetSeconds: 2, Renditions: make([]model.RenditionContent, 1)}
	return &show{Head: &hls.Head{Manifest: m, Parts: make([][]*hls.Part, 1)}, take: &model.Take{At: time.Unix(0, 0)}}
}

func (s *show) grow(parts int) {
	for range parts {
		s.Head = s.Clone()
		p := &hls.Part{ID: s.NextID(0), Segment: s.parts / 4, Window: s.Run + s.parts/8, Duration: time.Second / 2,
			Independent: s.parts%4 == 0, Last: s.parts%4 == 3, EndsWindow: s.parts%8 == 7}
		if p.Independent {
			p.Take = s.take
		}
		s.Add(0, p)
		if s.parts++; p.Last {
			rc := &s.Manifest.Renditions[0]
			rc.Segments = append(rc.Segments, model.Segment{Duration: 2 * time.Second, Window: p.Window, Take: s.take})
			s.take = nil
		}
	}
}

// reconnect loses the open segment.
func (s *show) reconnect() {
	s.Head = s.Clone()
	s.Run, s.Parts[0], s.parts, s.take = s.Run+5, nil, s.parts/4*4, &model.Take{At: time.Unix(60, 0)}
}

func TestPlaylistWithPartsAfterAReconnection(t *testing.T) {
	s := newShow()
	s.grow(6)
	s.reconnect()
	s.grow(2)
	const want = `#EXTM3U
#EXT-X-VERSION:9
#EXT-X-TARGETDURATION:2
#EXT-X-SERVER-CONTROL:CAN-BLOCK-RELOAD=YES,PART-HOLD-BACK=1.506,CAN-SKIP-UNTIL=12
#EXT-X-PART-INF:PART-TARGET=0.502
#EXT-X-MEDIA-SEQUENCE:0
#EXT-X-MAP:URI="init.mp4"
#EXT-X-PROGRAM-DATE-TIME:1970-01-01T00:00:00.000Z
#EXT-X-KEY:METHOD=AES-128,URI="../key/0"
#EXTINF:2.000,
0.m4s
#EXT-X-DISCONTINUITY
#EXT-X-KEY:METHOD=NONE
#EXT-X-MAP:URI="init-5.mp4"
#EXT-X-PROGRAM-DATE-TIME:1970-01-01T00:01:00.000Z
#EXT-X-KEY:METHOD=AES-128,URI="../key/5"
#EXT-X-PART:DURATION=0.500,URI="part-600000.m4s",INDEPENDENT=YES
#EXT-X-PART:DURATION=0.500,URI="part-600001.m4s"
#EXT-X-PRELOAD-HINT:TYPE=PART,URI="part-600002.m4s"
# run=5 interrupted=false
`
	if got := s.WithParts(0, false); got != want {
		t.Errorf("got\n%s", got)
	}
}

func TestAHintFollowsTheKeyOfItsPart(t *testing.T) {
	for parts, want := range map[int]string{
		4: "\n0.m4s\n",
		8: "\n1.m4s\n#EXT-X-KEY:METHOD=AES-128,URI=\"../key/1\"\n",
		9: "\"part-8.m4s\",INDEPENDENT=YES\n",
	} {
		s := newShow()
		s.grow(parts)
		if got := s.WithParts(0, false); !strings.Contains(got, want+"#EXT-X-PRELOAD-HINT") {
			t.Errorf("want %q before the hint in\n%s", want, got)
		}
	}
}

func TestASlidingPlaylistNamesEachIV(t *testing.T) {
	s := newShow()
	s.grow(4 * 44)
	const want = `#EXT-X-KEY:METHOD=AES-128,URI="../key/21",IV=0x0000000000000000000000000000002A
#EXTINF:2.000,
42.m4s
#EXT-X-KEY:METHOD=AES-128,URI="../key/21",IV=0x0000000000000000000000000000002B
#EXTINF:2.000,
43.m4s
`
	if got := s.Sliding(0); !strings.HasSuffix(got, want) {
		t.Errorf("got\n%s", got)
	}
}

func TestASlidingPlaylistHasADiscontinuityOnlyForANewFormat(t *testing.T) {
	for init, tags := range map[string]string{
		"":               "",
		"another format": "#EXT-X-DISCONTINUITY\n#EXT-X-KEY:METHOD=NONE\n#EXT-X-MAP:URI=\"init-5.mp4\"\n",
	} {
		s := newShow()
		s.grow(4)
		s.reconnect()
		s.take.Init.CID = init
		s.grow(4)
		want := "\n0.m4s\n" + tags + "#EXT-X-PROGRAM-DATE-TIME:1970-01-01T00:01:00.000Z\n"
		if got := s.Sliding(0); !strings.Contains(got, want) {
			t.Errorf("want %q in\n%s", want, got)
		}
		s.grow(4 * 20)
		if got := s.Sliding(0); strings.Contains(got, "DISCONTINUITY-SEQUENCE:0\n") != (tags == "") {
			t.Errorf("wrong count of discontinuities in\n%s", got)
		}
	}
}

func TestReloadsStaySmallInALongShow(t *testing.T) {
	s := newShow()
	s.grow(4)
	s.reconnect()
	s.take.Init.CID = "another format"
	s.grow(4*10_000 - 4)
	for want, got := range map[string]string{
		"#EXT-X-SKIP:SKIPPED-SEGMENTS=9994\n":                           s.WithParts(0, true),
		"#EXT-X-MEDIA-SEQUENCE:9985\n#EXT-X-DISCONTINUITY-SEQUENCE:1\n": s.Sliding(0),
	} {
		if len(got) > 2000 || !strings.Contains(got, want+`#EXT-X-MAP:URI="init-5.mp4"`) {
			t.Errorf("want %q in\n%s", want, got)
		}
	}
	if n := len(s.Parts[0]); n > 25 {
		t.Errorf("%d parts are in memory", n)
	}
}

func TestAPartBeyondASegmentMeansTheNextSegment(t *testing.T) {
	s := newShow()
	s.grow(4)
	for ask, want := range map[[2]int][2]bool{
		{0, 3}: {true, true}, {0, -1}: {true, true}, {0, 4}: {false, true}, {1, 0}: {false, true}, {3, 0}: {false, false},
	} {
		if has, soon := s.Reaches(0, ask[0], ask[1]); [2]bool{has, soon} != want {
			t.Errorf("%v: %t, %t", ask, has, soon)
		}
	}
	s.grow(1)
	beyond, _ := s.Reaches(0, 0, 4)
	if whole, _ := s.Reaches(0, 1, -1); whole || !beyond {
		t.Errorf("after the next part: %t, %t", beyond, whole)
	}
}

func TestAnEdgeHasTheOriginsPlaylistHoweverLateItReads(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		s := newShow()
		var sent, edge *hls.Head
		for _, parts := range rapid.SliceOf(rapid.IntRange(-1, 40)).Draw(t, "steps") {
			if s.grow(parts); parts < 0 {
				s.reconnect()
			}
			news := s.Since(sent)
			if sent != nil && len(news.Parts[0]) > max(0, parts) {
				t.Fatalf("%d parts were sent, and %d are new", len(news.Parts[0]), parts)
			}
			if err := news.Complete(edge); err != nil {
				t.Fatal(err)
			}
			if sent, edge = s.Head, news; edge.WithParts(0, false) != s.WithParts(0, false) {
				t.Fatalf("edge:\n%s\norigin:\n%s", edge.WithParts(0, false), s.WithParts(0, false))
			}
		}
	})
}

func TestAnEdgeFollowsAShowThatGainsARendition(t *testing.T) {
	s := newShow()
	s.grow(9)
	sent, edge := s.Head, s.Since(nil)
	gained := sent.Clone()
	small := gained.Manifest.Renditions[0]
	small.Name = model.ShowSmall
	gained.Manifest.Renditions = append(gained.Manifest.Renditions, small)
	gained.Parts = append(gained.Parts, gained.Parts[0])
	news := gained.Since(sent)
	if err := news.Complete(edge); err != nil || news.WithParts(1, false) != gained.WithParts(1, false) {
		t.Errorf("%v: the edge has %+v", err, news.Manifest.Renditions)
	}
}

func TestMasterDeclaresWhatAppleAsksFor(t *testing.T) {
	s := newShow()
	s.grow(10)
	rc := &s.Manifest.Renditions[0]
	rc.Rendition = model.Rendition{Name: "source", Kind: model.VideoRendition, Width: 1280, Height: 720}
	rc.Bandwidth, rc.FrameRate, rc.Codecs = 4000, 29.97, "avc1.64001f"
	rc.Segments[0].Size, rc.Segments[1].Size = 1000, 500
	const want = `#EXTM3U
#EXT-X-VERSION:7
#EXT-X-INDEPENDENT-SEGMENTS
#EXT-X-STREAM-INF:BANDWIDTH=4000,AVERAGE-BANDWIDTH=4000,CODECS="avc1.64001f",RESOLUTION=1280x720,FRAME-RATE=29.970,` +
		`STABLE-VARIANT-ID="source",PATHWAY-ID="."
source/parts.m3u8
`
	if got := s.Master(hls.PartsFile); got != want {
		t.Errorf("got\n%s", got)
	}
	if got := hls.ShowMaster(&s.Manifest, hls.RecordingFile); !strings.Contains(got, ",AVERAGE-BANDWIDTH=3000,") {
		t.Errorf("the recording has\n%s", got)
	}
	s.Parts[0][4].Independent = false
	if got := s.Master(hls.PartsFile); strings.Contains(got, "INDEPENDENT") {
		t.Errorf("a segment begins without a key frame, but the playlist is\n%s", got)
	}
}
