package segmenter

import (
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

const (
	// Patience is how long a track waits for the other before that counts as paused. Viewers stall meanwhile.
	Patience = 2 * time.Second
	// disorder is how far a frame may overtake the other track, so that an ordinary stream never waits.
	disorder = 50 * time.Millisecond
	// steadyStep is the longest step between two frames that shows that a track has resumed.
	steadyStep = 500 * time.Millisecond
	// lagMemory is how long the longest lag of a track is allowed for.
	lagMemory = time.Minute
)

// aligner puts the frames of both tracks in the order of their timestamps, whichever arrives first.
type aligner struct {
	picture, sound lane
}

// lane holds the frames of a track until the other track has caught up.
type lane struct {
	waiting []encoder.Frame
	newest  time.Duration
	paused  bool // the other track does not wait for it
	lag     time.Duration
	lagAt   time.Duration // when it had that lag
	begun   bool
}

func newAligner(start time.Duration, picture, sound bool) aligner {
	return aligner{lane{newest: start, paused: !picture}, lane{newest: start, paused: !sound}}
}

// add takes a frame, and returns those that are due.
func (a *aligner) add(f encoder.Frame) []encoder.Frame {
	own, other := &a.picture, &a.sound
	if f.Sound {
		own, other = other, own
	}
	lag := max(0, other.newest-f.At)
	if lag >= own.lag || f.At-own.lagAt > lagMemory {
		own.lag, own.lagAt = lag, f.At
	}
	if own.begun && f.At-own.newest < steadyStep {
		own.paused = false
	}
	own.waiting = append(own.waiting, f)
	own.newest = max(own.newest, f.At)
	own.begun = true
	if own.newest-other.newest > other.patience() {
		other.paused = true
	}
	return a.release(a.sound.completeUntil(own.newest), a.picture.completeUntil(own.newest))
}

func (l *lane) patience() time.Duration {
	if !l.begun { // the probe has seen it
		return MaxLag
	}
	return max(Patience, l.lag+steadyStep)
}

// completeUntil returns the time up to which no more frames of the track are expected.
func (l *lane) completeUntil(now time.Duration) time.Duration {
	if l.paused {
		return max(l.newest+disorder, now-l.lag)
	}
	return l.newest + disorder
}

// release returns the waiting frames of each track up to a time.
func (a *aligner) release(picturesUntil, soundUntil time.Duration) (due []encoder.Frame) {
	for {
		pictures, sound := a.picture.waiting, a.sound.waiting
		soundIsNext := len(sound) > 0 && (len(pictures) == 0 || sound[0].At < pictures[0].At)
		switch {
		case soundIsNext && sound[0].At <= soundUntil:
			due = append(due, sound[0])
			a.sound.waiting = sound[1:]
		case !soundIsNext && len(pictures) > 0 && pictures[0].At <= picturesUntil:
			due = append(due, pictures[0])
			a.picture.waiting = pictures[1:]
		default:
			return due
		}
	}
}

// flush returns all waiting frames.
func (a *aligner) flush() []encoder.Frame {
	end := max(a.picture.newest, a.sound.newest)
	return a.release(end, end)
}
