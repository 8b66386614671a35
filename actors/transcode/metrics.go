package transcode

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"
)

// Metrics show how much work waits, who does it, and how runs end.
type Metrics struct {
	jobs    *prometheus.GaugeVec
	slots   *prometheus.GaugeVec
	backlog prometheus.Gauge
	runs    *prometheus.HistogramVec
}

// NewMetrics registers the package's metrics.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		jobs: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "streamgate_transcode_jobs",
			Help: "Unfinished chunks by state: running, waiting, or av1 for those of AV1 that wait for an idle slot.",
		}, []string{"state"}),
		slots: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "streamgate_transcode_slots",
			Help: "Chunks that can run at a time, by where: on the origin itself or on workers.",
		}, []string{"kind"}),
		backlog: prometheus.NewGauge(prometheus.GaugeOpts{
			Name: "streamgate_transcode_queue_seconds",
			Help: "Estimated time that a single slot would need for all unfinished chunks, except those of AV1.",
		}),
		runs: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "streamgate_transcode_run_seconds",
			Help:    "Duration of a chunk's run by outcome: done or failed.",
			Buckets: []float64{.5, 1, 2, 5, 10, 20, 40, 80, 160, 320},
		}, []string{"outcome"}),
	}
	reg.MustRegister(m.jobs, m.slots, m.backlog, m.runs)
	return m
}

func (m *Metrics) queue(s *State) {
	running, av1 := 0, 0
	for _, j := range s.jobs {
		if j.lease != 0 {
			running++
		} else if j.background() {
			av1++
		}
	}
	m.slots.WithLabelValues("origin").Set(float64(s.local))
	m.slots.WithLabelValues("worker").Set(float64(len(s.slots) - s.local))
	m.backlog.Set(s.backlog().Seconds())
	m.jobs.WithLabelValues("running").Set(float64(running))
	m.jobs.WithLabelValues("waiting").Set(float64(len(s.jobs) - running - av1))
	m.jobs.WithLabelValues("av1").Set(float64(av1))
}

func (m *Metrics) ran(err error, took time.Duration) {
	outcome := "done"
	if err != nil {
		outcome = "failed"
	}
	m.runs.WithLabelValues(outcome).Observe(took.Seconds())
}
