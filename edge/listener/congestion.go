package listener

import (
	"math/rand/v2"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/quic-go/quic-go"

	"github.com/streamgate/streamgate/edge/listener/bbr"
)

// controller must be spelled exactly as in deploy/quic/hook.patch.
type controller = interface {
	Window() int64
	NextSend() time.Duration
	SetPacketSize(bytes int64)
	OnSent(now time.Duration, bytes, inFlight int64) (note [4]int64)
	OnNothingToSend()
	OnLost(sent time.Duration, bytes int64)
	OnAcked(sent time.Duration, bytes int64, note [4]int64)
	OnAckEnd(now time.Duration, inFlight int64)
}

// hooked is a *quic.Config in a build with that patch.
type hooked interface {
	SetCongestionController(create func() controller)
}

// CongestionControl returns this build's default for HTTP/3: "bbr" if make has built it, otherwise "reno".
func CongestionControl() string {
	if _, ok := any(&quic.Config{}).(hooked); ok {
		return "bbr"
	}
	return "reno"
}

// chooseCongestionControl gives the configurations BBR, if the build has it and the operator wants it.
func (l *Listener) chooseCongestionControl(configs ...*quic.Config) {
	chosen := "reno"
	for _, config := range configs {
		if h, ok := any(config).(hooked); ok && !l.Reno {
			chosen = "bbr"
			h.SetCongestionController(func() controller {
				return &observedBBR{Controller: bbr.New(rand.Uint64()), rates: l.Metrics.deliveryRate}
			})
		}
	}

	l.Metrics.congestionControl.WithLabelValues(chosen).Set(1)
	if chosen == "reno" && !l.Reno {
		l.Log.Warn("this build lacks BBR, so HTTP/3 is slow on lossy connections: use a package, or build with make")
	}
}

// observedBBR reports its delivery rate from the connection's own goroutine.
type observedBBR struct {
	*bbr.Controller
	rates prometheus.Observer

	next  time.Duration // the earliest time of the next report
	acked int64         // bytes since the last one
}

// OnAcked implements controller.
func (o *observedBBR) OnAcked(sent time.Duration, bytes int64, note [4]int64) {
	o.Controller.OnAcked(sent, bytes, note)

	o.acked += bytes
	if o.acked >= quietBytes && sent >= o.next && o.Bandwidth() > 0 {
		o.rates.Observe(8 * o.Bandwidth())
		o.next, o.acked = sent+sampleEvery, 0
	}
}
