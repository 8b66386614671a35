package trace

import (
	"fmt"
	"path/filepath"
	"testing"

	"github.com/streamgate/streamgate/origin/media/detect"
	"github.com/streamgate/streamgate/test/harness/traced"
)

// leak is a way to copy a film. Its filters get the first wallet's file as input 0. Input 1 is the second one's, or a webcam.
type leak struct {
	name, filters string
	crf           int
	seconds       int  // of the film; 0 for all of the excerpt
	ofTwo         bool // it may name either wallet
	isTooShort    bool // it may name nobody
	hasWebcam     bool
}

const (
	half   = "scale=640:360"
	logo   = ",drawbox=540:10:90:36:black:fill"
	webcam = "[lesson];[1:v]scale=160:120[cam];[lesson][cam]overlay=W-w-10:H-h-10:shortest=1"
)

func atSpeed(speed float64) string { return fmt.Sprintf(",setpts=PTS/%g,fps=25", speed) }

func BenchmarkCopies(b *testing.B) {
	lesson := traced.Lesson{Width: 1280, Height: 720, Rate: 25, Seconds: *short + 2*margin, Seed: 1}
	captionFile := filepath.Join(b.TempDir(), "captions.ass")
	captions, err := traced.Captions(captionFile, lesson.Seconds)
	noError(b, err)

	b.Run("Film", func(b *testing.B) {
		film := traced.Footage{Clips: *clips, Width: 1280, Height: 720, Rate: 25, Seconds: max(*seconds, *average) + 2*margin, Seed: 1}
		s := newStage(b, film.Write, *seconds)
		s.run(&recording{name: "screen recording", rate: 15}, copiesOfFilm())
	})
	b.Run("Slides", func(b *testing.B) {
		s := newStage(b, lesson.WriteSlides, *short)
		s.addCaptions(captionFile)
		s.run(&recording{name: "screen, captions", rate: 30, hasCaptions: true}, copiesOfLesson(","+captions))
	})
	b.Run("Screencast", func(b *testing.B) {
		newStage(b, lesson.WriteScreencast, *short).run(nil, copiesOfLesson(","+captions))
	})
}

func copiesOfFilm() []leak {
	all := []leak{
		{name: "re-encoded", filters: "null", crf: 28},
		{name: "half size", filters: half, crf: 32},
		{name: "cropped", filters: "crop=iw*.88:ih*.88:iw*.1:ih*.02," + half, crf: 30},
		{name: "borders", filters: half + ",pad=720:540:24:110", crf: 30},
		{name: "15 fps", filters: "fps=15," + half, crf: 30},
		{name: "brighter", filters: half + ",eq=brightness=.08:contrast=1.15:gamma=1.2", crf: 30},
		{name: "mirrored", filters: half + ",hflip", crf: 30},
		{name: "two, spliced", filters: "overlay=enable='lt(mod(t,24),12)'," + half, crf: 30, ofTwo: true, isTooShort: true},
		{name: "two, averaged", filters: "blend=all_mode=average," + half, crf: 30, seconds: *average, ofTwo: true},
		{name: "turned 90", filters: half + ",transpose=clock", crf: 30, seconds: *short},
		{name: "turned 180", filters: half + ",hflip,vflip", crf: 30, seconds: *short},
		{name: "turned 270", filters: half + ",transpose=cclock", crf: 30, seconds: *short},
		{name: "middle, 9 by 16", filters: "crop=404:720", crf: 30, seconds: *short},
	}
	for _, speed := range detect.Speeds()[1:] {
		all = append(all, leak{name: fmt.Sprint("speed ", speed), filters: half + atSpeed(speed), crf: 30, seconds: *short})
	}
	return all
}

func copiesOfLesson(captions string) []leak {
	return []leak{
		{name: "captions", filters: half + captions, crf: 28},
		{name: "logo", filters: half + logo, crf: 28},
		{name: "webcam", filters: half + webcam, crf: 28, hasWebcam: true},
		{name: "all three, 1.5", filters: half + captions + logo + atSpeed(1.5) + webcam, crf: 28, hasWebcam: true},
		{name: "captions, 2, turned", filters: half + captions + atSpeed(2) + ",transpose=clock", crf: 28},
	}
}
