package main

import "time"

// bufferLength is how far the watch page loads ahead (web/player/src/playback/player.ts).
const bufferLength = 10 * time.Second

// buffer is a player's buffer. Playback starts with the first segment, and resumes with the next one after a stall.
type buffer struct{ empty time.Time }

// add adds a segment, and reports whether playback had stalled for it.
func (b *buffer) add(now time.Time, length time.Duration) (stalled bool) {
	if now.After(b.empty) {
		stalled, b.empty = !b.empty.IsZero(), now
	}
	b.empty = b.empty.Add(length)
	return stalled
}

// room returns when the player requests the next segment.
func (b *buffer) room() time.Time { return b.empty.Add(-bufferLength) }

// playback counts the segments that reached the viewers' buffers.
type playback struct {
	segments, stalls int
	slow             int // took longer to load, with their key, than to play
}

// maxSlowPercent is the share of slow segments above which buffers are draining. They could hide that for longer than a
// measurement lasts.
const maxSlowPercent = 5

func (p *playback) add(slow, stalled bool) {
	p.segments++
	if slow {
		p.slow++
	}
	if stalled {
		p.stalls++
	}
}

// smooth reports whether playback could go on like this without stalls.
func (p playback) smooth() bool { return p.stalls == 0 && p.slow*100 <= p.segments*maxSlowPercent }
