package bbr

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

func TestWindowStopsAtItsLimit(t *testing.T) {
	w := newWorld(netlab.Profile{RoundTrip: 400 * ms}, 1)
	f := w.start(download)
	f.await(t, cruise)

	between(t, "window", f.Window(), MaxWindow, MaxWindow)
	between(t, "in flight", f.inFlight(), 0, MaxWindow+packetBytes)
}

// The peer acknowledges at once or after hours, and withholds any share of the packets.
func TestNoPeerDrivesItBeyondItsLimits(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 0))
		c, now := New(seed), time.Hour
		withheld, slowest := random.Float64(), 1+random.IntN(44)
		var flight []packet

		for range 200 {
			for range random.IntN(40) { // QUIC's probes ignore the window and the pace
				flight = append(flight, packet{sent: now, note: c.OnSent(now, packetBytes, int64(packetBytes*len(flight)))})
			}
			if random.IntN(4) == 0 {
				c.OnNothingToSend()
			}

			now += time.Duration(1)<<random.IntN(slowest) - 2 // a packet may be stamped before the last one left
			for range random.IntN(len(flight) + 1) {
				if p := flight[0]; random.Float64() < withheld {
					c.OnLost(p.sent, packetBytes)
				} else {
					c.OnAcked(p.sent, packetBytes, p.note)
				}
				flight = flight[1:]
			}
			c.OnAckEnd(now, int64(packetBytes*len(flight)))

			if w, r := c.Window(), c.pacer.rate; w < minPackets*smallestPacket || w > MaxWindow || !(r >= minRate && r <= 3*maxRate) {
				t.Fatalf("seed %d: window %d, pace %v", seed, w, r)
			}
		}
	}
}

func TestPacketsWithoutAFateTakeNoMemory(t *testing.T) {
	c, now := New(1), time.Hour
	allocations := testing.AllocsPerRun(1, func() {
		for range 10_000 {
			c.OnSent(now, packetBytes, 0)
			c.OnAcked(now, packetBytes, c.OnSent(now, packetBytes, packetBytes))
			now += ms
			c.OnAckEnd(now, 0)
		}
	})
	between(t, "allocations", allocations, 0, 0)
}
