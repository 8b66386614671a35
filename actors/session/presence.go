package session

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// followerSilence is how long a viewer who had the session's event stream open may be silent. The stream uses the
// session every few seconds. Other players are silent while their buffer is full, and get Config.Unused.
const followerSilence = 20 * time.Second

// reportPresence reports the sessions whose viewers have fallen silent or come back, so that origins count only those
// who are there. The sessions themselves go on, and remain part of the edge's load.
func (s *Service) reportPresence() {
	now := s.ticks.Load()
	for _, e := range s.index.all() {
		if e.info.Load() == nil || e.pid.Load() == nil { // being opened, or over
			continue
		}
		limit := s.cfg.Unused
		if e.followed.Load() {
			limit = min(limit, followerSilence)
		}
		idle := now-e.used.Load() > int64(limit/tickEvery)
		if e.idle.Swap(idle) == idle {
			continue
		}
		s.countWaiting(e)
		r := model.Report{Type: model.ViewingResumed, Time: time.Now(), Session: e.id, Video: e.video, Open: time.Since(e.opened)}
		if idle {
			r.Type = model.ViewingIdle
		}
		s.ports.Audit.Record(r)
	}
}
