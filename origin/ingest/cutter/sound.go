package cutter

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/origin/ingest/encoder"
)

// maxDrift is how far the sound may be from its timestamps before blocks are added or dropped.
const maxDrift = 50 * time.Millisecond

// silence is a block of AAC without sound, by channel configuration.
var silence = map[uint8][]byte{1: {0x01, 0x18, 0x20, 0x07}, 2: {0x21, 0x10, 0x04, 0x60, 0x8c, 0x1c}}

// block is a frame of sound. Its times are in samples.
type block struct {
	at, length int64
	data       []byte
}

// soundTrack lays blocks end to end, because RTMP's milliseconds are too coarse, and browsers stall at holes.
type soundTrack struct {
	rate         int
	length, next int64
	silence      []byte
	inStep       bool
	blocks       []block
}

func newSoundTrack(f encoder.Format, start time.Duration) soundTrack {
	t := soundTrack{rate: f.Sound.SampleRate, length: 1024, silence: silence[f.Sound.ChannelConfig]}
	if f.Sound.FrameLengthFlag {
		t.length = 960
	}
	t.next = ticks(start, t.rate)
	return t
}

func (t *soundTrack) add(f encoder.Frame) {
	late, tolerated := ticks(f.At, t.rate)-t.next, t.length/2
	if t.inStep {
		tolerated = max(tolerated, ticks(maxDrift, t.rate))
	}
	if late < -tolerated {
		t.inStep = false
		return
	}
	if late > tolerated {
		t.fill(f.At)
	}
	t.blocks = append(t.blocks, block{t.next, t.length, f.Data})
	t.next, t.inStep = t.next+t.length, true
}

// fill adds silence up to a time. With more than two channels, it lengthens the previous block instead.
func (t *soundTrack) fill(until time.Duration) {
	for ; t.next+t.length/2 < ticks(until, t.rate); t.next += t.length {
		if t.silence != nil {
			t.blocks = append(t.blocks, block{t.next, t.length, t.silence})
		} else if n := len(t.blocks); n > 0 {
			t.blocks[n-1].length += t.length
		}
	}
}

// take removes the blocks that lie mostly before a time.
func (t *soundTrack) take(end time.Duration) (taken []block) {
	n := 0
	for n < len(t.blocks) && t.blocks[n].at+t.length/2 < ticks(end, t.rate) {
		n++
	}
	taken, t.blocks = t.blocks[:n], slices.Clone(t.blocks[n:])
	return taken
}

func ticks(d time.Duration, rate int) int64 { return d.Milliseconds() * int64(rate) / 1000 }
