package provider

import (
	"testing"
	"time"
)

func TestProjectionLeavesOutTheStartAndForgetsAfterAWeek(t *testing.T) {
	var u usage
	now := time.Unix(1_800_000_000, 0)
	run := func(d time.Duration, perMinute int, want uint64) {
		t.Helper()
		for end := now.Add(d); now.Before(end); now = now.Add(time.Minute) {
			u.add(now, perMinute)
		}
		if got, over := u.perMonth(now); got+1 < want || got > want+1 || over > 7*24*time.Hour {
			t.Errorf("%d calls a month over %v, want %d", got, over, want)
		}
	}

	const minutes = 30 * 24 * 60
	run(0, 0, 0)
	run(3*time.Minute, 200, 200*minutes)
	run(time.Hour, 5, 5*minutes)
	run(time.Hour, 105, 55*minutes)
	run(8*24*time.Hour, 4, 4*minutes)
}
