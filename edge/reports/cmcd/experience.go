package cmcd

import (
	"strconv"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/internal/model"
)

// Custom keys of the event e=t. The times are in milliseconds since the player's last such event.
const (
	playedKey  = "com.streamgate-played"
	stalledKey = "com.streamgate-stalled"
	heightKey  = "com.streamgate-height" // the shorter side of the picture that played, 0 for none

	maxHeight = 8192
)

// experienceOf reads an event.
func experienceOf(d data) (e model.Experience) {
	switch {
	case d["e"] == "e":
		e.Errors = 1
	case d["e"] == "ce" && d["cen"] == "exit":
		e.Exits = 1
	case d["e"] == "t":
		if ms, ok := d.number(stalledKey, maxMillis); ok {
			e.StalledMS = uint64(ms)
		}

		ms, hasTime := d.number(playedKey, maxMillis)
		height, hasHeight := d.number(heightKey, maxHeight)
		if hasTime && hasHeight && ms >= 1 {
			e.PlayedMS = map[int]uint64{model.HeightClass(int(height)): uint64(ms)}
		}
	}
	return e
}

// experienceMetrics show what viewers got, by the protocol over which their reports arrive.
type experienceMetrics struct {
	firstFrame                     *prometheus.HistogramVec
	exits, errors, stalled, played *prometheus.CounterVec
}

func newExperienceMetrics(reg prometheus.Registerer) experienceMetrics {
	proto := []string{"proto"}
	m := experienceMetrics{
		firstFrame: prometheus.NewHistogramVec(prometheus.HistogramOpts{
			Name:    "streamgate_viewer_first_frame_seconds",
			Help:    "The viewer's whole wait for the first frame, by protocol (CMCD msd).",
			Buckets: []float64{0.25, 0.5, 0.75, 1, 1.5, 2, 3, 5, 10, 20},
		}, proto),
		exits: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_viewer_exits_total",
			Help: "Admitted viewers who left before the first frame.",
		}, proto),
		errors: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_viewer_errors_total",
			Help: "Errors that interrupted playback, as players report them (CMCD e=e).",
		}, proto),

		stalled: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_viewer_stalled_seconds_total",
			Help: "Time that viewers waited for media after the first frame.",
		}, proto),
		played: prometheus.NewCounterVec(prometheus.CounterOpts{
			Name: "streamgate_viewer_played_seconds_total",
			Help: "Time that players played, by the nearest of the usual renditions.",
		}, []string{"proto", "rendition"}),
	}

	reg.MustRegister(m.firstFrame, m.exits, m.errors, m.stalled, m.played)
	return m
}

func (m experienceMetrics) add(e model.Experience, proto string) {
	m.exits.WithLabelValues(proto).Add(float64(e.Exits))
	m.errors.WithLabelValues(proto).Add(float64(e.Errors))
	m.stalled.WithLabelValues(proto).Add(float64(e.StalledMS) / 1000)

	for height, ms := range e.PlayedMS {
		rendition := "audio"
		if height > 0 {
			rendition = strconv.Itoa(height) + "p"
		}
		m.played.WithLabelValues(proto, rendition).Add(float64(ms) / 1000)
	}
}
