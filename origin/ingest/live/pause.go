package live

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// pauseLimit returns how long a show waits for its encoder.
func (s *Shows) pauseLimit(show *model.Show) time.Duration {
	if show != nil && show.PauseLimitSeconds > 0 {
		return time.Duration(show.PauseLimitSeconds) * time.Second
	}
	return s.cfg.Reconnect
}

func (sh *show) restartPause(now time.Time) {
	sh.mu.Lock()
	defer sh.mu.Unlock()
	sh.away = now
}

// pausedFor returns how long a show that has begun has been without an encoder, or false if it has one.
func (sh *show) pausedFor(now time.Time) (time.Duration, bool) {
	hasBegun := begun(sh.current())
	sh.mu.Lock()
	defer sh.mu.Unlock()
	hasEncoder := sh.on != nil && !sh.on.conn.BandwidthTest
	return now.Sub(sh.away), hasBegun && !hasEncoder
}

// overdue reports whether the show has waited too long for its encoder.
func (sh *show) overdue(v model.Video, now time.Time) bool {
	if !v.PublishAt.IsZero() {
		// It was unpublished and scheduled again, or release 0.4 began it early. Its wait starts at that time.
		sh.restartPause(now)
	}
	paused, isPaused := sh.pausedFor(now)
	return isPaused && paused > sh.shows.pauseLimit(v.Show)
}

// Edit changes the settings of a show. A new pause limit also applies to the pause that is under way.
func (s *Shows) Edit(ctx context.Context, id model.VideoID, e model.ShowEdit) error {
	const op = "origin/ingest/live.Edit"
	sh, unlock, err := s.lockOpen(ctx, id)
	if err != nil {
		return fault.Wrap(op, err)
	}
	defer unlock()
	if paused, isPaused := sh.pausedFor(time.Now()); isPaused && e.PauseLimit != nil && *e.PauseLimit <= paused {
		return fault.At(op, fault.Conflict, "/pause_limit",
			"the show has been waiting for %v, so this limit would end it: give a longer one, or end the show",
			paused.Round(time.Second))
	}
	return fault.Wrap(op, s.Videos.EditShow(ctx, id, e))
}
