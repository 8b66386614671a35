package edgeapi

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/fault"
)

// Metrics counts the content keys that edges request.
type Metrics struct {
	keys *prometheus.CounterVec
}

// NewMetrics registers the metrics with reg.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{keys: prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "streamgate_origin_key_releases_total", Help: "Content keys requested by edges, by outcome: done or the kind of the refusal."}, []string{"outcome"})}
	reg.MustRegister(m.keys)
	return m
}

func (m *Metrics) keyRequest(err error) {
	outcome := "done"
	if err != nil {
		outcome = fault.KindOf(err).String()
	}
	m.keys.WithLabelValues(outcome).Inc()
}
