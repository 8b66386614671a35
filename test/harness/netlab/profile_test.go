package netlab

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"
)

// delays sends packets of 1,250 bytes at regular intervals, and returns how long each took, or -1.
func delays(p Profile, seed uint64, packets int, every time.Duration) []time.Duration {
	s := Shaper{Profile: p, Random: rand.New(rand.NewPCG(seed, 0))}
	took := make([]time.Duration, packets)
	for i := range took {
		now := time.Unix(0, 0).Add(time.Duration(i) * every)
		took[i] = -1
		if arrival, ok := s.Pass(now, 1250); ok {
			took[i] = arrival.Sub(now)
		}
	}
	return took
}

func TestPacketsQueueForTheLinkUntilTheQueueIsFull(t *testing.T) {
	got := delays(Profile{Mbits: 10, RoundTrip: 100 * ms, Queue: 2 * ms}, 1, 5, 0)
	if want := []time.Duration{51 * ms, 52 * ms, 53 * ms, -1, -1}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestPolicerDropsWithoutDelay(t *testing.T) {
	got := delays(Profile{Mbits: 5, RoundTrip: 2 * ms, Policer: 1250}, 1, 7, ms)
	if want := []time.Duration{ms, ms, ms, -1, ms, -1, ms}; !slices.Equal(got, want) {
		t.Errorf("got %v, want %v", got, want)
	}
}

func TestLossHasItsShareAndItsBursts(t *testing.T) {
	const packets = 1_000_000
	for _, p := range []Profile{{Loss: 0.005}, {Loss: 0.03, Burst: 5}} {
		var lost, bursts float64
		took := delays(p, 1, packets, ms)
		for i := 1; i < packets; i++ {
			if took[i] < 0 {
				lost++
			}
			if took[i] < 0 && took[i-1] >= 0 {
				bursts++
			}
		}

		if math.Abs(lost/packets/p.Loss-1) > 0.05 || math.Abs(lost/bursts/max(p.Burst, 1)-1) > 0.05 {
			t.Errorf("%+v: %v packets lost in %v bursts", p, lost, bursts)
		}
	}
}

func TestJitterKeepsTheOrder(t *testing.T) {
	const every = 10 * ms
	took := delays(Profile{RoundTrip: 80 * ms, Jitter: 40 * ms}, 1, 1000, every)
	if least, most := slices.Min(took).Round(ms), slices.Max(took).Round(ms); least != 40*ms || most != 60*ms {
		t.Errorf("delays from %v to %v, want 40 to 60 ms", least, most)
	}

	for i := 1; i < len(took); i++ {
		if took[i]+every < took[i-1] {
			t.Fatalf("packet %d overtook the one before it", i)
		}
	}
}

func TestSeedDecidesWhichPacketsAreLost(t *testing.T) {
	run := func(seed uint64) []time.Duration { return delays(Train, seed, 1000, 10*ms) }
	if first := run(1); !slices.Equal(first, run(1)) || slices.Equal(first, run(2)) {
		t.Error("want the same run for the same seed only")
	}
}
