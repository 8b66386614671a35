package leaks_test

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/origin/media/ladder"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/traced"
)

// Pictures for ffmpeg's lavfi. The slides stand still for 25 s, so most of a copy does not show where it is.
const (
	moving = "testsrc2=size=320x180:rate=8:duration=56,rotate=t/9:ow=iw:oh=ih:c=gray"
	slides = "life=size=20x12:rate=1/25:seed=7:ratio=.4:life_color=0xc0c0c0:death_color=0x505050,scale=320:180:flags=neighbor,fps=8,trim=duration=90"
	other  = "smptebars=size=320x180:rate=8:duration=20,rotate=t/3"
)

// film is a traced video with one bit a second, its source, and the files of the first two viewers.
type film struct {
	*traced.Video
	source, first, second string
}

func encode(t *testing.T, crf string, args ...string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "copy.mp4")
	noError(t, harness.FFmpeg(t.Context(), append(args, "-c:v", "libx264", "-preset", "veryfast", "-crf", crf, "-pix_fmt", "yuv420p", path)...))
	return path
}

func newFilm(t *testing.T, picture string) film {
	t.Helper()
	return filmOf(t, encode(t, "12", "-f", "lavfi", "-i", picture))
}

func filmOf(t *testing.T, source string) film {
	t.Helper()
	dir := t.TempDir()
	v, err := traced.New(t.Context(), dir)
	noError(t, err)
	f := film{v, source, filepath.Join(dir, "first.mp4"), filepath.Join(dir, "second.mp4")}
	noError(t, v.Package(t.Context(), f.source, ladder.Config{Segment: 1, KeyWindow: 1}))
	noError(t, v.Save(t.Context(), viewer(0), f.first), v.Save(t.Context(), viewer(1), f.second))
	return f
}

func TestCopiesOfAFilmNeverNameAnInnocentWallet(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	f := newFilm(t, moving)
	one := func(filters string) []string { return []string{"-i", f.first, "-vf", filters} }
	two := func(filters string) []string { return []string{"-i", f.first, "-i", f.second, "-lavfi", filters} }
	for _, c := range []struct {
		name    string
		crf     string
		args    []string
		guilty  int
		reasons []string // "" if somebody is named
	}{
		{"a mirrored, brighter excerpt with borders", "24", one("trim=start=7.3,hflip,eq=brightness=.06:gamma=1.1,pad=400:240:20:44"), 1, []string{""}},
		{"cropped, at another rate", "24", one("crop=284:160:30:4,fps=6"), 1, []string{""}},
		{"a quarter of a minute", "24", one("trim=start=20:end=35"), 1, []string{leaks.TooShort}},
		{"the original", "20", []string{"-i", f.source}, 0, []string{leaks.NoMark}},
		{"another video", "20", []string{"-f", "lavfi", "-i", other}, 0, []string{leaks.AnotherVideo}},
		{"heavily damaged", "51", one("scale=128:72"), 1, []string{leaks.TooDamaged}},
		{"two average", "24", two("blend=all_mode=average"), 2, []string{leaks.TooDamaged, leaks.TooShort, ""}},
		{"two splice", "24", two("overlay=enable='lt(mod(t,10),5)'"), 2, []string{leaks.NoViewer, leaks.TooShort, ""}},
	} {
		t.Run(c.name, func(t *testing.T) {
			windows, err := f.Read(t.Context(), encode(t, c.crf, c.args...))
			noError(t, err)
			if v := judge(t, windows, c.guilty); !slices.Contains(c.reasons, v.Reason) {
				t.Errorf("%+v, want one of the reasons %q. It read %.3v", v, strings.Join(c.reasons, ","), windows)
			}
		})
	}
}

func TestAShortClipOfAnotherVideoIsNotBentUntilItMatches(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	// A few large shapes at many angles resemble some part of almost any picture.
	f := newFilm(t, "mandelbrot=size=320x180:rate=5:maxiter=60:start_scale=.8:end_scale=.185,rotate=8+t/9:c=gray,trim=duration=16")
	for _, start := range []string{"0.2", "0.4", "0.6"} {
		windows, err := f.Read(t.Context(), encode(t, "20", "-f", "lavfi", "-i", "testsrc2=size=640x360:duration=4", "-ss", start))
		noError(t, err)
		if len(windows) > 0 {
			t.Errorf("the clip from %s s was taken for the windows %.3v", start, windows)
		}
	}
}

func TestACopyOfSlidesIsFoundByTheirChanges(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	f := newFilm(t, slides)
	windows, err := f.Read(t.Context(), encode(t, "24", "-ss", "26.4", "-i", f.first))
	noError(t, err)
	if v := judge(t, windows, 1); len(v.Matches) != 1 || v.BitsRead < 55 {
		t.Errorf("%+v. It read %.3v", v, windows)
	}
}
