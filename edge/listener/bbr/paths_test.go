package bbr

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/test/harness/netlab"
)

func TestRandomLossLeavesTheLineFull(t *testing.T) {
	lossy := netlab.Profile{Name: "3 %", Mbits: 20, RoundTrip: 100 * ms, Queue: 100 * ms, Loss: 0.03}
	for _, p := range append([]netlab.Profile{lossy}, netlab.Profiles...) {
		simulate(t, p, func(t *testing.T, w *world) {
			f := w.start(habits{segment: endless, ackEvery: 10}) // as Chromium does
			w.run(3 * time.Second)
			w.run(time.Duration(400/p.Mbits) * time.Second) // 50 MB
			between(t, "share of the line", f.mbits()/p.Mbits, 0.88, 1.02)
		})
	}
}

func TestBunchedAcknowledgementsLeaveTheLineFull(t *testing.T) {
	simulate(t, netlab.Profile{Mbits: 30, RoundTrip: 6 * ms, Queue: 100 * ms}, func(t *testing.T, w *world) {
		f := w.start(habits{segment: endless, bunch: 50 * ms})
		w.run(2 * time.Second)
		w.run(5 * time.Second)
		between(t, "Mbit/s", f.mbits(), 28, 30.5)
		between(t, "estimate", f.estimate(), 28, 36)
	})
}

func TestRateFallsToATenthAndReturns(t *testing.T) {
	for queue, patience := range map[time.Duration]time.Duration{100 * ms: time.Second, 3 * time.Second: 8 * time.Second} {
		fast := netlab.Profile{Name: queue.String(), Mbits: 20, RoundTrip: 60 * ms, Queue: queue}
		slow := fast
		slow.Mbits = 2

		simulate(t, fast, func(t *testing.T, w *world) {
			f := w.start(download)
			w.run(3 * time.Second)

			w.change(slow)
			w.run(patience)
			w.run(5 * time.Second)
			between(t, "Mbit/s", f.mbits(), 1.8, 2.1)
			between(t, "loss", w.down.LossShare(), 0, 0.02)
			between(t, "queue", w.down.MeanWait(), 0, 100*ms)

			w.change(fast)
			w.run(3 * time.Second)
			between(t, "estimate afterwards", f.estimate(), 19, 21)
		})
	}
}

func TestFallenRateIsNoticedEvenIfSegmentsFitIntoTheWindow(t *testing.T) {
	simulate(t, netlab.Profile{Mbits: 20, RoundTrip: 100 * ms, Queue: time.Second}, func(t *testing.T, w *world) {
		f := w.start(habits{segment: 1000, every: 2 * time.Second})
		w.run(6 * time.Second)

		w.change(netlab.Profile{Mbits: 2, RoundTrip: 100 * ms, Queue: time.Second})
		f.segment = 150
		w.run(12 * time.Second)
		between(t, "estimate", f.estimate(), 1.7, 2.2)
	})
}

func TestTunnelCostsNoSpeedAfterwards(t *testing.T) {
	simulate(t, clean, func(t *testing.T, w *world) {
		f := w.start(download)
		w.run(2 * time.Second)

		w.change(netlab.Profile{Loss: 1})
		w.run(4 * time.Second)
		between(t, "packets sent into the tunnel", w.down.Packets, 1, 150)

		w.change(clean)
		w.run(3 * time.Second) // until QUIC's next probe
		w.run(time.Second)
		between(t, "Mbit/s", f.mbits(), 9, 10.1)
	})
}

func TestLatecomerGetsItsShare(t *testing.T) {
	for _, queue := range []time.Duration{20 * ms, 100 * ms, 500 * ms} {
		simulate(t, netlab.Profile{Name: queue.String(), Mbits: 10, RoundTrip: 60 * ms, Queue: queue}, func(t *testing.T, w *world) {
			first := w.start(download)
			w.run(3 * time.Second)
			second := w.start(download)
			w.run(5 * time.Second)

			w.run(30 * time.Second)
			between(t, "the first's Mbit/s", first.mbits(), 4, 6)
			between(t, "the second's Mbit/s", second.mbits(), 4, 6)
			between(t, "loss", w.down.LossShare(), 0, 0.04)
		})
	}
}
