package ledger

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
)

// Metrics counts what a Ledger receives and reports.
type Metrics struct {
	changes *prometheus.CounterVec
	batches *prometheus.CounterVec
	pulls   *prometheus.CounterVec
	gaps    *prometheus.CounterVec
	refused prometheus.Counter
	age     prometheus.Histogram
	inSight *prometheus.GaugeVec
}

// NewMetrics registers the package's metrics.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		changes: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_ledger_changes_total",
			Help: "Changes reported to this edge's sessions, by kind: ownership, catalog.",
		}, []string{"kind"}),
		batches: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_ledger_batches_total",
			Help: "Batches of feed entries received by this edge, by source.",
		}, []string{"source"}),
		pulls: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_ledger_pulls_total",
			Help: "Pulls from publishers by outcome. Each ok confirms the publisher's chains.",
		}, []string{"outcome"}),
		gaps: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_ledger_gaps_total",
			Help: "Gaps after which sessions were decided again, by reason.",
		}, []string{"reason"}),
		refused: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "streamgate_ledger_refused_total",
			Help: "Pushes refused because the sender may not publish, or the batch was invalid.",
		}),
		age: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name:    "streamgate_ledger_lease_age_seconds",
			Help:    "Age of a chain's head when it was confirmed.",
			Buckets: []float64{.001, .005, .02, .1, .5, 1, 2, 5, 10, 30, 60},
		}),
		inSight: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "streamgate_ledger_chain_in_sight",
			Help: "1 while the chain's head is confirmed or the chain rests, 0 when its sessions are about to be suspended.",
		}, []string{"chain"}),
	}
	reg.MustRegister(m.changes, m.batches, m.pulls, m.gaps, m.refused, m.age, m.inSight)
	return m
}

func (m *Metrics) fresh(c model.ChainID, yes bool) {
	v := 0.0
	if yes {
		v = 1
	}
	m.inSight.WithLabelValues(strconv.FormatUint(uint64(c), 10)).Set(v)
}
