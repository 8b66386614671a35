package video

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Metrics show which states videos reach, and how long the steps take.
type Metrics struct {
	live    prometheus.Gauge
	reached *prometheus.CounterVec
	steps   *prometheus.HistogramVec
}

// NewMetrics registers the package's metrics.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		live: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "streamgate_video_live",
			Help: "Videos with a live actor on this node.",
		}),
		reached: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_video_reached_total",
			Help: "Videos that reached a state, by state.",
		}, []string{"state"}),
		steps: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "streamgate_video_step_seconds",
			Help:    "Duration of a step of a video, such as supply, probe, grow, pack or captions, by outcome: done, refused or failed.",
			Buckets: []float64{.1, .25, .5, 1, 2.5, 5, 10, 30, 60, 300},
		}, []string{"step", "outcome"}),
	}
	reg.MustRegister(m.live, m.reached, m.steps)
	return m
}

func (m *Metrics) step(name string, err error, took time.Duration) {
	outcome := "done"
	switch {
	case err != nil && refused(err):
		outcome = "refused"
	case err != nil:
		outcome = "failed"
	}
	m.steps.WithLabelValues(name, outcome).Observe(took.Seconds())
}
