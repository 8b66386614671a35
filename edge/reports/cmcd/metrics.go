package cmcd

import "github.com/prometheus/client_golang/prometheus"

// Metrics show what players report: how soon the picture starts, how often it stalls, at which
// bitrate it plays, and how soon it is gone when the right to watch is lost. Players can lie.
type Metrics struct {
	startup, bitrate, buffer, cutoff prometheus.Histogram
	stalls, events                   *prometheus.CounterVec
	byProtocol                       experienceMetrics
}

// NewMetrics registers the metrics with reg.
func NewMetrics(reg prometheus.Registerer) *Metrics {
	m := &Metrics{
		byProtocol: newExperienceMetrics(reg),
		startup: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "streamgate_viewer_startup_seconds",
			Help: "Time from the viewer's request to play until the first frame, as players report it (CMCD msd).", Buckets: []float64{0.1, 0.2, 0.3, 0.5, 0.75, 1, 1.5, 2, 3, 5, 10}}),
		bitrate: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "streamgate_viewer_bitrate_bits",
			Help: "Bitrate, in bits per second, of the rendition that players request (CMCD br).", Buckets: prometheus.ExponentialBuckets(125_000, 2, 9)}),
		buffer: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "streamgate_viewer_buffer_seconds",
			Help: "Length of the players' buffers when they request more (CMCD bl).", Buckets: []float64{0, 0.5, 1, 2, 4, 8, 16, 32}}),
		cutoff: prometheus.NewHistogram(prometheus.HistogramOpts{Name: "streamgate_viewer_cutoff_seconds",
			Help: "Time from the notice that the right was lost until the picture was gone, as players report it (CMCD com.streamgate-cutoff).", Buckets: []float64{0.01, 0.025, 0.05, 0.1, 0.2, 0.5, 1, 5}}),
		stalls: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_viewer_stalls_total",
			Help: "Stalls that players report, with a request (CMCD bs) or as an event (sta=r)."}, []string{"mode"}),
		events: prometheus.NewCounterVec(prometheus.CounterOpts{Name: "streamgate_viewer_events_total",
			Help: "Events that players report, by CMCD type."}, []string{"kind"}),
	}
	reg.MustRegister(m.startup, m.bitrate, m.buffer, m.cutoff, m.stalls, m.events)
	return m
}

// Values above these limits are measurement errors.
const (
	maxMillis  = 10 * 60 * 1000
	maxKilobit = 1_000_000
)

func (m *Metrics) record(d data, proto string) (p Playback) {
	if ms, ok := d.number("msd", maxMillis); ok {
		p.Started, p.StartupMS = true, ms
		m.startup.Observe(ms / 1000)
		m.byProtocol.firstFrame.WithLabelValues(proto).Observe(ms / 1000)
	}
	if ms, ok := d.number(cutoffKey, maxMillis); ok {
		m.cutoff.Observe(ms / 1000)
	}
	if event, ok := d["e"]; ok {
		m.events.WithLabelValues(eventKind(event)).Inc()
		p.Experience = experienceOf(d)
		m.byProtocol.add(p.Experience, proto)
		if event == "ps" && d["sta"] == "r" {
			m.stalls.WithLabelValues("event").Inc()
			p.Stalled = true
		}
		return p // an event repeats the other keys unchanged
	}
	if kbps, ok := d.number("br", maxKilobit); ok {
		m.bitrate.Observe(kbps * 1000)
	}
	if ms, ok := d.number("bl", maxMillis); ok {
		m.buffer.Observe(ms / 1000)
	}
	if d["bs"] == "?1" {
		m.stalls.WithLabelValues("request").Inc()
		p.Stalled = true
	}
	return p
}

// eventKind returns the metric label of an event type of CTA-5004.
func eventKind(e string) string {
	switch e {
	case "ps":
		return "play-state"
	case "e":
		return "error"
	case "t":
		return "interval"
	case "bc":
		return "bitrate"
	case "ce":
		return "custom"
	case "rr":
		return "response"
	}
	return "other"
}
