package health

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/process/sharedtick"
)

const (
	clockEvery = time.Second
	// clockJump is how far wall and monotonic clock may drift apart between two checks. NTP
	// slews by at most 0.5 ms a second.
	clockJump = time.Second
	// reportFor is how long a jump is reported: until logins in progress and recently checked
	// certificates have been checked against the new time.
	reportFor = 30 * time.Second
)

// Clock detects jumps of the wall clock. Gates do not depend on it, but logins, certificates and
// the dates of receipts do. The zero value is ready to use.
type Clock struct {
	mu   sync.Mutex // guards what follows
	seen bool
	wall time.Time     // at the last check
	mono time.Duration // at the last check
	by   time.Duration // size of the last jump, 0 if there was none
	at   time.Duration // time of the last jump
}

// Run checks the clock until ctx ends.
func (c *Clock) Run(ctx context.Context) error {
	began := time.Now()
	tick := sharedtick.Ticker(clockEvery)
	defer tick.Stop()
	for {
		// Round(0) removes the monotonic reading.
		c.look(time.Now().Round(0), time.Since(began))
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

// look compares the progress of both clocks since the last call.
func (c *Clock) look(wall time.Time, mono time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if by := wall.Sub(c.wall) - (mono - c.mono); c.seen && by.Abs() > clockJump {
		c.by, c.at = by, mono
	}
	c.seen, c.wall, c.mono = true, wall, mono
}

// Check reports a recent jump.
func (c *Clock) Check() []Reason {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.by == 0 || c.mono-c.at > reportFor {
		return nil
	}
	return []Reason{{Code: "clock-jumped", Says: fmt.Sprintf("the wall clock jumped by %v", c.by.Round(time.Millisecond)),
		Fix: "Run chrony or systemd-timesyncd, and check whether the machine was suspended; the node recovers on its own"}}
}
