package segmenter

import (
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

const (
	// MaxLag is how far one track may be behind the other. Beyond it, the tracks count as having separate clocks.
	MaxLag = 10 * time.Second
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
	otherThen          time.Duration // where the other track was at this one's latest frame
	begun              bool
}

// NewTimeline returns a timeline on which the encoder's time first is the show's time start.
func NewTimeline(first, start time.Duration) *Timeline {
	c := clock{offset: start - first, last: start, otherThen: start, step: usualStep}
	return &Timeline{c, c}
}

// Skew returns by how much the sound was moved against the picture, because their timestamps did not fit together.
func (t *Timeline) Skew() time.Duration {
	if !t.picture.begun || !t.sound.begun {
		return 0
	}
	return t.sound.offset - t.picture.offset
}

// Place returns the show's time of a frame, for which the origin has waited this long.
func (t *Timeline) Place(f encoder.Frame, waited time.Duration) time.Duration {
	own, other := &t.picture, &t.sound
	if f.Sound {
		own, other = other, own
	}
	expected := own.last + own.step
	// A track that has paused has missed as much time as the other has covered.
	if missed := other.last - own.otherThen; missed > maxStep/2 {
		expected = own.last + missed
	}
	earliest := max(own.last-jitter, other.last-MaxLag)
	latest := max(expected-own.step, other.last) + maxStep
	if other.begun { // it may have fallen behind while this track paused
		latest = max(latest, other.last+Patience-time.Millisecond)
	}
	if !own.begun {
		earliest, latest = other.last-MaxLag, other.last+MaxLag
	}
	if !f.Sound && !other.begun { // nothing else shows that a still picture has lasted
		latest += waited
	}
	fits := func(offset time.Duration) bool { return f.At+offset >= earliest && f.At+offset <= latest }
	off := func(offset time.Duration) time.Duration { return (f.At + offset - expected).Abs() }
	madeSameJump := fits(other.offset) && (!fits(own.offset) || off(other.offset) < off(own.offset))
	switch {
	case madeSameJump: // this keeps both in sync
		own.offset = other.offset
	case fits(own.offset):
	case expected < earliest:
		own.offset = other.last - f.At
	default:
		own.offset = expected - f.At
	}
	at := f.At + own.offset
	if own.begun {
		at = max(at, own.last+time.Millisecond)
		own.step = min(at-own.last, jitter)
	}
	own.last, own.otherThen = at, other.last
	own.begun = true
	return at
}
