package listener

import "github.com/prometheus/client_golang/prometheus"

// Metrics count open and refused connections, describe the paths of those over QUIC, and show whether the kernel
// provides what HTTP/3 needs.
type Metrics struct {
	connections *prometheus.GaugeVec
	refused     *prometheus.CounterVec
	retries     prometheus.Counter
	udpBuffer   *prometheus.GaugeVec
	udpGSO      prometheus.Gauge

	congestionControl        *prometheus.GaugeVec
	roundTrip, deliveryRate  prometheus.Histogram
	sentPackets, lostPackets prometheus.Counter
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

		congestionControl: prometheus.NewGaugeVec(prometheus.GaugeOpts{Name: "streamgate_edge_quic_congestion_control",
			Help: "1 for the congestion controller of HTTP/3: bbr or reno."}, []string{"algorithm"}),
		roundTrip: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "streamgate_edge_quic_rtt_seconds",
			Help:    "Smoothed round-trip time of QUIC connections, sampled every 5 s while they carry video.",
			Buckets: []float64{.005, .01, .02, .035, .05, .075, .1, .15, .2, .3, .5, 1, 2}}),
		deliveryRate: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "streamgate_edge_quic_delivery_rate_bits",
			Help:    "Highest recent delivery rate of QUIC connections in bit/s, sampled every 5 s while they carry video. BBR only.",
			Buckets: []float64{25e4, 5e5, 1e6, 2e6, 3e6, 5e6, 8e6, 12e6, 20e6, 30e6, 50e6, 1e8, 3e8, 1e9}}),
		sentPackets: prometheus.NewCounter(prometheus.CounterOpts{Name: "streamgate_edge_quic_sent_packets_total",
			Help: "QUIC packets sent to viewers."}),
		lostPackets: prometheus.NewCounter(prometheus.CounterOpts{Name: "streamgate_edge_quic_lost_packets_total",
			Help: "QUIC packets lost on the way to viewers."}),
	}
	reg.MustRegister(m.connections, m.refused, m.retries, m.udpBuffer, m.udpGSO)
	reg.MustRegister(m.congestionControl, m.roundTrip, m.deliveryRate, m.sentPackets, m.lostPackets)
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
