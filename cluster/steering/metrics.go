package steering

import "github.com/prometheus/client_golang/prometheus"

// collector reports the newest Snapshot.
type collector struct {
	ranker *Ranker
	state  *prometheus.Desc
}

// NewCollector makes the metric with the state of each edge.
func NewCollector(b *Ranker) prometheus.Collector {
	return collector{b, prometheus.NewDesc("streamgate_steering_edge_state",
		"1 for the state that an edge has for new viewers: up, recovering, full, weight-0, draining or down.", []string{"edge", "state"}, nil)}
}

// Describe implements prometheus.Collector.
func (c collector) Describe(out chan<- *prometheus.Desc) { out <- c.state }

// Collect implements prometheus.Collector.
func (c collector) Collect(out chan<- prometheus.Metric) {
	for _, e := range c.ranker.Snapshot().States() {
		for _, s := range States() {
			is := 0.0
			if s == e.State {
				is = 1
			}
			out <- prometheus.MustNewConstMetric(c.state, prometheus.GaugeValue, is, string(e.Node), string(s))
		}
	}
}
