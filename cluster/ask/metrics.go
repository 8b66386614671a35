package ask

import "github.com/prometheus/client_golang/prometheus"

// Register registers the metrics of a.
func Register(reg prometheus.Registerer, a *Asker) {
	reg.MustRegister(
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{
			Name: "streamgate_cluster_questions",
			Help: "Actor requests in flight to the busiest node; the limit is 1024.",
		}, func() float64 { return float64(a.mostPending()) }),
		prometheus.NewCounterFunc(prometheus.CounterOpts{
			Name: "streamgate_cluster_questions_refused_total",
			Help: "Actor requests rejected because their node had too many in flight.",
		}, func() float64 { return float64(a.refused.Load()) }),
	)
}

func (a *Asker) mostPending() (n int) {
	a.mu.Lock()
	defer a.mu.Unlock()
	for _, open := range a.pending {
		n = max(n, open)
	}
	return n
}
