package node

import (
	"sync"

	"github.com/prometheus/client_golang/prometheus"

	"github.com/streamgate/streamgate/actors/admin/verdict"
	"github.com/streamgate/streamgate/internal/fault"
)

// viewerCounter counts the edge's own errors for real viewers. It reads the metrics, so that a trial adds nothing to the
// path of a request. Safe for concurrent use.
type viewerCounter struct {
	metrics prometheus.Gatherer

	mu                  sync.Mutex // guards the rest
	errors, failedCalls uint64     // at the last reading
	own                 uint64
}

// read returns the totals. It leaves out errors of a period in which calls to other nodes failed, since the edge passes
// those on.
func (c *viewerCounter) read() verdict.Counts {
	c.mu.Lock()
	defer c.mu.Unlock()
	var requests, errors, failedCalls uint64
	families, _ := c.metrics.Gather() // returns what it could gather
	for _, f := range families {
		for _, m := range f.GetMetric() {
			n, outcome := uint64(m.GetCounter().GetValue()), ""
			for _, l := range m.GetLabel() {
				if l.GetName() == "outcome" {
					outcome = l.GetValue()
				}
			}
			internal := outcome == fault.Internal.String()
			switch f.GetName() {
			case "streamgate_edge_requests_total", "streamgate_edge_sessions_opened_total":
				if requests += n; internal {
					errors += n
				}
			case "streamgate_fill_calls_total":
				if internal || outcome == fault.Unavailable.String() {
					failedCalls += n
				}
			}
		}
	}
	if failedCalls == c.failedCalls && errors > c.errors {
		c.own += errors - c.errors
	}
	c.errors, c.failedCalls = errors, failedCalls
	return verdict.Counts{Requests: requests, Errors: c.own}
}
