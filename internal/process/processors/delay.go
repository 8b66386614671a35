package processors

import (
	"runtime/metrics"
	"time"
)

// Delay measures how long goroutines that could run wait until they do. Not for concurrent use.
type Delay struct {
	samples []metrics.Sample
	was     []uint64 // counts of the histogram at the last call
}

// NewDelay starts a measurement.
func NewDelay() *Delay {
	d := &Delay{samples: []metrics.Sample{{Name: "/sched/latencies:seconds"}}}
	d.P95()
	return d
}

// P95 returns the 95th percentile since the last call, or 0 if no goroutine ran.
func (d *Delay) P95() time.Duration {
	metrics.Read(d.samples)
	if d.samples[0].Value.Kind() != metrics.KindFloat64Histogram {
		return 0 // this version of Go does not measure it
	}
	h := d.samples[0].Value.Float64Histogram()
	delay := p95(d.was, h.Counts, h.Buckets)
	d.was = append(d.was[:0], h.Counts...)
	return delay
}

// p95 returns the 95th percentile of the values that a histogram counted between was and now. The
// result is the lower bound of the bucket.
func p95(was, now []uint64, bounds []float64) time.Duration {
	since := func(i int) uint64 {
		if i < len(was) {
			return now[i] - was[i]
		}
		return now[i]
	}
	all := uint64(0)
	for i := range now {
		all += since(i)
	}
	above := uint64(0)
	for i := len(now) - 1; i >= 0; i-- {
		if above += since(i); above*20 > all {
			return time.Duration(max(bounds[i], 0) * float64(time.Second)) // the first bound may be -Inf
		}
	}
	return 0
}
