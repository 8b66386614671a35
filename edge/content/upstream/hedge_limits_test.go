package upstream

import (
	"testing"
	"time"
)

func TestHedgeDelayFollowsTheLatency(t *testing.T) {
	var l latency
	if l.hedgeDelay() != firstHedgeDelay {
		t.Errorf("without a latency: %v", l.hedgeDelay())
	}
	for range 100 {
		l.record(100 * time.Millisecond)
	}
	if p := l.hedgeDelay(); p < 100*time.Millisecond || p > 110*time.Millisecond {
		t.Errorf("always 100 ms: %v", p)
	}
	for i := range 100 {
		l.record(time.Duration(50+i%2*100) * time.Millisecond)
	}
	if p := l.hedgeDelay(); p < 250*time.Millisecond || p > 400*time.Millisecond {
		t.Errorf("alternating 50 and 150 ms: %v", p)
	}
	l.record(time.Minute)
	if l.hedgeDelay() != maxHedgeDelay {
		t.Errorf("above the limit: %v", l.hedgeDelay())
	}
}

func TestHedgesAreAShareOfAllRequests(t *testing.T) {
	var b budget
	hedges := 0
	for range 1000 {
		b.earn()
		if b.spend() {
			hedges++
		}
	}
	if hedges < 1000/hedgeShare || hedges > 1000/hedgeShare+hedgeBurst {
		t.Errorf("%d of 1000 requests were hedged", hedges)
	}
}
