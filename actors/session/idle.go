package session

import "time"

// evictEvery is how often a crowded edge looks for idle sessions.
const evictEvery = 10 * time.Second

// Crowded reports whether more than half of the sessions that this edge can keep in memory are in use, or
// most of its room for closings. From then on the limits by client address apply.
func (s *Service) Crowded() bool { return s.isHalfFull() || s.ports.Closings.Crowded() }

func (s *Service) isHalfFull() bool { return s.index.size() > s.cfg.MaxPerEdge/2 }

// evictIdle removes sessions that nobody has used for Config.Unused, if the edge is crowded. Their
// viewers can continue with their tickets.
func (s *Service) evictIdle() {
	if !s.isHalfFull() {
		return
	}
	now := s.ticks.Load()
	for _, e := range s.index.all() {
		if now-e.used.Load() > int64(s.cfg.Unused/tickEvery) {
			s.send(e, evicted{})
		}
	}
}
