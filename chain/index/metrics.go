package index

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
)

// Metrics are shared by all indexes of a process.
type Metrics struct {
	reg        prometheus.Registerer
	logs       *prometheus.CounterVec
	undone     *prometheus.CounterVec
	rebuilds   *prometheus.CounterVec
	compared   *prometheus.CounterVec
	mismatches *prometheus.CounterVec
}

// NewMetrics creates the metrics and registers them.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	counter := func(name, help string, labels ...string) *prometheus.CounterVec {
		return prometheus.NewCounterVec(prometheus.CounterOpts{Name: name, Help: help}, labels)
	}
	m := &Metrics{
		reg:    reg,
		logs:   counter("streamgate_index_logs_total", "Indexed events.", "chain"),
		undone: counter("streamgate_index_undone_blocks_total", "Blocks that the index undid after reorgs.", "chain"),
		rebuilds: counter("streamgate_index_rebuilds_total",
			"Contracts whose index was deleted, by reason: reorg below the window, mismatch, given up, or named by a gate after that.", "chain", "reason"),
		compared:   counter("streamgate_index_compared_total", "Holdings that matched the chain.", "chain"),
		mismatches: counter("streamgate_index_mismatches_total", "Holdings that differed from the chain: the provider lost events, or the contract moves tokens without any.", "chain"),
	}
	reg.MustRegister(m.logs, m.undone, m.rebuilds, m.compared, m.mismatches)
	return m
}

func chainLabel(c model.ChainID) string { return strconv.FormatUint(uint64(c), 10) }

// watch registers the gauges of an index.
func (m *Metrics) watch(x *Index) error {
	gauge := func(name, help string, read func(Summary) float64) error {
		return m.reg.Register(prometheus.NewGaugeFunc(prometheus.GaugeOpts{Name: name, Help: help, ConstLabels: prometheus.Labels{"chain": chainLabel(x.cfg.Chain.ID)}},
			func() float64 { return read(x.Summary()) }))
	}
	for _, err := range []error{
		gauge("streamgate_index_block", "Newest indexed block.", func(s Summary) float64 { return float64(s.Tip) }),
		gauge("streamgate_index_contracts", "Indexed contracts.", func(s Summary) float64 { return float64(s.Contracts) }),
		gauge("streamgate_index_backfill_ratio", "Backfill progress of the least complete contract; 1 when all are complete.", func(s Summary) float64 { return s.Ratio }),
		gauge("streamgate_index_doubted", "Contracts with incomplete events, or given up.", func(s Summary) float64 { return float64(s.Doubted) }),
		gauge("streamgate_index_bytes", "Approximate size of all rows.", func(s Summary) float64 { return float64(s.Bytes) }),
	} {
		if err != nil {
			return err
		}
	}
	return nil
}
