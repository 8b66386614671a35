package provider

import (
	"slices"
	"time"
)

// rateMinutes is how many complete minutes a headRate looks back.
const rateMinutes = 9

// headRate measures how many calls it takes to follow the head. It is pure.
type headRate struct {
	minutes [rateMinutes + 1]struct {
		number int64 // since 1970
		calls  uint64
	}
}

// add counts n calls.
func (r *headRate) add(now time.Time, n int) {
	number := now.Unix() / 60
	m := &r.minutes[number%int64(len(r.minutes))]
	if m.number != number {
		m.number, m.calls = number, 0
	}
	m.calls += uint64(n)
}

// untilMidnight returns the calls that are expected in the rest of the UTC day. It goes by the median minute, because
// catching up after a restart says nothing about the day.
func (r *headRate) untilMidnight(now time.Time) uint64 {
	var calls [rateMinutes]uint64
	for _, m := range r.minutes {
		if age := now.Unix()/60 - m.number; age >= 1 && age <= rateMinutes {
			calls[age-1] = m.calls
		}
	}
	slices.Sort(calls[:])
	secondsLeft := uint64(86400 - now.Unix()%86400)
	return calls[rateMinutes/2] * secondsLeft / 60
}
