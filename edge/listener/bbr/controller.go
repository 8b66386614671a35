package bbr

import "time"

const (
	// MaxWindow limits the bytes in flight, which the sender must keep. It allows 330 Mbit/s at a round trip of 200 ms.
	MaxWindow = 8 << 20

	initialPackets = 32 // as with quic-go's Reno
	minPackets     = 4
	smallestPacket = 1200

	// shortestRound stands in for shorter round trips. These are decided by the hosts' schedulers, not by the path.
	shortestRound = 5 * time.Millisecond

	yieldGain  = 0.85
	yieldTrips = 4 // after a loss
)

// Controller decides how much may be sent on one path, and when. Sizes are in bytes, and times count from any start.
// It is not safe for concurrent use.
type Controller struct {
	// What is known of the path.
	sampler   sampler
	bandwidth bandwidth
	rtt       minRTT
	bunching  bunching
	losses    losses

	machine

	// What follows from it.
	packetSize int64
	window     int64
	pacer      pacer

	lostAt  time.Duration // when the latest lost packet was sent
	starved bool          // there has been nothing to send since the last packet
}

// New returns a controller for an unknown path. The seed keeps connections from probing in step.
func New(seed uint64) *Controller {
	c := &Controller{packetSize: smallestPacket, window: initialPackets * smallestPacket, starved: true}
	c.random.Seed(seed, 0)
	c.setPace(gains[startup].pace)
	return c
}

// Window returns how many bytes may be in flight.
func (c *Controller) Window() int64 {
	if c.phase == probeRTT {
		return min(c.window, c.drainedWindow())
	}
	return c.window
}

// NextSend returns when the next packet may leave.
func (c *Controller) NextSend() time.Duration { return c.pacer.nextSend() }

// Bandwidth returns the highest recent delivery rate in bytes a second, or 0 until enough was sent to tell.
func (c *Controller) Bandwidth() float64 {
	if c.sampler.delivered < 4*initialPackets*c.packetSize {
		return 0
	}
	return float64(c.bandwidth.best)
}

// SetPacketSize sets the size of a full packet.
func (c *Controller) SetPacketSize(bytes int64) {
	c.packetSize = bytes
	if !c.foundLimit {
		c.window = max(c.window, initialPackets*bytes)
	}
}

// OnNothingToSend reports that a packet was allowed, but there was no data for it.
func (c *Controller) OnNothingToSend() { c.starved = true }

// OnSent reports a packet that must be acknowledged, and what was in flight before it. The result is for OnAcked.
func (c *Controller) OnSent(now time.Duration, bytes, inFlight int64) [4]int64 {
	// A stream also runs dry between two writes of one response. That is no pause, because the pacer makes up for it.
	paused := c.starved && (inFlight == 0 || c.pacer.stoodIdle(now))
	c.starved = false

	if paused || c.phase == probeRTT {
		c.sampler.markLimited(inFlight)
	}
	if paused && inFlight == 0 {
		c.bunching.restart(now)
		c.pacer.restart(now, c.packetSize)
	}

	c.pacer.sent(now, bytes)
	drainedInPause := paused && inFlight <= c.pipe(1)
	unqueued := inFlight == 0 || drainedInPause
	return c.sampler.sent(now, inFlight, unqueued).pack()
}

// OnLost reports a lost packet. Packets that are given up for other reasons need no report.
func (c *Controller) OnLost(sent time.Duration, bytes int64) {
	c.losses.add(sent, bytes)
	c.lostInPhase, c.lostAt = true, sent
}

// OnAcked reports one packet of an acknowledgement. They must come in the order in which they were sent.
func (c *Controller) OnAcked(sent time.Duration, bytes int64, packed [4]int64) {
	c.sampler.acked(sent, bytes, unpack(packed))
}

// OnAckEnd follows the calls of OnLost and OnAcked for one acknowledgement.
func (c *Controller) OnAckEnd(now time.Duration, inFlight int64) {
	s, ok := c.sampler.take(now)
	if !ok {
		return
	}

	c.rtt.add(now, s)
	c.bandwidth.add(s)
	c.bunching.add(now, s, c.bandwidth.best)
	if carried, heavy := c.losses.judge(now, s, c.bandwidth.best, c.toleratedLoss()); heavy {
		c.answerHeavyLoss(now, carried)
	}

	c.advance(now, s, inFlight)
	c.setPace(c.paceGain(s, inFlight))
	c.setWindow(s.acked)
}

// roundTrip is the time that a round takes without a queue.
func (c *Controller) roundTrip() time.Duration { return max(c.rtt.least(), shortestRound) }

// pipe returns a multiple of the bandwidth-delay product, with room for the bursts that both hosts hold.
func (c *Controller) pipe(gain float64) int64 {
	return (rate(gain) * c.bandwidth.best).bytesIn(c.roundTrip()) + 2*c.pacer.burst
}

// drainedWindow is so small that it leaves no queue.
func (c *Controller) drainedWindow() int64 {
	return max(c.bandwidth.best.bytesIn(c.roundTrip())/2, minPackets*c.packetSize)
}

// paceGain makes a cruising sender yield while it keeps packets in a queue that has lately dropped some. Alone on the
// path, that only drains the queue. In company, it leaves room for senders that take each loss for congestion.
func (c *Controller) paceGain(s sample, inFlight int64) float64 {
	steady := c.phase == cruise || c.phase == backOff
	lostLately := s.sent-c.lostAt <= yieldTrips*c.roundTrip()
	if !steady || !lostLately {
		return gains[c.phase].pace
	}

	needed := c.bandwidth.best.bytesIn(c.roundTrip()) + c.bunching.allowance(c.bandwidth.best)/2
	if s.rtt > c.roundTrip()+burstTime && inFlight+s.acked > needed {
		return yieldGain
	}
	return gains[c.phase].pace
}

func (c *Controller) setPace(gain float64) {
	estimate := c.bandwidth.best
	if !c.foundLimit { // the handshake and small responses say nothing about the path
		estimate = max(estimate, rateOf(initialPackets*c.packetSize, max(c.rtt.least(), time.Millisecond)))
	}
	c.pacer.set(rate(gain)*estimate, c.packetSize)
}

// setWindow moves the window to its target. It grows only by what has arrived.
func (c *Controller) setWindow(acked int64) {
	target := c.pipe(gains[c.phase].window) + c.bunching.allowance(c.bandwidth.best)
	if !c.foundLimit {
		target = max(target+initialPackets*c.packetSize, c.window)
	}
	c.window = max(min(c.window+acked, target, MaxWindow), minPackets*c.packetSize)
}
