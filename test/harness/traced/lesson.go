package traced

import (
	"context"
	"fmt"
	"math/rand/v2"
	"os"
	"strings"

	"github.com/streamgate/streamgate/test/harness"
)

// Lesson describes a film of text, which hardly moves. The same seed gives the same text.
type Lesson struct {
	Width, Height, Rate int
	Seconds             int
	Seed                uint64
}

// WriteSlides makes white slides of one layout, which stand still for 10 to 70 s. Some have only a title.
func (l Lesson) WriteSlides(ctx context.Context, path string) error {
	s := newScript(l.Seed)
	for n, from := 1, 0.0; from < float64(l.Seconds); n++ {
		to := from + 10 + 60*s.random.Float64()
		s.show(from, to, 80, 50, `\fs62\c&H904020&`, fmt.Sprintf("%d. %s", n, s.words(2, 4)))
		s.show(from, to, 80, 132, `\c&H904020&\p1`, rectangle(1120, 4))
		for line := range s.random.IntN(7) {
			s.show(from, to, 110, 180+76*line, `\fs40\c&H000000&`, "• "+s.words(3, 8))
		}
		from = to
	}
	return l.write(ctx, path, "white", s)
}

// WriteScreencast makes a dark editor, in which somebody types a line now and then, and moves the pointer.
func (l Lesson) WriteScreencast(ctx context.Context, path string) error {
	const mono, linesOnPage = `\fnDejaVu Sans Mono\fs24`, 22
	s, end := newScript(l.Seed), float64(l.Seconds)
	s.show(0, end, 0, 0, `\c&H33302C&\p1`, rectangle(220, 720))
	s.show(0, end, 0, 692, `\c&HCC7A00&\p1`, rectangle(1280, 28))
	for line := range 12 {
		s.show(0, end, 20, 30+30*line, `\fs22\c&HBBBBBB&`, s.words(1, 2)+".go")
	}

	colours := []string{`\c&HD4D4D4&`, `\c&HD69C56&`, `\c&H7891CE&`, `\c&H55996A&`}
	for from := 0.0; from < end; {
		to := from + 60 + 40*s.random.Float64()
		at, written := from, 6+s.random.IntN(8)
		for line := 0; line < linesOnPage && at < to; line++ {
			x, y, text := 250+28*s.random.IntN(4), 20+30*line, s.words(2, 8)
			look := mono + colours[s.random.IntN(len(colours))]
			if line >= written {
				at += 8 * s.random.Float64()
				for typed := range text {
					s.show(min(at, to), min(at+0.15, to), x, y, look, text[:typed])
					at += 0.15
				}
			}
			s.show(min(at, to), to, x, y, look, text)
		}
		from = to
	}

	for at, x, y := 0.0, 640, 360; at < end; at += 5 {
		toX, toY := s.random.IntN(1200), s.random.IntN(680)
		s.show(at, at+5, x, y, fmt.Sprintf(`\move(%d,%d,%d,%d,0,800)\c&HFFFFFF&\p1`, x, y, toX, toY), "m 0 0 l 0 22 15 15")
		x, y = toX, toY
	}
	return l.write(ctx, path, "0x1e1e1e", s)
}

func (l Lesson) write(ctx context.Context, path, background string, s *script) error {
	filter, err := s.save(path + ".ass")
	if err != nil {
		return err
	}

	picture := fmt.Sprintf("color=%s:size=%dx%d:rate=%d:duration=%d,%s", background, l.Width, l.Height, l.Rate, l.Seconds, filter)
	return harness.FFmpeg(ctx, "-f", "lavfi", "-i", picture, "-c:v", "libx264", "-preset", "ultrafast", "-crf", "14", "-pix_fmt", "yuv420p", "-y", path)
}

// Captions writes a file of captions, and returns the filter that draws them as browsers do: white on a dark box.
func Captions(path string, seconds int) (filter string, err error) {
	s := newScript(1)
	for from := 0.0; from < float64(seconds); {
		to, text := from+2+3*s.random.Float64(), s.words(4, 9)
		if s.random.IntN(3) == 0 {
			text += `\N` + s.words(2, 7)
		}
		s.show(from, to, 640, 680, `\an2\fs42\bord6\3a&H30&\c&HFFFFFF&`, text)
		from = to + 0.5*float64(s.random.IntN(2))
	}
	return s.save(path)
}

// script is a file of subtitles in the ASS format, on a canvas of 1280 × 720. It can also draw shapes.
type script struct {
	random *rand.Rand
	events strings.Builder
}

func newScript(seed uint64) *script { return &script{random: rand.New(rand.NewPCG(seed, 0))} }

func (s *script) words(least, most int) string {
	all := strings.Fields("clamp measure a before keel and glue steam larch wood cutting needs curve frame dry fair hull the rivet plank")
	out := make([]string, least+s.random.IntN(most-least+1))
	for i := range out {
		out[i] = all[s.random.IntN(len(all))]
	}
	return strings.Join(out, " ")
}

func rectangle(w, h int) string { return fmt.Sprintf("m 0 0 l %d 0 %[1]d %[2]d 0 %[2]d", w, h) }

// show adds text between two times, in seconds. Look has ASS's override tags.
func (s *script) show(from, to float64, x, y int, look, text string) {
	clock := func(seconds float64) string {
		n := int(100 * seconds)
		return fmt.Sprintf("%d:%02d:%02d.%02d", n/360000, n/6000%60, n/100%60, n%100)
	}
	fmt.Fprintf(&s.events, `Dialogue: 0,%s,%s,Default,,0,0,0,,{%s\pos(%d,%d)}%s`+"\n", clock(from), clock(to), look, x, y, text)
}

// save returns the filter that draws the script.
func (s *script) save(path string) (filter string, err error) {
	const head = `[Script Info]
ScriptType: v4.00+
PlayResX: 1280
PlayResY: 720
ScaledBorderAndShadow: yes
[V4+ Styles]
Format: Name, Fontname, Fontsize, BorderStyle, Outline, Alignment, ScaleX, ScaleY
Style: Default,DejaVu Sans,40,3,0,7,100,100
[Events]
Format: Layer, Start, End, Style, Name, MarginL, MarginR, MarginV, Effect, Text
`
	return "ass=" + path, os.WriteFile(path, []byte(head+s.events.String()), 0o600)
}
