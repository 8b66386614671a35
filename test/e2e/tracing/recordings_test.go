package tracing

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/origin/leaks"
	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/traced"
)

// lecture is a site with traced slides, which one wallet has saved.
type lecture struct {
	*site
	leaker harness.Wallet
}

const lectureSeconds = 70

func newLecture(t *testing.T) lecture {
	s, _ := start(t)
	l := lecture{s, newWallet(t, "the leaker")}

	slides := filepath.Join(t.TempDir(), "slides.mp4")
	noError(t, traced.Lesson{Width: 426, Height: 240, Rate: 10, Seconds: lectureSeconds, Seed: 1}.WriteSlides(t.Context(), slides))
	gate := s.write("gate.json", fmt.Appendf(nil, `{"allow":[%q]}`, l.leaker.Address))
	s.id = s.VideoCommand(t, "upload", slides, "--trace", "--gate", gate, "--wait")
	s.VideoCommand(t, "publish", s.id)
	return l
}

func (l lecture) save() (path string) {
	file, err := l.Viewer().Save(l.t.Context(), l.AwaitSession(l.t, l.leaker, l.id), "240p")
	noError(l.t, err)
	return l.write("saved.mp4", file)
}

func (l lecture) record(saved, filters string) (path string) {
	path = filepath.Join(l.t.TempDir(), "recording.mp4")
	noError(l.t, harness.FFmpeg(l.t.Context(), "-i", saved, "-vf", filters, "-preset", "veryfast", "-crf", "24", path))
	return path
}

func (l lecture) wantNamed(path, notes string) {
	l.t.Helper()
	got := l.trace(l.id, path)
	isNamed := len(got.Matches) == 1 && strings.EqualFold(got.Matches[0].Wallet.String(), l.leaker.Address)
	if !isNamed || strings.Join(got.Notes, " ") != notes {
		l.t.Errorf("%+v, want %s and the notes %q", got, l.leaker.Address, notes)
	}
}

func TestRecordingsOfSlidesAreTracedUntilTheirFileIsDeleted(t *testing.T) {
	tier.Slow(t)
	l := newLecture(t)
	saved := l.save()

	t.Log("captions and a logo")
	captions, err := traced.Captions(filepath.Join(t.TempDir(), "captions.ass"), lectureSeconds)
	noError(t, err)
	l.wantNamed(l.record(saved, captions+",drawbox=360:7:60:24:black:fill"), "")

	t.Log("the player's speed menu, and a phone's full screen")
	l.wantNamed(l.record(saved, "setpts=PTS/1.5,fps=15,transpose=clock"),
		"The mark was found at 1.5 times the normal speed. The picture is turned by 90° clockwise.")

	t.Log("a trim leaves the copy traceable")
	_, said, err := l.CLI().Run(t.Context(), "video", "trim", l.id, "--from", "0:03", "--wait")
	if err != nil || !strings.Contains(said, "the old file was kept") {
		t.Errorf("%v: %s", err, said)
	}
	l.wantNamed(saved, "The copy shows the file that this video had until "+l.dayOfChange()+".")

	t.Log("after an undo, it is a copy of the current file again")
	l.VideoCommand(t, "undo", l.id, "--keep-previous=false")
	l.wantNamed(saved, "")

	t.Log("a kept file outlasts its viewers")
	l.VideoCommand(t, "trim", l.id, "--from", "0:03", "--keep-previous", "--wait")
	l.VideoCommand(t, "drop-previous", l.id)
	l.wantNamed(saved, "The copy shows the file that this video had until "+l.dayOfChange()+".")

	t.Log("without that file, the result says when it was changed")
	l.VideoCommand(t, "keep-previous", l.id, "--file", "3", "--release")
	got := l.trace(l.id, saved)
	want := "the video's file was changed on " + l.dayOfChange() + ". No earlier file with a mark is stored"
	if len(got.Matches) > 0 || got.Reason == leaks.TooShort || !strings.HasPrefix(got.Detail, want) {
		t.Errorf("%+v, want %q", got, want)
	}
}

func (l lecture) dayOfChange() string {
	return l.ready(l.id).Replaced.At.In(time.UTC).Format("2 January 2006")
}
