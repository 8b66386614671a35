package main

import (
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/prometheus/client_golang/prometheus/collectors"
	dto "github.com/prometheus/client_model/go"
)

// addProcess adds the metrics that every Go program with the Prometheus library has, and `up`,
// which Prometheus makes for each target.
func (c *catalogue) addProcess() error {
	reg := prometheus.NewRegistry()
	reg.MustRegister(collectors.NewGoCollector(), collectors.NewProcessCollector(collectors.ProcessCollectorOpts{}))
	families, err := reg.Gather()
	if err != nil {
		return err
	}
	for _, f := range families {
		c.metrics[f.GetName()] = metric{name: f.GetName(), histogram: f.GetType() == dto.MetricType_HISTOGRAM, labels: labelsOf(f)}
	}
	c.metrics["up"] = metric{name: "up"}
	return nil
}

// labelsOf lists the labels of a family's series in order.
func labelsOf(f *dto.MetricFamily) (out []string) {
	for _, m := range f.GetMetric() {
		for _, l := range m.GetLabel() {
			out = append(out, l.GetName())
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
