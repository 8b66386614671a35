package segmenter

import (
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/filler"
)

const (
	// FillerStep is the time between two pictures that stand in for the encoder's.
	FillerStep = 250 * time.Millisecond
	// stillAfter is how long a pause lasts until it needs key frames, for viewers who join. Each still uses up two of
	// the show's keys, so that time doubles with each, for encoders that only send changes, such as slides.
	stillAfter, maxStillAfter = 3 * time.Second, 30 * time.Second
)

// phase says where the pictures of a show come from.
type phase int

const (
	soundOnly phase = iota // the show has no picture track
	starting               // the first picture may still come
	moving                 // the encoder's
	repeating              // repeats of the encoder's last picture
	looping                // black, or a still
)

// Start describes how a stream begins.
type Start struct {
	At time.Duration
	// SendsPicture and SendsSound are true for the tracks whose first frames are about to be added.
	SendsPicture, SendsSound bool
	// SoundOnly leaves out the picture track until the encoder sends one. Otherwise it is black until then.
	SoundOnly bool
	// Sound is the format of the silence until the encoder sends sound.
	Sound encoder.Sound
	// SoundScale is the show's clock rate for sound. Players that read only its first init segment rely on it.
	SoundScale int
	// Target is the target duration. If it is 0, the first segment sets it.
	Target time.Duration
}

// Mender turns the frames on a Timeline into a stream that a Cutter can cut: in the order of their timestamps, and with
// a picture that goes on when the encoder's does not.
type Mender struct {
	// LatePictures is the longest that a picture arrived after a filler had taken its place.
	LatePictures time.Duration

	aligner aligner
	history filler.History
	phase   phase
	loop    []encoder.Frame // while looping
	inLoop  int             // the position of the next filler
	out     []encoder.Frame

	start, now  time.Duration // now is the time of the latest frame that was due
	last, shown time.Duration // the latest decoding and presentation time of any picture
	delay       time.Duration // of the latest key frame
	sent        time.Duration // the latest picture from the encoder
	resumed     time.Duration // the end of the latest pause, or 0
	needsKey    bool          // the encoder's pictures cannot be decoded before its next key frame
	stillAfter  time.Duration
	stillAsked  bool // in this pause

	sound      encoder.Sound
	newSound   bool // its format has changed at newSoundAt, which needs a key frame
	newSoundAt time.Duration
	replayed   bool // for new sound, since the latest key frame; doing it once bounds the cost
}

// NewMender returns a Mender for one stream.
func NewMender(s Start) *Mender {
	m := &Mender{aligner: newAligner(s.At, s.SendsPicture, s.SendsSound), phase: starting, start: s.At, now: s.At,
		last: s.At - time.Millisecond, shown: s.At - time.Millisecond, sent: s.At,
		needsKey: true, stillAfter: stillAfter, sound: s.Sound}
	if s.SoundOnly {
		m.phase = soundOnly
	}
	return m
}

// Add takes a frame, and returns those that are due.
func (m *Mender) Add(f encoder.Frame) []encoder.Frame {
	m.mend(m.aligner.add(f))
	return m.takeOut()
}

// Flush returns the rest.
func (m *Mender) Flush() []encoder.Frame {
	m.mend(m.aligner.flush())
	if m.phase == starting && len(m.out) > 0 {
		m.startBlack()
	}
	return m.takeOut()
}

// PictureMissing returns how long fillers have stood in for the picture, or 0 if it is moving.
func (m *Mender) PictureMissing() time.Duration {
	if m.paused() {
		return m.now - m.sent
	}
	return 0
}

// Moving reports whether viewers get the encoder's pictures, or are about to.
func (m *Mender) Moving() bool { return m.phase == moving || m.phase == starting }

// WantsStill returns, once in a long pause, the pictures that lead to the last one. The caller may then call UseStill.
func (m *Mender) WantsStill() []encoder.Frame {
	if m.phase != repeating || m.stillAsked || m.PictureMissing() < m.stillAfter {
		return nil
	}
	m.stillAsked = true
	return m.history.Group()
}

// UseStill takes pictures that begin with a key frame and all show the last of a group. It ignores them if that pause
// is over.
func (m *Mender) UseStill(group, still []encoder.Frame) {
	if m.phase != repeating || len(still) == 0 || group[len(group)-1].At != m.sent {
		return
	}
	loop := make([]encoder.Frame, len(still))
	for i, f := range still {
		loop[i] = filler.Mark(f, filler.Still)
	}
	m.play(loop)
	m.stillAfter = min(2*m.stillAfter, maxStillAfter)
}

func (m *Mender) paused() bool { return m.phase == repeating || m.phase == looping }

