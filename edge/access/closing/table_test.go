package closing

import (
	"strconv"
	"testing"
	"time"
)

func TestPurgeRemovesOnlyWhatHasExpired(t *testing.T) {
	known, now := newTable(), time.Now()
	for i := range 10_000 {
		known.put(strconv.Itoa(i), now.Add(time.Duration(i%2)*time.Hour))
	}
	known.put("0", now.Add(time.Hour))
	known.put("1", now) // shortens nothing

	known.purge(now.Add(time.Minute))
	for i := range 10_000 {
		if _, isKnown := known.get(strconv.Itoa(i)); isKnown != (i == 0 || i%2 == 1) {
			t.Fatalf("id %d is known: %t", i, isKnown)
		}
	}
	if known.len() != 5001 {
		t.Errorf("%d ids are left, want 5001", known.len())
	}
}

// BenchmarkPurge reports how long a purge of 3,000,000 ids holds a lock, if a minute's worth has expired.
func BenchmarkPurge(b *testing.B) {
	const minutes = 80
	known, now := newTable(), time.Now()
	var longest time.Duration
	for b.Loop() {
		for i := range 3_000_000 {
			known.put(strconv.Itoa(i), now.Add(time.Duration(i%minutes)*time.Minute))
		}
		for i := range known.shards {
			begun := time.Now()
			known.shards[i].purge(uint32(now.Add(time.Minute).Unix()))
			longest = max(longest, time.Since(begun))
		}
	}
	b.ReportMetric(longest.Seconds()*1000, "ms/lock")
}
