package tcptune

import (
	"math"
	"strings"
	"testing"
	"time"
)

// limitAfter returns the limit of a connection that delivers 1,000,000 bytes a second. Each letter is a second: clear,
// random loss, a queue, an overflowing queue, or idle.
func limitAfter(seconds string) float64 {
	var b backoff
	now := counters{at: time.Unix(0, 0), packetBytes: 1000, shortest: 150 * time.Millisecond}
	b.update(now)

	for _, second := range seconds {
		now.at = now.at.Add(time.Second)
		now.roundTrip = now.shortest
		if second != 'i' {
			now.sent += 1100
			now.delivered += 1000
			now.busy += time.Second
		}
		if second == 'r' || second == 'o' {
			now.retransmitted += 100
		}
		if second == 'q' || second == 'o' {
			now.roundTrip *= 2
		}
		b.update(now)
	}
	return math.Round(b.limit)
}

func TestOnlyALastingOverflowLimitsTheRate(t *testing.T) {
	for seconds, want := range map[string]float64{
		"rrrr":                         0,
		"qqqq":                         0,
		"ococ":                         0,
		"oo":                           850_000,
		"ooo":                          722_500,
		strings.Repeat("o", 30):        500_000,
		"ooq":                          824_500,
		"oo" + strings.Repeat("q", 61): 0,
		"ooc":                          935_000,
		"oo" + strings.Repeat("c", 18): 0,
		"oo" + strings.Repeat("i", 11): 0,
	} {
		if got := limitAfter(seconds); got != want {
			t.Errorf("%s: limit %v, want %v", seconds, got, want)
		}
	}
}
