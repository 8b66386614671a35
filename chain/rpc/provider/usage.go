package provider

import "time"

const (
	// usageHours is how far a projection looks back: a week, because audiences have a weekly rhythm.
	usageHours = 7 * 24
	// warmUp is left out of a projection as soon as an equally long time has followed it. A start takes many calls that
	// say nothing about the month.
	warmUp = 3 * time.Minute
	month  = 30 * 24 * time.Hour
)

// usage projects a month's calls from those since the first one. It is pure.
type usage struct {
	began     time.Time // zero before the first call
	whileCold uint64    // calls during the warm-up
	hours     [usageHours]struct {
		number int // since the warm-up
		calls  uint64
	}
}

// add counts n calls.
func (u *usage) add(now time.Time, n int) {
	if u.began.IsZero() {
		u.began = now
	}
	warm := now.Sub(u.began) - warmUp
	if warm < 0 {
		u.whileCold += uint64(n)
		return
	}

	number := int(warm / time.Hour)
	h := &u.hours[number%usageHours]
	if h.number != number {
		h.number, h.calls = number, 0
	}
	h.calls += uint64(n)
}

// perMonth returns the calls of 30 days at the measured rate, and over what time that was measured.
func (u *usage) perMonth(now time.Time) (calls uint64, over time.Duration) {
	if u.began.IsZero() {
		return 0, 0
	}

	warm := now.Sub(u.began) - warmUp
	oldest := max(0, int(warm/time.Hour)-usageHours+1)
	for _, h := range u.hours {
		if h.number >= oldest {
			calls += h.calls
		}
	}

	over = warm - time.Duration(oldest)*time.Hour
	if warm < warmUp {
		calls += u.whileCold
		over = max(now.Sub(u.began), time.Minute)
	}
	return uint64(float64(calls) * (float64(month) / float64(over))), over
}
