package quota

import (
	"strconv"
	"testing"
	"testing/synctest"
	"time"
)

func TestWindowStartsOver(t *testing.T) {
	for window, left := range map[time.Duration]time.Duration{time.Hour: time.Hour, Day: 30 * time.Minute} {
		synctest.Test(t, func(t *testing.T) {
			time.Sleep(Day - 30*time.Minute) // simulated time begins at midnight
			c := Counter{Window: window}
			c.Take("a", 1)

			time.Sleep(left - time.Second)
			if c.Take("a", 1) || !c.Take("b", 1) {
				t.Errorf("%v: only the first client should have reached the limit", window)
			}

			time.Sleep(time.Second)
			if !c.Take("a", 1) {
				t.Errorf("%v: still refused after %v", window, left)
			}
		})
	}
}

func TestFullCounterRefusesOnlyNewClients(t *testing.T) {
	c := Counter{Window: time.Hour}
	c.Release("unknown")
	for i := range maxClients {
		c.Take(strconv.Itoa(i), 2)
	}
	if c.Allows("new", 2) || !c.Allows("0", 2) {
		t.Error("a new client is allowed, or a known one is not")
	}

	c.Release("0")
	if !c.Take("new", 2) {
		t.Error("a released client keeps its place")
	}
}