func (m *Mender) startBlack() {
	m.play(filler.BlackLoop())
	m.addFiller(m.start)
}

func (m *Mender) play(loop []encoder.Frame) {
	m.phase = looping
	m.loop = loop
	m.inLoop = 0
}

func (m *Mender) mend(due []encoder.Frame) {
	for _, f := range due {
		m.now = max(m.now, f.At)
		m.fillUntil(f.At)
		if f.Sound {
			m.addSound(f)
		} else {
			m.addPicture(f)
		}
	}
}

func (m *Mender) takeOut() []encoder.Frame {
	out := m.out
	m.out = nil
	return out
}

func (m *Mender) addSound(f encoder.Frame) {
	if m.phase == soundOnly {
		m.last = f.At
	} else if f.Format.Sound != m.sound {
		m.newSound, m.newSoundAt = true, f.At
	}
	m.sound = f.Format.Sound
	m.out = append(m.out, f)
}

func (m *Mender) addPicture(f encoder.Frame) {
	paused := m.paused()
	if paused && !f.Key && !m.history.Continues(f) { // the encoder has left out pictures, and not only paused
		m.needsKey = true
	}
	if m.needsKey && !f.Key {
		return
	}
	m.LatePictures = max(m.LatePictures, m.last-f.At)
	if m.phase == starting {
		f.At = m.start
	}
	if paused {
		m.resumed = max(f.At, m.last)
	}
	// With B frames, the last pictures before a pause arrive after it, and their delay spans it.
	if m.resumed > 0 && f.At < m.resumed+maxStep && !f.Key {
		f.Delay = min(f.Delay, m.delay+FillerStep)
	}
	switch {
	case f.Key:
		m.delay = min(f.Delay, maxStep)
		m.replayed = false
	case m.phase == looping: // the still has displaced the reference pictures
		m.replay(f.At)
	case f.ShownAt() > m.shown: // no B frame is outstanding
		m.replayForNewSound(f.At)
	}
	f = m.emit(f)
	m.history.Add(f)
	m.phase = moving
	m.sent = f.At
	m.needsKey = false
	m.stillAsked = false
}

// fillUntil adds the fillers that are due before a time.
func (m *Mender) fillUntil(now time.Duration) {
	switch {
	case m.phase == starting && now-m.start > FillerStep:
		m.startBlack()
	case m.phase == moving && now-m.lastEnd() > Patience:
		m.phase = repeating
	}
	for m.paused() && m.lastEnd()+FillerStep <= now-jitter {
		m.addFiller(m.lastEnd() + FillerStep)
	}
}

// lastEnd returns the time after which a filler is decoded and shown later than all pictures so far.
func (m *Mender) lastEnd() time.Duration {
	return max(m.last, min(m.shown-m.delay, m.last+MaxLag)).Truncate(time.Millisecond)
}

func (m *Mender) addFiller(at time.Duration) {
	var f encoder.Frame
	if m.phase == repeating {
		m.replayForNewSound(at)
		var readable bool
		f, readable = m.history.Repeat()
		if !readable {
			m.play(filler.BlackLoop())
			m.needsKey = true
		}
	}
	if m.phase == looping {
		if m.newSound && at >= m.newSoundAt {
			m.inLoop = 0
		}
		f = m.loop[m.inLoop]
		m.inLoop = (m.inLoop + 1) % len(m.loop)
	}
	f.At, f.Delay = at, m.delay
	m.emit(f)
}

// replayForNewSound gives the take of a new sound format a key frame. Browsers drop its pictures until they get one.
func (m *Mender) replayForNewSound(at time.Duration) {
	if m.newSound && at >= m.newSoundAt && !m.replayed {
		m.replayed = true
		m.replay(at)
	}
}

func (m *Mender) replay(at time.Duration) {
	at = max(at, m.afterLast())
	shownAt := max(at, min(m.shown+time.Millisecond, at+maxStep))
	for _, f := range m.history.Replay(at, shownAt) {
		m.record(f)
	}
}

// afterLast returns the earliest time for the next picture.
func (m *Mender) afterLast() time.Duration {
	return m.last.Truncate(time.Millisecond) + time.Millisecond
}

// emit passes a picture on. If its time has passed, it is shown as soon as possible.
func (m *Mender) emit(f encoder.Frame) encoder.Frame {
	f.At = max(f.At, m.afterLast())
	m.record(f)
	return f
}

func (m *Mender) record(f encoder.Frame) {
	m.last = f.At
	m.shown = max(m.shown, f.ShownAt())
	if f.Key {
		m.shown = f.ShownAt() // forgets an absurd delay
		m.newSound = m.newSound && f.At < m.newSoundAt
	}
	m.out = append(m.out, f)
}
