package cards

import "github.com/prometheus/client_golang/prometheus"

// RegisterMetrics has the Status of a Service read at each scrape.
func RegisterMetrics(reg prometheus.Registerer, s *Service) {
	reg.MustRegister(
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "streamgate_cards_unfulfilled_orders",
			Help: "Orders that are paid by card, and whose pass cannot come or is overdue."},
			func() float64 { return float64(s.Status().Unfulfilled) }),
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "streamgate_cards_lag_seconds",
			Help: "How long the poll of Stripe is overdue, or its oldest event has waited."},
			func() float64 { return s.Status().Behind.Seconds() }),
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "streamgate_cards_attention_orders",
			Help: "Orders by card that somebody must look at, including unfulfilled ones."},
			func() float64 { return float64(s.Status().Attention) }),
		prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: "streamgate_cards_problems",
			Help: "Different reasons for which work at Stripe has failed, and not succeeded since."},
			func() float64 { return float64(s.Status().Problems) }),
	)
}
