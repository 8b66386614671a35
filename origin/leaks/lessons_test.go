package leaks_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/origin/media/detect"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/traced"
)

var (
	seed   = flag.Uint64("seed", 1, "of the first round of unmarked and foreign copies")
	rounds = flag.Int("rounds", 1, "of such copies")
)

const (
	logo   = "drawbox=iw*.84:ih*.03:iw*.14:ih*.1:black:fill"
	webcam = "null[lesson];testsrc2=size=80x60:rate=8[cam];[lesson][cam]overlay=W-w-4:H-h-4:shortest=1"
)

// turns has a filter for each number of quarter turns, clockwise.
var turns = [detect.Turns]string{"null", "transpose=clock", "hflip,vflip", "transpose=cclock"}

// writeSlides returns a file in which the first slide stands still for longer than a piece of a copy.
func writeSlides(t *testing.T, text uint64) string {
	path := filepath.Join(t.TempDir(), "slides.mp4")
	noError(t, traced.Lesson{Width: 320, Height: 180, Rate: 8, Seconds: 50, Seed: text}.WriteSlides(t.Context(), path))
	return path
}

func captions(t *testing.T) string {
	filter, err := traced.Captions(filepath.Join(t.TempDir(), "captions.ass"), 50)
	noError(t, err)
	return filter
}

func atSpeed(speed float64) string { return fmt.Sprintf("setpts=PTS/%g,fps=12", speed) }

func TestOrdinaryRecordingsOfSlidesNameTheirViewer(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	f := filmOf(t, writeSlides(t, 1))

	for _, c := range []struct{ name, filters, note string }{
		{"captions and a logo", captions(t) + "," + logo, ""},
		{"a webcam", webcam, ""},
		{"a webcam over a quarter of the picture", strings.Replace(webcam, "80x60", "156x88", 1), ""},
		{"on a white page", "pad=440:276:60:30:white", ""},
		{"captions, at double speed", captions(t) + "," + atSpeed(2), "at 2 times"},
		{"turned, and a little faster", turns[3] + "," + atSpeed(1.25), "at 1.25 times the normal speed. The picture is turned by 270°"},
	} {
		t.Run(c.name, func(t *testing.T) {
			windows, err := f.Read(t.Context(), encode(t, "24", "-ss", "3.3", "-i", f.first, "-lavfi", c.filters))
			noError(t, err)

			v := judge(t, windows, 1)
			notes := strings.Join(v.Notes, " ")
			if len(v.Matches) != 1 || !strings.Contains(notes, c.note) || (notes == "") != (c.note == "") {
				t.Errorf("%+v, want the note %q. It read %.3v", v, c.note, windows)
			}
		})
	}
}

// Each copy has a random speed, turn and cover, so that every search runs and may find something by chance.
func TestUnmarkedAndForeignCopiesNameNobody(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	source := writeSlides(t, 1)
	f := filmOf(t, source)
	twin := filmOf(t, source) // the same slides, and the same sequence for each viewer, but other patterns

	kinds := []struct {
		name    string
		input   []string
		reasons []string
	}{
		{"the original", []string{"-i", source}, []string{leaks.NoMark}},
		{"a viewer's copy of another upload", []string{"-i", twin.first}, []string{leaks.NoMark, leaks.TooDamaged}},
		{"other slides of the same design", []string{"-i", writeSlides(t, 2)}, []string{leaks.AnotherVideo, leaks.NoMark, leaks.TooDamaged}},
		{"a film", []string{"-f", "lavfi", "-i", moving}, []string{leaks.AnotherVideo}},
	}
	covers := []string{"null", logo, webcam, captions(t)}

	for round := range uint64(*rounds) {
		random := rand.New(rand.NewPCG(*seed+round, 0))
		for _, kind := range kinds {
			speed := detect.Speeds()[random.IntN(len(detect.Speeds()))]
			filters := strings.Join([]string{covers[random.IntN(len(covers))], turns[random.IntN(len(turns))], atSpeed(speed)}, ",")

			t.Run(fmt.Sprint(kind.name, ", seed ", *seed+round), func(t *testing.T) {
				windows, err := f.Read(t.Context(), encode(t, "24", append(slices.Clone(kind.input), "-lavfi", filters, "-t", "50")...))
				noError(t, err)

				v := judge(t, windows, 0)
				if !slices.Contains(kind.reasons, v.Reason) || len(v.Notes) > 0 {
					t.Errorf("with %s: %+v, want one of the reasons %q. It read %.3v", filters, v, kind.reasons, windows)
				}
			})
		}
	}
}
