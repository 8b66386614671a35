package worker

import "github.com/prometheus/client_golang/prometheus"

// Metrics count the chunks of a worker.
type Metrics struct {
	chunks *prometheus.CounterVec
}

// NewMetrics registers the package's metrics.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{chunks: prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "streamgate_worker_chunks_total",
		Help: "Chunks that this machine took from origins, by outcome: done, failed or returned.",
	}, []string{"outcome"})}
	reg.MustRegister(m.chunks)
	return m
}
