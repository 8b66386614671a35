package upstream

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/fault"
)

// Metrics show how origins and the other edges of the region respond to this edge.
type Metrics struct {
	calls   *prometheus.CounterVec
	seconds *prometheus.HistogramVec
	hedged  *prometheus.CounterVec
}

// NewMetrics registers the metrics with reg.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		calls: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_fill_calls_total",
			Help: "Calls to other nodes by source (origin; edge: another one of the region) and outcome (ok, or the kind of failure)."}, []string{"source", "outcome"}),
		seconds: prometheus.NewHistogramVec(prometheus.HistogramOpts{Name: "streamgate_fill_call_seconds",
			Help: "Duration of a call to another node, with its body.", Buckets: prometheus.ExponentialBuckets(0.0005, 2, 14)}, []string{"source"}),
		hedged: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_fill_hedged_total",
			Help: "Hedged requests, sent because a node was slow: asked, won (was answered first), denied (above the limit)."}, []string{"outcome"}),
	}
	reg.MustRegister(m.calls, m.seconds, m.hedged)
	return m
}

func (m *Metrics) called(t target, err error, took time.Duration) {
	outcome := "ok"
	if err != nil {
		outcome = fault.KindOf(err).String()
	}
	m.calls.WithLabelValues(t.String(), outcome).Inc()
	m.seconds.WithLabelValues(t.String()).Observe(took.Seconds())
}
