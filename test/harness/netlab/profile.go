package netlab

import (
	"math/rand/v2"
	"time"
)

// Profile describes the connection between two regions, alike for both directions and for all protocols. The zero
// Profile is a perfect connection.
type Profile struct {
	Name      string
	Mbits     float64 // per second, of Ethernet frames; 0 for no limit
	RoundTrip time.Duration
	Queue     time.Duration // a packet that would wait longer for the link is dropped
	Jitter    time.Duration // the most that is added to a round trip; packets keep their order
	Loss      float64       // share of packets that are lost at random, from 0 to 1
	Burst     float64       // mean number of packets that are lost in a row; 0 for independent losses
	Policer   int           // if set, nothing queues: this many bytes may exceed Mbits, and further ones are dropped
}

const ms = time.Millisecond

// Typical connections.
var (
	Cable            = Profile{Name: "cable", Mbits: 50, RoundTrip: 20 * ms, Queue: 100 * ms}
	WiFi             = Profile{Name: "Wi-Fi", Mbits: 30, RoundTrip: 30 * ms, Queue: 100 * ms, Jitter: 20 * ms, Loss: 0.005, Burst: 3}
	Mobile           = Profile{Name: "mobile", Mbits: 10, RoundTrip: 80 * ms, Queue: 300 * ms, Jitter: 40 * ms, Loss: 0.01}
	Train            = Profile{Name: "train", Mbits: 3, RoundTrip: 150 * ms, Queue: 500 * ms, Jitter: 100 * ms, Loss: 0.03, Burst: 5}
	Intercontinental = Profile{Name: "intercontinental", Mbits: 100, RoundTrip: 150 * ms, Queue: 150 * ms, Loss: 0.005}

	Profiles = []Profile{Cable, WiFi, Mobile, Train, Intercontinental}
)

// Traffic counts the packets in one direction.
type Traffic struct {
	Packets, Lost int64
	Waited        time.Duration // in the queue, by those that arrived
}

// LossShare is from 0 to 1.
func (t Traffic) LossShare() float64 { return float64(t.Lost) / float64(max(t.Packets, 1)) }

// MeanWait is the queueing delay of a packet.
func (t Traffic) MeanWait() time.Duration { return t.Waited / time.Duration(max(t.Packets-t.Lost, 1)) }

// Shaper decides the fate of the packets in one direction. With the same seed, the same packets in the sequence are
// lost at random. It reads no clock, and is not safe for concurrent use.
type Shaper struct {
	Profile
	Traffic
	Random *rand.Rand

	inBurst bool
	idle    time.Time // when the link has sent all that is queued
	arrival time.Time // of the latest packet
}

// Pass returns when a packet that is sent now arrives, or false if it never does.
func (s *Shaper) Pass(now time.Time, bytes int) (time.Time, bool) {
	lost := s.loses()
	jitter := time.Duration(s.Random.Float64() * float64(s.Jitter/2))

	s.Packets++
	sent, fits := s.transmit(now, bytes)
	if lost || !fits {
		s.Lost++
		return time.Time{}, false
	}

	s.Waited += sent.Sub(now)
	s.arrival = later(s.arrival, sent.Add(s.RoundTrip/2+jitter))
	return s.arrival, true
}

// transmit returns when a packet has passed the bottleneck, or false if there is no room for it.
func (s *Shaper) transmit(now time.Time, bytes int) (time.Time, bool) {
	if s.Mbits == 0 {
		return now, true
	}

	room := s.Queue
	if s.Policer > 0 {
		room = s.timeFor(s.Policer)
	}
	if s.idle.Sub(now) > room {
		return now, false
	}

	s.idle = later(s.idle, now).Add(s.timeFor(bytes))
	if s.Policer > 0 {
		return now, true
	}
	return s.idle, true
}

func (p Profile) timeFor(bytes int) time.Duration {
	return time.Duration(float64(8*bytes) / p.Mbits * float64(time.Microsecond))
}

// loses draws the next loss. Bursts follow Gilbert's model with two states, one of which loses everything.
func (s *Shaper) loses() bool {
	chance := s.Loss
	switch {
	case s.Burst <= 1 || s.Loss >= 1:
	case s.inBurst:
		chance = 1 - 1/s.Burst
	default:
		chance = s.Loss / (1 - s.Loss) / s.Burst
	}

	s.inBurst = s.Random.Float64() < chance
	return s.inBurst
}

func later(a, b time.Time) time.Time {
	if a.After(b) {
		return a
	}
	return b
}
