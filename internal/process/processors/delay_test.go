package processors

import (
	"math"
	"testing"
	"time"
)

func TestSchedulingDelayIsThatOfTheLastSample(t *testing.T) {
	bounds := []float64{math.Inf(-1), 0, 0.001, 0.02, 0.5, math.Inf(1)}
	for name, tc := range map[string]struct {
		was, now []uint64
		want     time.Duration
	}{
		"nothing ran":           {[]uint64{1, 2, 3, 4, 5}, []uint64{1, 2, 3, 4, 5}, 0},
		"no delay":              {nil, []uint64{0, 100, 0, 0, 0}, 0},
		"one in twenty delayed": {nil, []uint64{0, 95, 0, 5, 0}, 0},
		"more than that":        {nil, []uint64{0, 94, 0, 6, 0}, 20 * time.Millisecond},
		"earlier delays":        {[]uint64{0, 0, 0, 0, 999}, []uint64{0, 10, 90, 0, 999}, time.Millisecond},
		"below all bounds":      {nil, []uint64{7, 0, 0, 0, 0}, 0},
	} {
		if got := p95(tc.was, tc.now, bounds); got != tc.want {
			t.Errorf("%s: %v, want %v", name, got, tc.want)
		}
	}
	if got := NewDelay().P95(); got < 0 || got > time.Minute {
		t.Errorf("delay of this process: %v", got)
	}
}
