package live

import (
	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/promauto"

	"github.com/streamgate/streamgate/internal/model"
)

// Metrics are the metrics of shows.
type Metrics struct {
	shows            *prometheus.GaugeVec
	warnings         prometheus.Gauge
	refused          *prometheus.CounterVec
	bytes, lostSmall prometheus.Counter
}

// NewMetrics registers them. Viewers counts the audience of all running shows.
func NewMetrics(r prometheus.Registerer, viewers func() float64) *Metrics {
	f := promauto.With(r)
	f.NewGaugeFunc(prometheus.GaugeOpts{Name: "streamgate_origin_show_viewers", Help: "Viewers of running shows."}, viewers)
	return &Metrics{
		shows: f.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_origin_shows",
			Help: "Shows that have not ended, by state."}, []string{"state"}),
		warnings: f.NewGauge(prometheus.GaugeOpts{Name: "streamgate_origin_show_warnings",
			Help: "Warnings about the streams of connected encoders."}),
		refused: f.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_origin_show_refusals_total",
			Help: "Encoders that were refused: for their key, their stream, or as one too many."}, []string{"reason"}),
		bytes: f.NewCounter(prometheus.CounterOpts{Name: "streamgate_origin_show_received_bytes_total",
			Help: "Bytes of picture and sound from encoders."}),
		lostSmall: f.NewCounter(prometheus.CounterOpts{Name: "streamgate_origin_show_renditions_lost_total",
			Help: "Shows that had to continue without their small rendition."}),
	}
}

func (m *Metrics) count(all []*show) {
	states := map[model.ShowState]int{model.ShowWaiting: 0, model.ShowLive: 0, model.ShowInterrupted: 0}
	warnings := 0
	for _, sh := range all {
		h := sh.current()
		sh.mu.Lock()
		switch {
		case h.Ended:
		case !begun(h):
			states[model.ShowWaiting]++
		case h.Interrupted:
			states[model.ShowInterrupted]++
		default:
			states[model.ShowLive]++
			warnings += len(sh.warnings)
		}
		sh.mu.Unlock()
	}
	for state, n := range states {
		m.shows.WithLabelValues(string(state)).Set(float64(n))
	}
	m.warnings.Set(float64(warnings))
}
