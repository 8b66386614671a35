// Package cutter cuts the frames of a show into parts and segments, and writes them as fragmented MP4. It is pure.
package cutter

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
)

// Piece is the content of a part.
type Piece struct {
	Format     encoder.Format
	Start, End time.Duration
	// Until is when the first picture of the next piece is shown, or about then if that is no key frame.
	Until    time.Duration
	Pictures []encoder.Frame
	// PicturesEnd is when the last of them ends.
	PicturesEnd time.Duration
	Last        bool // of its segment
	NewTake     bool // it is the first with its format
	EndsTake    bool // the next has another format

	sound []block
}

// Independent reports whether a player can begin with the piece.
func (p Piece) Independent() bool {
	return !p.Format.HasPicture() || len(p.Pictures) > 0 && p.Pictures[0].Key
}

// Cutter cuts what one connection sends. The picture leads, or the sound if there is none.
type Cutter struct {
	// Target is the target duration. If it is 0, the first segment sets it.
	Target time.Duration
	// KeyInterval and LongestFrame are the longest that it has seen.
	KeyInterval, LongestFrame time.Duration

	format       encoder.Format
	newTake      bool
	lead         []encoder.Frame // of the open piece
	sound        soundTrack
	segment, key time.Duration // when the latest began
	delay, step  time.Duration // of that key frame; of the latest frame
}

// New returns a cutter for frames on a Timeline. The first must be a key frame of the leading track, at start.
func New(f encoder.Format, start, target time.Duration) *Cutter {
	return &Cutter{Target: target, format: f, newTake: true, sound: newSoundTrack(f, start),
		segment: start, key: start, step: usualStep}
}

// Add takes a frame, and returns the pieces that are complete.
func (c *Cutter) Add(f encoder.Frame) (out []Piece) {
	if f.Sound {
		if c.sound.add(f); c.format.HasPicture() {
			return nil
		}
	}
	c.sound.fill(f.At - maxStep)
	c.KeyInterval = max(c.KeyInterval, f.At-c.key)
	if f.Key {
		c.key, c.delay = f.At, f.Delay
	}
	if n := len(c.lead); n > 0 {
		c.step = f.At - c.lead[n-1].At
		c.LongestFrame = max(c.LongestFrame, c.step)
		if n > 1 && f.At-c.lead[0].At > hls.PartTarget { // the previous frame has turned out long
			out = append(out, c.cut(n-1, c.lead[n-1].At, false))
		}
		changed := f.Key && !f.Sound && f.Format.Picture.SPS != c.format.Picture.SPS
		if last := changed || c.endsSegment(f); last || f.At-c.lead[0].At+c.step > hls.PartTarget {
			out = append(out, c.cut(len(c.lead), f.At, last))
		}
		if changed {
			c.format.Picture, c.newTake = f.Format.Picture, true
			out[len(out)-1].EndsTake = true
		}
	}
	c.lead = append(c.lead, f)
	return out
}

// endsSegment reports whether a new segment begins with f.
func (c *Cutter) endsSegment(f encoder.Frame) bool {
	length, target := f.At-c.segment, c.Target
	if target == 0 {
		target = maxTarget
	}
	if f.Key && (length >= minTarget-min(c.step/2, jitter) || length+c.KeyInterval > target+slack) {
		return true
	}
	return length >= target-slack && length+max(jitter, c.step) > target+overrun
}

// Flush returns the rest, which ends a segment.
func (c *Cutter) Flush() []Piece {
	if len(c.lead) == 0 {
		return nil
	}
	end := c.lead[len(c.lead)-1].At + min(c.step, jitter)
	c.sound.fill(end)
	return []Piece{c.cut(len(c.lead), end, true)}
}

// cut makes a piece of the first n leading frames.
func (c *Cutter) cut(n int, end time.Duration, last bool) Piece {
	p := Piece{Format: c.format, Start: c.lead[0].At, End: end, Until: end + c.delay, PicturesEnd: end,
		Last: last, NewTake: c.newTake, sound: c.sound.take(end)}
	if c.format.HasPicture() {
		p.Pictures = c.lead[:n]
	}
	c.lead, c.newTake = slices.Clone(c.lead[n:]), false
	if last && c.Target == 0 {
		seconds := math.Ceil((end - c.segment - slack).Seconds())
		c.Target = min(max(minTarget, time.Duration(seconds)*time.Second), maxTarget)
	}
	if last {
		c.segment = end
	}
	return p
}
