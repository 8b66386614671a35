package provider

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
)

// Metrics are shared by all pools of a process. The label of a provider is its host, at most 16
// per chain.
type Metrics struct {
	state, behind    *prometheus.GaugeVec
	used             *prometheus.GaugeVec
	calls, failures  *prometheus.CounterVec
	logs             *prometheus.CounterVec
	switches, differ *prometheus.CounterVec
}

// NewMetrics creates the metrics and registers them.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	which := []string{"chain", "provider"}
	m := &Metrics{
		state:    prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_chain_provider_state", Help: "Circuit breaker: 0 closed, 1 half-open, 2 open."}, which),
		behind:   prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_chain_provider_behind_blocks", Help: "Blocks that its head is behind the highest known head."}, which),
		used:     prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_chain_provider_budget_used_ratio", Help: "Used share of the day's calls."}, which),
		calls:    prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_chain_provider_calls_total", Help: "Calls made; each call of a batch counts."}, which),
		failures: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_chain_provider_failures_total", Help: "Calls that failed, by kind."}, []string{"chain", "provider", "kind"}),
		switches: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_chain_provider_connections_total", Help: "Connections made to follow the chain."}, which),
		logs: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_chain_provider_logs_total",
			Help: "Logs that subscriptions delivered; each counts as a call in the daily budget."}, which),
		differ: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_chain_disagreements_total",
			Help: "Disagreements between the two providers of a quorum, by kind of request."}, []string{"chain", "about"}),
	}
	reg.MustRegister(m.state, m.behind, m.used, m.calls, m.logs, m.failures, m.switches, m.differ)
	return m
}

func label(c model.ChainID) string { return strconv.FormatUint(uint64(c), 10) }

// forget removes the gauges of a provider, so that its last state raises no alert.
func (m *Metrics) forget(chain model.ChainID, host string) {
	for _, gauge := range []*prometheus.GaugeVec{m.state, m.behind, m.used} {
		gauge.DeleteLabelValues(label(chain), host)
	}
}
