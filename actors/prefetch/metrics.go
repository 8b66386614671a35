package prefetch

import (
	"context"

	"github.com/prometheus/client_golang/prometheus"
)

// Metrics show for how many videos segments are prefetched, how fetches end, and how many of them were
// useful.
type Metrics struct {
	open       prometheus.Gauge
	fills      *prometheus.CounterVec
	prefetched *prometheus.CounterVec
	fallback   prometheus.Counter
}

// NewMetrics registers the package's metrics.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		open: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "streamgate_shelf_open",
			Help: "Videos with a prefetch actor on this edge.",
		}),
		fills: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_shelf_fills_total",
			Help: "Prefetches of segments by outcome: filled, failed, cancelled.",
		}, []string{"outcome"}),
		prefetched: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_shelf_prefetched_total",
			Help: "Prefetched segments by outcome: used by a viewer, or wasted.",
		}, []string{"outcome"}),
		fallback: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "streamgate_shelf_fallback_bytes_total",
			Help: "Bytes that were prefetched for an outage of the origins, within edge.fallback_bytes.",
		}),
	}
	reg.MustRegister(m.open, m.fills, m.prefetched, m.fallback)
	return m
}

func (m *Metrics) filled(ctx context.Context, err error) {
	outcome := "filled"
	switch {
	case err != nil && ctx.Err() == context.Canceled:
		outcome = "cancelled"
	case err != nil:
		outcome = "failed"
	}
	m.fills.WithLabelValues(outcome).Inc()
}
