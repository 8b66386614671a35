package bbr

import "time"

// note is the sampler's state at the time when a packet was sent.
type note struct {
	delivered   int64
	deliveredAt time.Duration
	flightStart time.Duration
	flags       int64
}

const (
	limitedFlag = 1 << iota
	unqueuedFlag
)

func (n note) pack() [4]int64 {
	return [4]int64{n.delivered, int64(n.deliveredAt), int64(n.flightStart), n.flags}
}

func unpack(n [4]int64) note { return note{n[0], time.Duration(n[1]), time.Duration(n[2]), n[3]} }

// sample is what one acknowledgement says about the path.
type sample struct {
	acked    int64
	sent     time.Duration // when its newest packet left
	rtt      time.Duration
	rate     rate
	unqueued bool // one of its packets met no queue of our own

	endsRound     bool // a packet has arrived that was sent after the round began
	endsFullRound bool // also, the round has shown the limit of the path rather than of the sender
}

// sampler measures the delivery rate over the flight of each packet, and counts rounds.
type sampler struct {
	delivered    int64
	deliveredAt  time.Duration
	flightStart  time.Duration // when the packet left that was acknowledged last
	limitedUntil int64         // until more is delivered, flights include a pause of the sender
	unqueuedRTT  time.Duration // the latest

	roundDelivered int64
	roundStart     time.Duration
	roundIsFull    bool

	next   sample // of the acknowledgement that is being read
	newest note
}

func (s *sampler) markLimited(inFlight int64) { s.limitedUntil = s.delivered + inFlight }

func (s *sampler) startRound(now time.Duration) {
	s.roundDelivered = s.delivered
	s.roundStart = now
	s.roundIsFull = false
}

func (s *sampler) sent(now time.Duration, inFlight int64, unqueued bool) note {
	if inFlight == 0 {
		s.deliveredAt, s.flightStart = now, now
	}

	var flags int64
	if unqueued {
		flags |= unqueuedFlag
	}
	if s.delivered <= s.limitedUntil {
		flags |= limitedFlag
	}
	return note{s.delivered, s.deliveredAt, s.flightStart, flags}
}

func (s *sampler) acked(sent time.Duration, bytes int64, n note) {
	s.next.acked += bytes
	s.next.unqueued = s.next.unqueued || n.flags&unqueuedFlag != 0
	s.next.sent, s.newest = sent, n
}

// take completes the sample. It returns false if the acknowledgement had no news.
func (s *sampler) take(now time.Duration) (sample, bool) {
	out, then := s.next, s.newest
	if out.acked == 0 {
		return out, false
	}
	s.next = sample{}
	s.delivered += out.acked
	s.deliveredAt = now
	s.flightStart = out.sent

	// Acknowledgements that come in a bunch must not suggest that data arrived faster than it was sent.
	out.rtt = max(now-out.sent, time.Microsecond)
	out.rate = rateOf(s.delivered-then.delivered, max(now-then.deliveredAt, out.sent-then.flightStart, out.rtt))

	// A segment that fits into the window still shows the path's limit, if it spends most of its time in its own queue.
	if out.unqueued {
		s.unqueuedRTT = max(out.rtt, shortestRound)
	}
	queued := out.rtt > 4*s.unqueuedRTT && s.delivered-then.delivered > initialPackets*smallestPacket

	s.roundIsFull = s.roundIsFull || then.flags&limitedFlag == 0 || queued
	if then.delivered >= s.roundDelivered && now-s.roundStart >= shortestRound {
		out.endsRound, out.endsFullRound = true, s.roundIsFull
		s.startRound(now)
	}
	return out, true
}
