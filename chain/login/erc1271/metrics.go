package erc1271

import (
	"strconv"
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Metrics are about the signature checks by contracts.
type Metrics struct {
	took   *prometheus.HistogramVec
	asks   *prometheus.CounterVec
	turned *prometheus.CounterVec
}

// NewMetrics creates the metrics and registers them.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		took: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "streamgate_vouch_read_seconds",
			Help:    "Time a provider took for a batch of signature checks by contract accounts, by chain and outcome.",
			Buckets: []float64{.001, .002, .005, .01, .02, .05, .1, .2, .5, 1, 2},
		}, []string{"chain", "outcome"}),
		asks: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_vouch_checks_total",
			Help: "Signature checks by contract accounts, by chain.",
		}, []string{"chain"}),
		turned: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_vouch_turned_total",
			Help: "Signatures that a contract account started or stopped accepting during a session, by chain.",
		}, []string{"chain"}),
	}
	reg.MustRegister(m.took, m.asks, m.turned)
	return m
}

func (m *Metrics) asked(chain model.ChainID, n int, took time.Duration, err error) {
	outcome := "ok"
	if err != nil {
		outcome = fault.KindOf(err).String()
	}
	m.took.WithLabelValues(chainLabel(chain), outcome).Observe(took.Seconds())
	m.asks.WithLabelValues(chainLabel(chain)).Add(float64(n))
}

func chainLabel(c model.ChainID) string { return strconv.FormatUint(uint64(c), 10) }
