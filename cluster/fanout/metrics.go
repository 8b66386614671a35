package fanout

import "github.com/prometheus/client_golang/prometheus"

// Metrics measures what Senders push.
type Metrics struct {
	pushed prometheus.Counter
	resent prometheus.Counter
	acked  prometheus.Histogram
}

// NewMetrics registers the package's metrics.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		pushed: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "streamgate_cluster_fanout_batches_total",
			Help: "Batches of feed entries pushed to followers.",
		}),
		resent: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "streamgate_cluster_fanout_resent_total",
			Help: "Batches pushed again because they were not acknowledged in time.",
		}),
		acked: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name:    "streamgate_cluster_fanout_ack_seconds",
			Help:    "Time from pushing an entry to its acknowledgement by the follower.",
			Buckets: []float64{.0005, .001, .002, .004, .008, .016, .032, .064, .128, .256, .5, 1, 2, 5, 15},
		}),
	}
	reg.MustRegister(m.pushed, m.resent, m.acked)
	return m
}
