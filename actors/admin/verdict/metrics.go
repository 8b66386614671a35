package verdict

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
)

// Metrics count the plays and requests of this node, and show its own stage.
type Metrics struct {
	plays, requests *prometheus.CounterVec
	stage           *prometheus.GaugeVec
}

// NewMetrics registers the metrics with reg.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		plays: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_trial_plays_total",
			Help: "Routine plays of the trial video at edges in service, by outcome: good or bad. A turn without any such edge is a bad play."}, []string{"outcome"}),
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_trial_requests_total",
			Help: "Requests that this node made in trials and routine plays, by step, protocol and outcome: good, failed or wrong."}, []string{"step", "proto", "outcome"}),
		stage: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_trial_stage",
			Help: "1 for the stage of this node's release: waiting, passed, proven or failed."}, []string{"stage"}),
	}
	reg.MustRegister(m.plays, m.requests, m.stage)
	return m
}

// count counts requests and returns them.
func (m *Metrics) count(requests []model.TrialRequest) []model.TrialRequest {
	for _, q := range requests {
		outcome := "good"
		switch {
		case q.Wrong:
			outcome = "wrong"
		case q.Problem != "":
			outcome = "failed"
		}
		m.requests.WithLabelValues(q.Step, q.Protocol, outcome).Inc()
	}
	return requests
}

func (m *Metrics) setStage(is model.TrialStage) {
	for _, stage := range []model.TrialStage{model.TrialWaiting, model.TrialPassed, model.TrialProven, model.TrialFailed} {
		value := 0.0
		if stage == is {
			value = 1
		}
		m.stage.WithLabelValues(string(stage)).Set(value)
	}
}
