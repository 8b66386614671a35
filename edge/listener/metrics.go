package listener

import "github.com/prometheus/client_golang/prometheus"

// Metrics count open and refused connections, and show whether the kernel provides what HTTP/3
// needs.
type Metrics struct {
	connections *prometheus.GaugeVec
	refused     *prometheus.CounterVec
	retries     prometheus.Counter
	udpBuffer   *prometheus.GaugeVec
	udpGSO      prometheus.Gauge
}

// NewMetrics registers the listener's metrics with reg.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		connections: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_edge_connections",
			Help: "Open connections of viewers by transport: tcp or quic."}, []string{"transport"}),
		refused: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_edge_connections_refused_total",
			Help: "Rejected connections, by reason: full (the edge is at its limit) or client (the address is at its limit)."}, []string{"transport", "reason"}),
		retries: prometheus.NewCounter(prometheus.CounterOpts{Name: "streamgate_edge_quic_retries_total",
			Help: "QUIC handshakes that required address validation (Retry)."}),
		udpBuffer: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_edge_udp_buffer_bytes",
			Help: "Kernel buffer of the QUIC socket; 7 MiB in each direction is recommended."}, []string{"direction"}),
		udpGSO: prometheus.NewGauge(prometheus.GaugeOpts{Name: "streamgate_edge_udp_gso",
			Help: "1 if one system call can send many datagrams (UDP_SEGMENT), 0 if each takes one."}),
	}
	reg.MustRegister(m.connections, m.refused, m.retries, m.udpBuffer, m.udpGSO)
	return m
}

func (m *Metrics) socket(u UDP) {
	m.udpBuffer.WithLabelValues("receive").Set(float64(u.ReceiveBytes))
	m.udpBuffer.WithLabelValues("send").Set(float64(u.SendBytes))
	m.udpGSO.Set(0)
	if u.GSO {
		m.udpGSO.Set(1)
	}
}
