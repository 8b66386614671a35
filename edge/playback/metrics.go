package playback

import (
	"net/http"
	"strings"

	"github.com/prometheus/client_golang/prometheus"
	dto "github.com/prometheus/client_model/go"

	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/listener"
	"github.com/streamgate/streamgate/internal/model"
)

// Metrics count what players request, over which protocol, and with which outcome. They also
// measure the time to the first byte, and how soon a response is cut when the right to watch is
// lost.
type Metrics struct {
	requests  *prometheus.CounterVec
	sent      *prometheus.CounterVec
	firstByte prometheus.Histogram
	cut       prometheus.Histogram

	// Counters for nearly all responses, which need no look-up by label.
	hits           [len(protocols)][objectKinds]prometheus.Counter
	sentBy         [len(protocols)]prometheus.Counter
	h264, av1, aac prometheus.Counter
}

// protocols are the labels that listener.Protocol returns, ordered by major version.
var protocols = [...]string{"h1", "h2", "h3"}

// NewMetrics registers the metrics with reg.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		requests: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_edge_requests_total",
			Help: "Requests under /play and /segments by protocol, object and outcome: hit, disk, miss, collapsed, not-modified, cut (the right was lost), left (the viewer closed the connection), or the kind of refusal."},
			[]string{"proto", "object", "outcome"}),
		sent: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_edge_sent_bytes_total",
			Help: "Bytes of media sent."}, []string{"proto"}),
		firstByte: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "streamgate_edge_first_byte_seconds",
			Help: "Time from a request under /play to its first byte.", Buckets: prometheus.ExponentialBuckets(0.0001, 2.5, 12)}),
		cut: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "streamgate_edge_cut_seconds",
			Help: "Time from the end of a grant until the response in progress is cut.", Buckets: prometheus.ExponentialBuckets(0.0001, 2.5, 12)}),
	}
	for i, proto := range protocols {
		m.sentBy[i] = m.sent.WithLabelValues(proto)
		for k := range m.hits[i] {
			m.hits[i][k] = m.requests.WithLabelValues(proto, objectKind(k).String(), string(cache.Hit))
		}
	}
	codecs := prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_edge_segment_bytes_total",
		Help: "Bytes of segments sent, by codec: h264 (with the sound of shows), av1 or aac."}, []string{"codec"})
	m.h264, m.av1, m.aac = codecs.WithLabelValues("h264"), codecs.WithLabelValues("av1"), codecs.WithLabelValues("aac")
	reg.MustRegister(m.requests, m.sent, codecs, m.firstByte, m.cut)
	return m
}

// request counts a request. Reports have no outcome unless they were refused, so it leaves the
// others out.
func (m *Metrics) request(r *http.Request, k objectKind, outcome string) {
	switch {
	case outcome == string(cache.Hit):
		m.hits[protocolIndex(r)][k].Inc()
		return
	case k == reportObject:
		return
	}
	m.requests.WithLabelValues(listener.Protocol(r), k.String(), outcome).Inc()
}

// pulled counts a request of a CDN.
func (m *Metrics) pulled(r *http.Request, outcome string) {
	m.requests.WithLabelValues(listener.Protocol(r), "cdn", outcome).Inc()
}

func (m *Metrics) bytes(r *http.Request, o object, n int64) {
	m.sentBy[protocolIndex(r)].Add(float64(n))
	switch {
	case o.kind != segmentObject && o.kind != partObject:
	case strings.HasPrefix(o.rendition, model.AV1Prefix):
		m.av1.Add(float64(n))
	case strings.HasPrefix(o.rendition, "audio"):
		m.aac.Add(float64(n))
	default:
		m.h264.Add(float64(n))
	}
}

func protocolIndex(r *http.Request) int { return min(max(r.ProtoMajor, 1), len(protocols)) - 1 }

// SentBytes returns how many bytes were sent so far, over all protocols.
func (m *Metrics) SentBytes() int64 {
	total := 0.0
	for _, c := range m.sentBy {
		var one dto.Metric
		if c.Write(&one) == nil {
			total += one.GetCounter().GetValue()
		}
	}
	return int64(total)
}
