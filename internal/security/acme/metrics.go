package acme

import "github.com/prometheus/client_golang/prometheus"

// Metrics count orders.
type Metrics struct{ orders *prometheus.CounterVec }

// NewMetrics registers the metrics.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{orders: prometheus.NewCounterVec(prometheus.CounterOpts{
		Name: "streamgate_acme_orders_total", Help: "Orders of public certificates, by outcome: issued or failed.",
	}, []string{"outcome"})}
	reg.MustRegister(m.orders)
	for _, o := range []string{"issued", "failed"} {
		m.orders.WithLabelValues(o)
	}
	return m
}
