package e2e

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// scrape returns the metrics at a node's admin port.
func (d *site) scrape(t testing.TB, node string) string {
	t.Helper()
	a, err := d.Get(t.Context(), d.Admin[node]+"/metrics")
	if err != nil {
		t.Fatal(err)
	}
	return string(a.Body)
}

// metric returns the sum of a metric over its labels.
func (d *site) metric(t *testing.T, node, name string) float64 {
	t.Helper()
	sum, found := 0.0, false
	for series, v := range harness.ParseMetrics([]byte(d.scrape(t, node))) {
		if series == name || strings.HasPrefix(series, name+"{") {
			sum, found = sum+v, true
		}
	}
	if !found {
		t.Fatalf("%s has no metric %s", node, name)
	}
	return sum
}

func TestEveryPartReportsMetrics(t *testing.T) {
	demo := shared(t)
	alice := demo.alice
	demo.get(t, demo.Watch(t, demo.Edges[0], alice).At(demo.Edges[0]).HLS)
	for node, names := range map[string][]string{
		"origin-1": {"streamgate_build_info", "streamgate_origin_requests_total", "streamgate_decide_answer_seconds_count", "go_goroutines"},
		"edge-1":   {"streamgate_build_info", "streamgate_edge_requests_total", "go_goroutines"},
	} {
		for _, name := range names {
			wait.Eventually(t, node+" counts "+name, func(context.Context) error { // a request is counted after its response
				if demo.metric(t, node, name) <= 0 {
					return errors.New("it is 0")
				}
				return nil
			})
		}
	}
}
