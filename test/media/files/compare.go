package main

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// want describes the expected result. Zero fields are not checked.
type want struct {
	refused string // part of the expected error; empty if the file must be accepted
	seconds float64
	fps     float64
	aspect  float64 // display aspect ratio
	flashes []float64
	corners []rgb // top left, top right, bottom left, bottom right
	ground  rgb
	opens   bool   // the first frame must have the background
	square  bool   // the flash must be a square
	flash   rgb    // colour of the flash, if it is not white
	silent  bool   // no audio, or audio without beeps
	voices  string // the tones that are heard: "02", or "0|2" for left and right
	note    string // part of the notes for the creator
	choice  string // of sound tracks, made by the upload
}

// Tolerances for the result.
const (
	secondsOff = 0.1
	aspectOff  = 0.02
	colourOff  = 12 // of 255, for each of red, green and blue
	beepOff    = 0.004
)

var (
	red, green, blue, yellow = rgb{255, 0, 0}, rgb{0, 128, 0}, rgb{0, 0, 255}, rgb{255, 255, 0}
	grey, white              = rgb{80, 80, 80}, rgb{255, 255, 255}
	upright                  = []rgb{red, green, blue, yellow}

	// natural has dark skin, light skin, sky and foliage, as on a ColorChecker chart. Tone mapping
	// must keep them. It cannot keep fully saturated colours, which lie on the edge of the gamut.
	natural = []rgb{{115, 82, 68}, {194, 150, 130}, {98, 122, 157}, {87, 108, 67}}
	// toneMappedWhite is HDR's reference white after tone mapping, which maps it to 0.9 of SDR's
	// brightness to leave room for highlights.
	toneMappedWhite = rgb{245, 245, 245}
)

// anything is for unknown files: only beeps and flashes are compared.
func anything() want { return want{} }

type result struct {
	name   string
	seen   seen
	took   time.Duration
	said   string // the error, if it was expected
	faults []string
	sync   float64
	colour float64
}

func (r *result) fault(format string, args ...any) {
	r.faults = append(r.faults, fmt.Sprintf(format, args...))
}

func (r *result) refusal(w want, err error) {
	r.said = text(err)
	if k := fault.KindOf(err); !strings.Contains(r.said, w.refused) || fault.FieldOf(err) != "file" {
		r.fault("rejected as %v: %s; want %q", k, r.said, w.refused)
	}
}

func (r *result) compare(w want) {
	s := r.seen
	if w.seconds > 0 && math.Abs(s.seconds-w.seconds) > secondsOff {
		r.fault("lasts %.2f s, want %.2f", s.seconds, w.seconds)
	}
	if !math.IsNaN(s.sound) && math.Abs(s.sound-s.seconds) > secondsOff {
		r.fault("audio lasts %.2f s, video %.2f", s.sound, s.seconds)
	}
	if w.fps > 0 && math.Abs(s.fps/w.fps-1) > 1e-4 {
		r.fault("%.5g frames a second, want %.5g", s.fps, w.fps)
	}
	if w.aspect > 0 && (math.Abs(s.aspect/w.aspect-1) > aspectOff || math.Abs(float64(s.width)/float64(s.height)/w.aspect-1) > aspectOff) {
		r.fault("%d×%d, want an aspect ratio of %.3f", s.width, s.height, w.aspect)
	}
	if w.square && math.Abs(s.square-1) > 0.1 {
		r.fault("a square is shown with an aspect ratio of %.2f", s.square)
	}
	r.timing(w)
	r.tones(w)
	r.colours(w)
	if s.tags != "tv,bt709,bt709,bt709" {
		r.fault("tagged as %s", s.tags)
	}
}

// timing checks that flashes are on time and that beeps match their flashes, within a frame.
func (r *result) timing(w want) {
	s, frame := r.seen, 1/r.seen.fps
	if w.flashes != nil && !slices.EqualFunc(s.flashes, w.flashes, func(a, b float64) bool { return math.Abs(a-b) <= frame+1e-3 }) {
		r.fault("flashes at %.3f, want %.3f", s.flashes, w.flashes)
	}
	if w.silent || math.IsNaN(s.sound) {
		return
	}
	met := 0
	for _, f := range s.flashes {
		for _, b := range s.beeps {
			if off := b - f; math.Abs(off) < 0.5 {
				met++
				if math.Abs(off) > math.Abs(r.sync) {
					r.sync = off
				}
			}
		}
	}
	if math.Abs(r.sync) > frame+beepOff {
		r.fault("beeps at %.3f, flashes at %.3f", s.beeps, s.flashes)
	}
	if w.flashes != nil && met == 0 {
		r.fault("no beep matches a flash: beeps at %.3f", s.beeps)
	}
}

func (r *result) colours(w want) {
	s := r.seen
	var wrong []string
	off := func(name string, got, want rgb) {
		far := 0.0
		for i := range got {
			far = max(far, math.Abs(got[i]-want[i]))
		}
		r.colour = max(r.colour, far)
		if far > colourOff {
			wrong = append(wrong, fmt.Sprintf("%s is %v, want %v", name, got, want))
		}
	}
	for i, c := range w.corners {
		off([]string{"top left", "top right", "bottom left", "bottom right"}[i], s.corners[i], c)
	}
	if w.ground != (rgb{}) {
		off("background", s.ground, w.ground)
	}
	if w.opens {
		off("the first frame's background", s.firstGround, w.ground)
	}
	if w.corners != nil && len(s.flashes) > 0 {
		off("white", s.middle, cmp.Or(w.flash, white))
	}
	if wrong != nil {
		r.fault("%s", strings.Join(wrong, "; "))
	}
}

const heading = "file                                      length     fps   sync ms  aspect  colour  took"

// String formats the result as a line of the table, followed by a line per fault.
func (r result) String() string {
	line := fmt.Sprintf("%-38s", r.name)
	switch {
	case r.said != "" || r.seen.seconds == 0:
		line += "  refused: " + r.said
	default:
		line += fmt.Sprintf("  %6.2f s  %6.2f  %7.0f  %6.3f  %6.0f  %3.1f s", r.seen.seconds, r.seen.fps, r.sync*1000, r.seen.aspect, r.colour, r.took.Seconds())
	}
	for _, f := range r.faults {
		line += "\n    WRONG: " + f
	}
	return line
}
