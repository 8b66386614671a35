package gas

import (
	"slices"
	"time"
)

const (
	// maxMinutes is the length of the history: a day.
	maxMinutes = 24 * 60
	// minutesPerHour is the number of prices that make one entry of hours.
	minutesPerHour = 60
)

// history has the prices of the last day, one per minute. It is pure.
type history struct {
	minutes []uint64 // oldest first
	last    time.Time
}

// add records a price, unless the last one is less than a minute old.
func (h *history) add(now time.Time, price uint64) {
	if len(h.minutes) > 0 && now.Sub(h.last) < time.Minute {
		return
	}
	h.minutes, h.last = append(h.minutes, price), now
	h.minutes = h.minutes[max(0, len(h.minutes)-maxMinutes):]
}

// median returns the day's median, 0 without a price.
func (h *history) median() uint64 { return medianOf(h.minutes) }

// hours returns the median of each hour, the newest last; the newest hour ends now.
func (h *history) hours() []uint64 {
	var out []uint64
	for end := len(h.minutes); end > 0; end -= minutesPerHour {
		out = append(out, medianOf(h.minutes[max(0, end-minutesPerHour):end]))
	}
	slices.Reverse(out)
	return out
}

func medianOf(in []uint64) uint64 {
	if len(in) == 0 {
		return 0
	}
	sorted := slices.Sorted(slices.Values(in))
	return sorted[len(sorted)/2]
}
