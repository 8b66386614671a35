package cutter

import (
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

const (
	// maxStep is the longest step forwards that is not a jump of the encoder's clock, and jitter the longest one back.
	maxStep = time.Second
	jitter  = 100 * time.Millisecond
	// usualStep is the length of a frame until it is known.
	usualStep = 33 * time.Millisecond
)

// Timeline maps an encoder's clock to the show's, which never jumps.
type Timeline struct {
	picture, sound clock
}

type clock struct {
	offset, last, step time.Duration
	begun              bool
}

// NewTimeline returns a timeline on which the encoder's time first is the show's time start.
func NewTimeline(first, start time.Duration) *Timeline {
	c := clock{offset: start - first, last: start, step: usualStep}
	return &Timeline{c, c}
}

// Place returns the show's time of a frame, for which the origin has waited this long.
func (t *Timeline) Place(f encoder.Frame, waited time.Duration) time.Duration {
	own, other := &t.picture, &t.sound
	if f.Sound {
		own, other = other, own
	}
	earliest, latest := own.last-jitter, max(own.last, other.last)+maxStep
	if !own.begun {
		earliest -= maxStep
	}
	if !f.Format.HasSound() { // nothing else shows that a still picture has lasted
		latest += waited
	}
	fits := func(offset time.Duration) bool { return f.At+offset >= earliest && f.At+offset <= latest }
	switch {
	case fits(own.offset):
	case fits(other.offset): // it made the same jump, and this keeps both in sync
		own.offset = other.offset
	default:
		own.offset = max(own.last+own.step, other.last) - f.At
	}
	at := f.At + own.offset
	if own.begun {
		at = max(at, own.last+time.Millisecond)
		own.step = min(at-own.last, jitter)
	}
	own.last, own.begun = at, true
	return at
}
