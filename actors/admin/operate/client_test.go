package operate

import (
	"testing"
	"time"
)

func TestClockOffsetIgnoresTheRoundTrip(t *testing.T) {
	sent := time.Unix(1000, 0)
	received := sent.Add(900 * time.Millisecond)
	for remote, want := range map[time.Time]time.Duration{
		sent: 0, received: 0, sent.Add(600 * time.Millisecond): 0,
		received.Add(time.Minute): time.Minute, sent.Add(-2 * time.Hour): -2 * time.Hour,
	} {
		if got := clockOffset(remote, sent, received); got != want {
			t.Errorf("%v: offset %v, want %v", remote.Sub(sent), got, want)
		}
	}
}
