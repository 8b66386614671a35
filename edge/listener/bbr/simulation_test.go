package bbr

import (
	"math"
	"math/rand/v2"
	"time"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

const (
	ms          = time.Millisecond
	packetBytes = 1400
	tick        = ms // as coarse as Go's timers
	ackDelay    = 25 * ms
	endless     = math.MaxInt
)

// world is a bottleneck with flows, in simulated time.
type world struct {
	now      time.Duration
	random   *rand.Rand
	down, up netlab.Shaper
	flows    []*flow
}

func newWorld(p netlab.Profile, seed uint64) *world {
	random := rand.New(rand.NewPCG(seed, 0))
	w := &world{now: time.Hour, random: random, down: netlab.Shaper{Random: random}, up: netlab.Shaper{Random: random}}
	w.change(p)
	return w
}

func (w *world) change(p netlab.Profile) { w.down.Profile, w.up.Profile = p, p }

// run lets time pass. Afterwards, all counters are about this time alone.
func (w *world) run(d time.Duration) {
	w.down.Traffic = netlab.Traffic{}
	for _, f := range w.flows {
		f.delivered, f.busy, f.phases = 0, 0, []phase{f.phase}
	}

	for end := w.now + d; w.now < end; w.now += tick {
		first := w.random.IntN(len(w.flows)) // it has the best chance in a full queue
		for i := range w.flows {
			w.flows[(first+i)%len(w.flows)].step()
		}
	}
}

// pass returns when a packet arrives, or 0 for never.
func (w *world) pass(link *netlab.Shaper, bytes int) time.Duration {
	arrival, arrives := link.Pass(time.Unix(0, int64(w.now)), bytes)
	if !arrives {
		return 0
	}
	return time.Duration(arrival.UnixNano())
}

// habits are those of a sender and its receiver.
type habits struct {
	segment  int           // packets in a response; the next is requested when they have arrived
	every    time.Duration // but no more often than this
	live     bool          // responses do not wait for the one before
	write    int           // if set, the stream runs dry for a tick after this many packets
	ackEvery int           // packets; 2 if not set
	bunch    time.Duration // if set, acknowledgements arrive only at its multiples
}

var (
	download = habits{segment: endless}
	segments = habits{segment: 1000}
)

type packet struct {
	number        int
	sent, arrives time.Duration
	note          [4]int64
}

// ack covers all packets that have arrived, up to a number.
type ack struct {
	largest int
	arrives time.Duration
}

// flow sends and recovers as QUIC does, as far as a controller can tell.
type flow struct {
	*Controller
	habits
	*world

	unsent, number     int
	requested, probeAt time.Duration
	lastRTT, timeout   time.Duration
	timedOut           bool // until the next acknowledgement, QUIC's timer decides what is sent
	flight, arriving   []packet

	unacked, largest int
	ackAt            time.Duration
	acks             []ack

	delivered int
	busy      time.Duration // with a response under way, and the controller in charge
	phases    []phase
}

func (w *world) start(h habits) *flow {
	f := &flow{Controller: New(w.random.Uint64()), habits: h, world: w}
	f.SetPacketSize(packetBytes)
	w.flows = append(w.flows, f)

	f.lastRTT = w.down.RoundTrip // of the handshake
	sent := w.now - f.lastRTT
	f.OnAcked(sent, packetBytes, f.OnSent(sent, packetBytes, 0))
	f.OnNothingToSend()
	f.OnAckEnd(w.now, 0)
	return f
}

// mbits is the goodput while responses were under way.
func (f *flow) mbits() float64 { return float64(8*packetBytes*f.delivered) / 1e6 / f.busy.Seconds() }

func (f *flow) estimate() float64 { return 8 * f.Bandwidth() / 1e6 }

func (f *flow) inFlight() int64 { return int64(packetBytes * len(f.flight)) }

func (f *flow) step() {
	f.receive()
	for ; len(f.acks) > 0 && f.acks[0].arrives <= f.now; f.acks = f.acks[1:] {
		f.readAck(f.acks[0])
	}

	if f.unsent == 0 && (len(f.flight) == 0 || f.live) && f.now >= f.requested+f.every {
		f.unsent, f.requested = f.segment, f.now
	}
	if (f.unsent > 0 || len(f.flight) > 0) && !f.timedOut {
		f.busy += tick
	}

	if len(f.flight) > 0 && f.now >= f.probeAt { // quic-go repeats the oldest packets without a report
		f.timeout, f.timedOut = 2*f.timeout, true
		for range 2 {
			f.flight = f.flight[1:]
			f.transmit()
		}
	}
	f.send()
}

func (f *flow) send() {
	for f.inFlight() < f.Window() && f.NextSend() <= f.now {
		if f.unsent == 0 {
			f.OnNothingToSend()
			return
		}

		f.unsent, f.timeout = f.unsent-1, 2*f.lastRTT+ackDelay+f.bunch
		f.transmit()
		if f.write > 0 && f.number%f.write == 0 {
			f.OnNothingToSend()
			return
		}
	}
}

func (f *flow) transmit() {
	f.number++
	p := packet{f.number, f.now, f.pass(&f.down, packetBytes), f.OnSent(f.now, packetBytes, f.inFlight())}
	f.flight, f.probeAt = append(f.flight, p), f.now+f.timeout
	if p.arrives > 0 {
		f.arriving = append(f.arriving, p)
	}
}

func (f *flow) receive() {
	for ; len(f.arriving) > 0 && f.arriving[0].arrives <= f.now; f.arriving = f.arriving[1:] {
		if f.unacked == 0 {
			f.ackAt = f.now + ackDelay
		}
		afterGap := f.arriving[0].number > f.largest+1
		f.unacked, f.largest = f.unacked+1, f.arriving[0].number
		if afterGap || f.unacked >= max(f.ackEvery, 2) {
			f.sendAck()
		}
	}

	if f.unacked > 0 && f.now >= f.ackAt {
		f.sendAck()
	}
}

func (f *flow) sendAck() {
	f.unacked = 0
	if arrives := f.pass(&f.up, 80); arrives > 0 {
		f.acks = append(f.acks, ack{f.largest, arrives.Truncate(f.bunch) + f.bunch})
	}
}

func (f *flow) readAck(a ack) {
	f.timedOut = false
	for ; len(f.flight) > 0 && f.flight[0].number <= a.largest; f.flight = f.flight[1:] {
		if p := f.flight[0]; p.arrives == 0 {
			f.OnLost(p.sent, packetBytes)
			f.unsent++
		} else {
			f.OnAcked(p.sent, packetBytes, p.note)
			f.delivered, f.lastRTT = f.delivered+1, f.now-p.sent
			f.probeAt = max(f.probeAt, f.now+f.lastRTT)
		}
	}

	f.OnAckEnd(f.now, f.inFlight())
	if f.phase != f.phases[len(f.phases)-1] {
		f.phases = append(f.phases, f.phase)
	}
}
