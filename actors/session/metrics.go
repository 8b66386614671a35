package session

import (
	"time"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
)

// Metrics show how many sessions are in which state, how decisions end, and how long a session outlives
// its right.
type Metrics struct {
	open      *prometheus.GaugeVec
	decisions *prometheus.CounterVec
	rereads   *prometheus.CounterVec
	deciding  prometheus.Histogram
	cut       prometheus.Histogram
	adopted   prometheus.Counter
	shared    prometheus.Counter
}

// NewMetrics registers the package's metrics.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		open: prometheus.NewGaugeVec(prometheus.GaugeOpts{
			Name: "streamgate_session_open",
			Help: "Sessions on this edge by state; ended ones are counted while the edge retains their reason.",
		}, []string{"state"}),
		decisions: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_session_decisions_total",
			Help: "Answers to entitlement questions by outcome: allowed, young (confirmations are missing), refused, failed.",
		}, []string{"outcome"}),
		rereads: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_session_rereads_total",
			Help: "Routine rechecks of rights, without a reported change, by outcome: allowed, young, refused, failed.",
		}, []string{"outcome"}),
		deciding: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name:    "streamgate_session_decision_seconds",
			Help:    "Time from an entitlement request to its answer or failure.",
			Buckets: []float64{.001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2},
		}),
		cut: prometheus.NewHistogram(prometheus.HistogramOpts{
			Name:    "streamgate_session_cut_seconds",
			Help:    "Time from receiving an ownership change on this edge to revoking the affected grants.",
			Buckets: []float64{.0005, .001, .0025, .005, .01, .025, .05, .1, .25, .5, 1},
		}),
		adopted: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "streamgate_session_adopted_total",
			Help: "Sessions that were opened on another edge and continued on this one.",
		}),
		shared: prometheus.NewCounter(prometheus.CounterOpts{
			Name: "streamgate_session_questions_shared_total",
			Help: "Answers that a session got from another session's identical question.",
		}),
	}
	reg.MustRegister(m.open, m.decisions, m.rereads, m.deciding, m.cut, m.adopted, m.shared)
	return m
}

func (m *Metrics) answered(v model.Verdict, reread bool) {
	outcome := "refused"
	switch {
	case v.Allowed:
		outcome = "allowed"
	case v.Pending:
		outcome = "young"
	}
	m.answers(reread).WithLabelValues(outcome).Inc()
}

func (m *Metrics) failed(reread bool) { m.answers(reread).WithLabelValues("failed").Inc() }

func (m *Metrics) answers(reread bool) *prometheus.CounterVec {
	if reread {
		return m.rereads
	}
	return m.decisions
}

func (m *Metrics) cutAfter(since time.Time) {
	if !since.IsZero() {
		m.cut.Observe(time.Since(since).Seconds())
	}
}

func (m *Metrics) moved(from, to model.SessionState) {
	if from != "" {
		m.open.WithLabelValues(string(from)).Dec()
	}
	if to != "" {
		m.open.WithLabelValues(string(to)).Inc()
	}
}
