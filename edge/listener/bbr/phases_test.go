package bbr

import (
	"cmp"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

var clean = netlab.Profile{Mbits: 10, RoundTrip: 60 * ms, Queue: 300 * ms}

// simulate runs a test with several seeds.
func simulate(t *testing.T, p netlab.Profile, test func(*testing.T, *world)) {
	for seed := range uint64(3) {
		t.Run(fmt.Sprint(p.Name, " seed ", seed), func(t *testing.T) { test(t, newWorld(p, seed)) })
	}
}

func between[T cmp.Ordered](t *testing.T, what string, got, least, most T) {
	t.Helper()
	if !(got >= least && got <= most) { // also for NaN
		t.Errorf("%s: %v, want %v to %v", what, got, least, most)
	}
}

// await runs until the flow is in a phase, and returns how long that took.
func (f *flow) await(t *testing.T, p phase) time.Duration {
	t.Helper()
	start := f.now
	for f.phase != p {
		if f.run(tick); f.now-start > time.Minute {
			t.Fatalf("in phase %d, and never in %d", f.phase, p)
		}
	}
	return f.now - start
}

func TestStartupFindsTheBandwidthAndDrainEmptiesItsQueue(t *testing.T) {
	for _, mbits := range []float64{3, 10, 100} {
		simulate(t, netlab.Profile{Mbits: mbits, RoundTrip: 100 * ms, Queue: time.Second}, func(t *testing.T, w *world) {
			f := w.start(download)
			between(t, "startup", f.await(t, drain), 300*ms, 2*time.Second)
			between(t, "estimate", f.estimate()/mbits, 0.95, 1.05)

			f.await(t, cruise)
			w.run(100 * ms)
			between(t, "queue", w.down.MeanWait(), 0, 30*ms)
		})
	}
}

func TestStartupEndsAlthoughTheStreamRunsDryBetweenWrites(t *testing.T) {
	simulate(t, clean, func(t *testing.T, w *world) {
		between(t, "startup", w.start(habits{segment: endless, write: 11}).await(t, drain), 0, 2*time.Second)
	})
}

func TestSmallResponsesNeitherEndStartupNorInflateTheWindow(t *testing.T) {
	simulate(t, clean, func(t *testing.T, w *world) {
		f := w.start(habits{segment: 3, every: 100 * ms})
		w.run(20 * time.Second)
		if !slices.Equal(f.phases, []phase{startup}) {
			t.Errorf("phases %v", f.phases)
		}
		between(t, "packets in the window", f.Window()/packetBytes, initialPackets, 2*initialPackets)
	})
}

func TestProbesCycleAndKeepTheQueueShort(t *testing.T) {
	simulate(t, clean, func(t *testing.T, w *world) {
		f := w.start(download)
		f.await(t, cruise)
		w.run(3 * time.Second)

		for i, p := range f.phases {
			if p != []phase{cruise, probeUp, probeDown}[i%3] {
				t.Fatalf("phases %v", f.phases)
			}
		}
		between(t, "cycles", len(f.phases)/3, 4, 8)
		between(t, "Mbit/s", f.mbits(), 9.8, 10.1)
		between(t, "queue", w.down.MeanWait(), 0, 30*ms)
	})
}

func TestProbeRTTEndsEvenIfThePathHoldsLessThanTheSmallestWindow(t *testing.T) {
	for _, p := range []netlab.Profile{clean, {Mbits: 0.5, RoundTrip: 4 * ms, Queue: time.Second}} {
		simulate(t, p, func(t *testing.T, w *world) {
			f := w.start(download)
			f.await(t, probeRTT)
			between(t, "probe", f.await(t, cruise), probeRTTTime, 3*probeRTTTime)
			between(t, "time to the next", f.await(t, probeRTT), rttPeriod, rttPeriod+time.Second)
		})
	}
}

func TestLongerRouteRenewsTheShortestRoundTrip(t *testing.T) {
	for _, h := range []habits{download, segments} {
		simulate(t, clean, func(t *testing.T, w *world) {
			f := w.start(h)
			w.run(3 * time.Second)

			w.change(netlab.Profile{Mbits: 10, RoundTrip: 200 * ms, Queue: 300 * ms})
			w.run(15 * time.Second)
			between(t, "round trip", f.rtt.least(), 200*ms, 210*ms)
			between(t, "estimate", f.estimate(), 9.5, 10.5)
		})
	}
}

func TestProbesDoNotHurryBehindTheQueueOfOthers(t *testing.T) {
	simulate(t, netlab.Profile{Mbits: 2, RoundTrip: 20 * ms, Queue: time.Second}, func(t *testing.T, w *world) {
		f := w.start(download)
		w.run(2 * time.Second)

		// In a queue that others keep full, each probe gains something without a longer round trip.
		w.change(netlab.Profile{Mbits: 100, RoundTrip: 300 * ms, Queue: time.Second})
		w.run(15 * time.Second)
		for range 3 {
			f.await(t, probeDown)
			between(t, "time to the next probe", f.await(t, probeUp), 2*cruiseTrips*300*ms, 10*time.Second)
		}
	})
}

func TestPausesKeepTheEstimateAndReplaceProbeRTT(t *testing.T) {
	simulate(t, clean, func(t *testing.T, w *world) {
		f := w.start(habits{segment: 1000, every: 2 * time.Second})
		w.run(4 * time.Second)

		for _, h := range []habits{f.habits, {segment: 1, every: 200 * ms}, {segment: 1000, every: 20 * time.Second}} {
			f.habits = h
			w.run(22 * time.Second)
			between(t, "estimate", f.estimate(), 9.5, 10.5)
			if slices.Contains(f.phases, probeRTT) {
				t.Errorf("%+v: phases %v", h, f.phases)
			}
		}
		between(t, "Mbit/s after the long pause", f.mbits(), 9.2, 10)
	})
}

func TestShowThatAlwaysHasPartsInFlightIsNotHeldBack(t *testing.T) {
	simulate(t, netlab.Profile{Mbits: 10, RoundTrip: 250 * ms, Queue: 300 * ms}, func(t *testing.T, w *world) {
		f := w.start(habits{segment: 50, every: 200 * ms, live: true})
		w.run(30 * time.Second)
		if slices.Contains(f.phases, probeRTT) {
			t.Errorf("phases %v", f.phases)
		}
		between(t, "packets", f.delivered, 7350, 7500)
	})
}

func TestPolicerMakesItBackOff(t *testing.T) {
	simulate(t, netlab.Profile{Mbits: 4, RoundTrip: 60 * ms, Policer: 500e3}, func(t *testing.T, w *world) {
		f := w.start(download)
		between(t, "time to notice", f.await(t, backOff), 0, time.Second)
		w.run(time.Second)
		between(t, "estimate", f.estimate(), 3.5, 4.4)

		w.run(20 * time.Second)
		between(t, "Mbit/s", f.mbits(), 3.8, 4.1)
		between(t, "loss", w.down.LossShare(), 0, heavyLoss)
	})
}
