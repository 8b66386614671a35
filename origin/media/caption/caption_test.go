package caption

import (
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/google/go-cmp/cmp"
	"golang.org/x/text/encoding/charmap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/media/sandbox"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestOldEncodingsAreGuessed(t *testing.T) {
	encode := func(m *charmap.Charmap, s string) []byte {
		b, err := m.NewEncoder().String(s)
		if err != nil {
			t.Fatal(err)
		}
		return []byte(b)
	}
	for name, c := range map[string]struct {
		language string
		raw      []byte
		want     string
	}{
		"UTF-8":                       {"rus", []byte("Привет"), "Привет"},
		"UTF-8 with mark":             {"", []byte("\uFEFFHej"), "Hej"},
		"Cyrillic":                    {"rus", encode(charmap.Windows1251, "Привет"), "Привет"},
		"Polish":                      {"pol", encode(charmap.Windows1250, "Zażółć"), "Zażółć"},
		"French without its language": {"", encode(charmap.Windows1252, "déjà vu"), "déjà vu"},
		"Chinese":                     {"chi", []byte("\xc4\xe3\xba\xc3"), "你好"},
		"Japanese":                    {"ja", []byte("\x82\xb1\x82\xf1"), "こん"},
		"UTF-16 without mark":         {"", []byte("H\x00i\x00"), "Hi"},
		"UTF-16 with mark":            {"", []byte("\xfe\xff\x00H\x00i"), "Hi"},
	} {
		if got := encodingOf([][]byte{c.raw, []byte("ok")}, c.language)(c.raw); got != c.want {
			t.Errorf("%s: %q, want %q", name, got, c.want)
		}
	}
	// One damaged caption among good ones.
	all := [][]byte{[]byte("é"), []byte("ü"), []byte("ß"), {0xe9}}
	if f := encodingOf(all, "rus"); f(all[0]) != "é" {
		t.Errorf("a single damaged caption changed the others: %q", f(all[0]))
	}
}

func TestStylesOfMovTextAreKept(t *testing.T) {
	data := []byte("\x00\x05Hello\x00\x00\x00\x16styl\x00\x01\x00\x01\x00\x03\x00\x01\x02\x10\xff\xff\xff\xff")
	got := decode(model.CaptionSource{Codec: "mov_text"}, []packet{{0, time.Second, data}, {time.Second, time.Second, []byte{0, 0}}}, time.Minute)
	if d := cmp.Diff([]Cue{{To: time.Second, Text: "H<i>el</i>lo"}}, got); d != "" {
		t.Error(d)
	}
}

func TestSegmentsRepeatLongCaptions(t *testing.T) {
	s := time.Second
	track := Track{Cues: []Cue{{1 * s, 5 * s, "long", true}, {2 * s, 3 * s, "short", false}, {8 * s, 9 * s, "late", false}}}
	head := "WEBVTT\nX-TIMESTAMP-MAP=MPEGTS:0,LOCAL:00:00:00.000\n"
	long := "\n00:00:01.000 --> 00:00:05.000 line:0\nlong\n"
	for from, want := range map[time.Duration]string{
		0:     head + long + "\n00:00:02.000 --> 00:00:03.000\nshort\n",
		4 * s: head + long,
		8 * s: head + "\n00:00:08.000 --> 00:00:09.000\nlate\n",
		9 * s: head,
	} {
		if d := cmp.Diff(want, string(track.Segment(from, from+4*s))); d != "" {
			t.Errorf("from %v: %s", from, d)
		}
	}
}

func FuzzParse(f *testing.F) {
	f.Add([]byte(`{"packets":[{"pts_time":"1.0","data":"\n00000000: 0005 4865  ..He\n"}],"format":{"start_time":"0.5"}}`), "mov_text")
	f.Add([]byte(`{"packets":[{"pts_time":"1e300","duration_time":"-1","data":"x"}]}`), "ass")
	f.Fuzz(func(t *testing.T, report []byte, codec string) {
		packets, err := parse(report)
		if err != nil {
			return
		}
		for _, c := range decode(model.CaptionSource{Codec: codec}, packets, time.Hour) {
			if c.Text == "" || c.To <= c.From || c.From < 0 || c.To > time.Hour {
				t.Errorf("%+v", c)
			}
		}
	})
}

// TestTracksOfRealFilesAreRead makes files with each codec. Their captions are the same.
func TestTracksOfRealFilesAreRead(t *testing.T) {
	tier.Slow(t)
	tier.Needs(t, "ffmpeg")
	box, err := sandbox.New(t.Context(), sandbox.NewMetrics(nil))
	if err != nil {
		t.Fatal(err)
	}
	want := []Cue{{time.Second, 2 * time.Second, "<i>Über</i> uns", false}, {3 * time.Second, 4 * time.Second, "two\nlines", false}}
	for _, c := range []struct{ file, codec, demuxer string }{{"a.mkv", "subrip", "matroska"}, {"a.mkv", "ass", "matroska"}, {"a.mkv", "webvtt", "matroska"}, {"a.mp4", "mov_text", "mov"}} {
		path := filepath.Join(t.TempDir(), c.file)
		cmd := exec.Command("ffmpeg", "-v", "error", "-f", "lavfi", "-i", "color=s=64x64:r=10:d=5", "-i", "testdata/two.srt", "-c:v", "libx264", "-preset", "ultrafast", "-c:s", c.codec, path)
		if out, err := cmd.CombinedOutput(); err != nil {
			t.Fatalf("%v: %s", err, out)
		}
		src := model.Source{Demuxer: c.demuxer, Duration: 5 * time.Second, Captions: []model.CaptionSource{{Codec: c.codec}}}
		tracks, err := Read(t.Context(), box, path, src)
		if err != nil || len(tracks) != 1 {
			t.Fatalf("%s: %d tracks, %v", c.codec, len(tracks), err)
		}
		if d := cmp.Diff(want, tracks[0].Cues); d != "" {
			t.Errorf("%s: %s", c.codec, d)
		}
	}
}
