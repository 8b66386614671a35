package bbr

import "time"

const (
	// Packets leave in bursts of burstTime, because each burst costs a timer and a system call.
	burstTime       = 4 * time.Millisecond
	minBurstPackets = 2
	maxBurst        = 128 << 10
	// restartPackets may leave at once after a pause, so that keys and playlists never wait.
	restartPackets = 10
	// lateness is how late a burst may be without lowering the rate. The timers of a busy edge are not punctual.
	lateness = 4 * time.Millisecond
)

// pacer spreads packets over time.
type pacer struct {
	rate  rate
	burst int64
	left  int64         // of the current burst
	last  time.Duration // when the latest packet left
	due   time.Duration // when all that was sent would have left at an even rate
}

func (p *pacer) set(r rate, packetSize int64) {
	p.rate = max(r, minRate)
	p.burst = min(max(p.rate.bytesIn(burstTime), minBurstPackets*packetSize), maxBurst)
}

func (p *pacer) nextSend() time.Duration {
	if p.left > 0 {
		return 0
	}
	return p.due
}

// stoodIdle reports whether more time has gone unused than a burst can make up for.
func (p *pacer) stoodIdle(now time.Duration) bool { return now > max(p.due, p.last)+lateness }

func (p *pacer) restart(now time.Duration, packetSize int64) {
	if now >= p.due {
		p.due, p.left = now, max(p.burst, restartPackets*packetSize)
	}
}

func (p *pacer) sent(now time.Duration, bytes int64) {
	if p.left <= 0 {
		p.left = p.burst
	}
	p.left, p.last = p.left-bytes, now
	p.due = max(p.due, now-lateness) + p.rate.timeFor(bytes)
}
