package server

import (
	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/listener"
	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/edge/reports/cmcd"
)

// Metrics has the metrics of the server and its parts. The server's own show whether viewers get a
// session, and how much capacity is left.
type Metrics struct {
	listener *listener.Metrics
	playback *playback.Metrics
	signin   *signin.Metrics
	cmcd     *cmcd.Metrics

	sessions *prometheus.CounterVec
	streams  prometheus.Gauge
	pushed   prometheus.Counter
	load     prometheus.Gauge
}

// NewMetrics registers the metrics with reg.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{listener: listener.NewMetrics(reg), playback: playback.NewMetrics(reg), signin: signin.NewMetrics(reg), cmcd: cmcd.NewMetrics(reg),
		sessions: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_edge_sessions_opened_total",
			Help: "Attempts to open a session by outcome: ok, denied, refused (the edge takes no new viewers), crowded (too many arrive at once), or the kind of failure."}, []string{"outcome"}),
		streams: prometheus.NewGauge(prometheus.GaugeOpts{Name: "streamgate_edge_event_streams", Help: "Open push streams."}),
		pushed:  prometheus.NewCounter(prometheus.CounterOpts{Name: "streamgate_edge_pushed_total", Help: "Session states pushed to players."}),
		load: prometheus.NewGauge(prometheus.GaugeOpts{Name: "streamgate_edge_busy_ratio",
			Help: "Utilization of this edge's CPU and network capacity; at 1, new viewers go to other edges."}),
	}
	reg.MustRegister(m.sessions, m.streams, m.pushed, m.load)
	return m
}

func (m *Metrics) opened(outcome string) { m.sessions.WithLabelValues(outcome).Inc() }

func (m *Metrics) setLoad(percent int) { m.load.Set(float64(percent) / 100) }
