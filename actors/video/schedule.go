package video

import (
	"time"

	"go.uber.org/zap"
)

// The times at which videos are published are in the catalog, so they survive restarts. Videos.Run
// sleeps until the next one.

// maxSleep limits that sleep while a video is scheduled. Timers do not notice when the machine's
// clock is changed, or that the machine was suspended.
const maxSleep = 15 * time.Second

// wakeDue tells the videos whose time has come, and returns how long to sleep. If a video cannot be
// saved then, its actor retries; if it has no actor, the next call does.
func (s *Videos) wakeDue(now time.Time) time.Duration {
	due, next := s.ports.Catalog.Scheduled(now.Round(0)) // by the wall clock
	for _, id := range due {
		if _, err := s.send(id, message{timeCame{}}); err != nil {
			s.log.Warn("scheduled publishing failed", zap.String("video", string(id)), zap.Error(err))
		}
	}
	switch {
	case len(due) > 0:
		return maxSleep
	case next.IsZero():
		return time.Hour // rescheduled ends the sleep
	}
	return min(next.Sub(now.Round(0)), maxSleep)
}

// rescheduled makes Run look at the times again.
func (s *Videos) rescheduled() {
	select {
	case s.schedule <- struct{}{}:
	default:
	}
}
