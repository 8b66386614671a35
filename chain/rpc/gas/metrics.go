package gas

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
)

// Metrics are shared by all monitors of a node.
type Metrics struct {
	base, tip, day, l1, above *prometheus.GaugeVec
	failures                  *prometheus.CounterVec
}

// NewMetrics creates the metrics and registers them.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	chain := []string{"chain"}
	m := &Metrics{
		base: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_chain_gas_base_fee_wei", Help: "Base fee of the next block, per gas."}, chain),
		tip: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_chain_gas_tip_wei",
			Help: "Tips of the last 20 blocks, per gas: the 10th, 50th and 90th percentile."}, []string{"chain", "quantile"}),
		day: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_chain_gas_day_median_wei", Help: "Base fee plus usual tip, per gas: the median of the last day."}, chain),
		l1:  prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_chain_gas_l1_data_fee_wei", Help: "What a rollup charges for posting the data of a token transfer on L1."}, chain),
		above: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_chain_gas_above_limit",
			Help: "1 while gas costs more than chains[].gas_alert_gwei."}, chain),
		failures: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_chain_gas_failures_total", Help: "Failed attempts to read the fees."}, chain),
	}
	reg.MustRegister(m.base, m.tip, m.day, m.l1, m.above, m.failures)
	return m
}

func label(c model.ChainID) string { return strconv.FormatUint(uint64(c), 10) }

// show exports a reading.
func (m *Metrics) show(c model.ChainID, s model.GasStatus) {
	chain := label(c)
	m.base.WithLabelValues(chain).Set(float64(s.Base))
	m.tip.WithLabelValues(chain, "0.1").Set(float64(s.LowTip))
	m.tip.WithLabelValues(chain, "0.5").Set(float64(s.Tip))
	m.tip.WithLabelValues(chain, "0.9").Set(float64(s.HighTip))
	m.day.WithLabelValues(chain).Set(float64(s.DayMedian))
	if s.L1Data != nil {
		m.l1.WithLabelValues(chain).Set(float64(*s.L1Data))
	}
	on := 0.0
	if s.Above {
		on = 1
	}
	m.above.WithLabelValues(chain).Set(on)
}
