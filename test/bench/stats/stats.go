// Package stats has the statistics that several benchmarks report: quantiles and the machine's load.
package stats

import (
	"cmp"
	"math"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/process/machine"
)

// Quantile returns the p-quantile by nearest rank, so the result is a value that was measured. It
// is zero if there are no values.
func Quantile[T cmp.Ordered](values []T, p float64) (q T) {
	if len(values) == 0 {
		return q
	}
	sorted := slices.Sorted(slices.Values(values))
	return sorted[max(int(math.Ceil(p*float64(len(sorted))))-1, 0)]
}

// Millis returns a duration in milliseconds, to the microsecond.
func Millis(d time.Duration) float64 { return float64(d.Microseconds()) / 1000 }

// Load is the mean and the maximum of the machine's one-minute load average during a run.
type Load struct {
	Mean float64 `json:"mean"`
	Max  float64 `json:"max"`
}

// WatchLoad samples the load average every second until the returned function is first called.
func WatchLoad() (stop func() Load) {
	done, result := make(chan struct{}), make(chan Load)
	go func() { // ends with stop
		tick := time.NewTicker(time.Second)
		defer tick.Stop()
		sum, highest := 0.0, 0.0
		for n := 1.0; ; n++ {
			load := machine.Load()
			sum, highest = sum+load, max(highest, load)
			select {
			case <-done:
				result <- Load{Mean: sum / n, Max: highest}
				return
			case <-tick.C:
			}
		}
	}()
	return sync.OnceValue(func() Load { close(done); return <-result })
}
