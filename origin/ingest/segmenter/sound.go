package segmenter

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
	"github.com/streamgate/streamgate/origin/ingest/filler"
)

// maxDrift is how far the sound may be from its timestamps before blocks are added or dropped.
const maxDrift = 50 * time.Millisecond

// MaxSurplus is how much sound may be dropped without a warning, to follow a sound card whose clock is fast.
const MaxSurplus = 250 * time.Millisecond

// block is a frame of sound. Its time is in samples.
type block struct {
	at   int64
	data []byte
}

// soundTrack lays the blocks of one format end to end, because RTMP's milliseconds are too coarse, and browsers stall
// at holes.
type soundTrack struct {
	format       encoder.Sound
	since        time.Duration // the time of its first frame
	length, next int64
	silentUntil  int64 // the end of the latest silence that was added
	silence      []byte
	catchingUp   bool // it drops blocks until they are on time
	blocks       []block
}

func newSoundTrack(format encoder.Sound, start time.Duration) *soundTrack {
	first := ticks(start, format.SampleRate)
	return &soundTrack{format: format, since: start, length: filler.BlockSamples(format),
		silence: filler.Silence(format), next: first, silentUntil: first}
}

// fate is what becomes of a block.
type fate int

const (
	kept    fate = iota
	tooLate      // silence has taken its place
	surplus      // the blocks before it have lasted longer than their timestamps said
)

func (t *soundTrack) add(f encoder.Frame) fate {
	at := ticks(f.At, t.format.SampleRate)
	tolerated := t.length / 2
	if !t.catchingUp {
		tolerated = max(tolerated, ticks(maxDrift, t.format.SampleRate))
	}
	t.catchingUp = at < t.next-tolerated
	switch {
	case t.catchingUp && at < t.silentUntil:
		return tooLate
	case t.catchingUp:
		return surplus
	case at > t.next+tolerated, t.next == t.silentUntil: // at the start or after silence, it can be exact
		t.fill(f.At)
	}
	t.blocks = append(t.blocks, block{t.next, f.Data})
	t.next += t.length
	return kept
}

// fill adds silence up to a time.
func (t *soundTrack) fill(until time.Duration) {
	for t.next+t.length/2 < ticks(until, t.format.SampleRate) {
		t.blocks = append(t.blocks, block{t.next, t.silence})
		t.next += t.length
		t.silentUntil = t.next
	}
}

// take removes the blocks that lie mostly before a time.
func (t *soundTrack) take(end time.Duration) (taken []block) {
	n := 0
	for n < len(t.blocks) && t.blocks[n].at+t.length/2 < ticks(end, t.format.SampleRate) {
		n++
	}
	taken, t.blocks = t.blocks[:n], slices.Clone(t.blocks[n:])
	return taken
}

// end returns when the last block ends.
func (t *soundTrack) end() time.Duration { return t.duration(t.next) }

func (t *soundTrack) duration(samples int64) time.Duration {
	return time.Duration(samples*1_000_000/int64(t.format.SampleRate)) * time.Microsecond
}

func ticks(d time.Duration, rate int) int64 { return d.Microseconds() * int64(rate) / 1_000_000 }
