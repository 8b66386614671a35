// Package segmenter turns an encoder's frames into the parts and segments of a show, as fragmented MP4. It is pure.
//
// A Timeline removes the jumps of the encoder's clock, a Mender orders the frames and fills pauses of the picture, and
// a Cutter fills holes in the sound and cuts.
package segmenter

import (
	"math"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/media/hls"
	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

const (
	minTarget, maxTarget = 2 * time.Second, 10 * time.Second
	// A segment's length must round to the target or less. It is planned to exceed it by slack at most, and cut
	// without a key frame before it would by overrun.
	slack, overrun = 350 * time.Millisecond, 499 * time.Millisecond
	// keyWait is how long a new sound format waits for a key frame to begin its take.
	keyWait = time.Second
)

// Piece is the content of a part.
type Piece struct {
	Format     encoder.Format
	Start, End time.Duration
	// Until is when the first picture of the next piece is shown, or about then if that is no key frame.
	Until    time.Duration
	Pictures []encoder.Frame // none while one picture lasts longer than a part
	// PicturesEnd is when the last of them ends.
	PicturesEnd time.Duration
	Last        bool // of its segment
	NewTake     bool // it is the first with its format
	EndsTake    bool // the next has another format

	sound      []block
	soundScale int
}

// Independent reports whether a player can begin with the piece.
func (p Piece) Independent() bool {
	return !p.Format.HasPicture() || len(p.Pictures) > 0 && p.Pictures[0].Key
}

// Stats describe what a Cutter has seen of the encoder's frames.
type Stats struct {
	// KeyInterval and LongestFrame are the longest, without pauses.
	KeyInterval, LongestFrame time.Duration
	// LateSound was dropped because silence had taken its place, and SurplusSound because it was longer than its
	// timestamps said.
	LateSound, SurplusSound time.Duration
}

// Cutter cuts the frames from a Mender. It cuts at beats: pictures, or frames without data where there are none.
type Cutter struct {
	Stats
	// Target is the target duration, 0 until the first segment has set it.
	Target time.Duration

	soundOnly  bool
	soundScale int
	picture    encoder.Picture
	sounds     []*soundTrack // that of the open take, then those that wait for theirs
	newTake    bool

	beats       []encoder.Frame // of the open piece
	segment     time.Duration   // when the open one began
	latest      encoder.Frame   // picture, which may not be among the beats yet
	delay, step time.Duration   // of the latest key frame; between the latest beats
	sinceKey    time.Duration
	keyInterval time.Duration // the longest in this take
}

// New returns a Cutter for one stream.
func New(s Start) *Cutter {
	return &Cutter{Target: s.Target, soundOnly: s.SoundOnly, soundScale: s.SoundScale, newTake: true,
		sounds: []*soundTrack{newSoundTrack(s.Sound, s.At)}, segment: s.At, step: usualStep}
}

// Format returns the format of the open take. It lacks the picture until the first has been added.
func (c *Cutter) Format() encoder.Format {
	return encoder.Format{Picture: c.picture, Sound: c.sounds[0].format}
}

// Add takes a frame, and returns the pieces that are complete.
func (c *Cutter) Add(f encoder.Frame) []Piece {
	if f.Sound {
		c.addSound(f)
		if !c.soundOnly || f.At < c.segment { // late sound can be older than the stream
			return nil
		}
		return c.advance(encoder.Frame{At: f.At, Key: true})
	}
	if len(c.beats) == 0 {
		c.picture = f.Format.Picture
	}
	c.measure(f)
	c.soundOnly = false
	c.latest = f
	return c.advance(f)
}

func (c *Cutter) addSound(f encoder.Frame) {
	track := c.sounds[len(c.sounds)-1]
	if f.Format.Sound != track.format {
		track.fill(f.At)
		track = newSoundTrack(f.Format.Sound, track.end())
		track.since = f.At
		c.sounds = append(c.sounds, track)
	}
	switch track.add(f) {
	case tooLate:
		c.LateSound += track.duration(track.length)
	case surplus:
		c.SurplusSound += track.duration(track.length)
	case kept:
	}
}

// measure notes the distances between the encoder's pictures.
func (c *Cutter) measure(f encoder.Frame) {
	step := f.At - c.latest.At
	if c.latest.Data != nil && !c.latest.Filler && !f.Filler && step <= Patience {
		c.sinceKey += step
		c.LongestFrame = max(c.LongestFrame, step)
		c.KeyInterval = max(c.KeyInterval, c.sinceKey)
		c.keyInterval = max(c.keyInterval, c.sinceKey)
	}
	if f.Key {
		c.sinceKey = 0
	}
}

// advance adds a beat, and enough before it that no part or segment is too long.
func (c *Cutter) advance(beat encoder.Frame) (out []Piece) {
	if len(c.beats) == 0 && beat.At > c.segment {
		c.beats = append(c.beats, encoder.Frame{At: c.segment})
	}
	for len(c.beats) > 0 {
		previous := c.beats[len(c.beats)-1].At
		next := min(beat.At, previous+hls.PartTarget)
		if next-c.segment > c.target()+overrun {
			next = max(previous+time.Millisecond, c.segment+c.target())
		}
		if next >= beat.At {
			break
		}
		out = append(out, c.addBeat(encoder.Frame{At: next})...)
	}
	return append(out, c.addBeat(beat)...)
}

func (c *Cutter) addBeat(beat encoder.Frame) (out []Piece) {
	n := len(c.beats)
	if n > 0 {
		c.step = beat.At - c.beats[n-1].At
	}
	if n > 1 && beat.At-c.beats[0].At > hls.PartTarget { // the previous beat has turned out long
		out = append(out, c.cut(n-1, c.beats[n-1].At, false))
	}
	if beat.Key {
		c.delay = beat.Delay
	}
	if n > 0 && c.beginsTake(beat) {
		out = append(out, c.endTake(beat))
	} else if n > 0 {
		last := c.endsSegment(beat)
		if last || beat.At-c.beats[0].At+c.step > hls.PartTarget {
			out = append(out, c.cut(len(c.beats), beat.At, last))
		}
	}
	c.beats = append(c.beats, beat)
	return out
}

// beginsTake reports whether a new format begins with a beat.
func (c *Cutter) beginsTake(beat encoder.Frame) bool {
	newPicture := beat.Key && beat.Data != nil && beat.Format.Picture.SPS != c.picture.SPS
	return newPicture || c.beginsSound(beat)
}

func (c *Cutter) beginsSound(beat encoder.Frame) bool {
	if len(c.sounds) == 1 {
		return false
	}
	waited := beat.At - c.sounds[1].since
	return (beat.Key && waited >= 0) || (beat.Data != nil && waited > keyWait)
}

// endTake cuts the last piece before a beat with another format.
func (c *Cutter) endTake(beat encoder.Frame) Piece {
	p := c.cut(len(c.beats), beat.At, true)
	p.EndsTake = true
	if c.beginsSound(beat) {
		p.sound = append(p.sound, c.sounds[0].blocks...)
		c.sounds = c.sounds[1:]
	}
	if beat.Key && beat.Data != nil {
		c.picture = beat.Format.Picture
	}
	c.newTake = true
	c.keyInterval = 0
	return p
}

func (c *Cutter) target() time.Duration {
	if c.Target == 0 {
		return maxTarget
	}
	return c.Target
}

// endsSegment reports whether a new segment begins with a beat.
func (c *Cutter) endsSegment(beat encoder.Frame) bool {
	length, target := beat.At-c.segment, c.target()
	if beat.Key && (length >= minTarget-min(c.step/2, jitter) || length+c.keyInterval > target+slack) {
		return true
	}
	overruns := length >= target-slack && length+max(jitter, c.step) > target+overrun
	return overruns || (length >= target && beat.Data == nil)
}

// Flush returns the rest, which ends a segment. If the sound outlasts the last picture noticeably, that is held.
func (c *Cutter) Flush() (out []Piece) {
	if len(c.beats) == 0 {
		return nil
	}
	lastBeat := func() time.Duration { return c.beats[len(c.beats)-1].At.Truncate(time.Millisecond) }
	end := lastBeat() + max(time.Millisecond, min(c.step, jitter))
	soundEnd := c.sounds[len(c.sounds)-1].end().Round(time.Millisecond)
	if c.soundOnly || soundEnd > end+jitter {
		end = max(end, soundEnd)
	}
	c.latest.At = end
	for len(c.sounds) > 1 { // no picture has followed their first frames
		out = append(out, c.advance(encoder.Frame{At: max(c.sounds[1].since, lastBeat()+time.Millisecond), Key: true})...)
	}
	end = max(end, lastBeat()+time.Millisecond)
	c.sounds[0].fill(end)
	out = append(out, c.advance(encoder.Frame{At: end})...)
	if len(c.beats) > 1 {
		out = append(out, c.cut(len(c.beats)-1, end, true))
	}
	last := &out[len(out)-1]
	if !last.Last {
		last.Last = true
		c.endSegment(end)
	}
	c.beats = nil
	return out
}

// cut makes a piece of the first n beats.
func (c *Cutter) cut(n int, end time.Duration, last bool) Piece {
	if len(c.sounds) == 1 {
		c.sounds[0].fill(end - jitter) // sound for the rest may be about to arrive
	}
	p := Piece{Format: c.Format(), Start: c.beats[0].At, End: end, Until: end + c.delay, PicturesEnd: c.latest.At,
		Last: last, NewTake: c.newTake, sound: c.sounds[0].take(end), soundScale: c.soundScale}
	for i, beat := range c.beats {
		if beat.Data != nil && i >= n {
			p.PicturesEnd = beat.At
			break
		}
		if beat.Data != nil {
			p.Pictures = append(p.Pictures, beat)
		}
	}
	c.beats = slices.Clone(c.beats[n:])
	c.newTake = false
	if last {
		c.endSegment(end)
	}
	return p
}

func (c *Cutter) endSegment(end time.Duration) {
	if c.Target == 0 {
		seconds := math.Ceil((end - c.segment - slack).Seconds())
		c.Target = min(max(minTarget, time.Duration(seconds)*time.Second), maxTarget)
	}
	c.segment = end
}
