package session

import (
	"slices"
	"time"
)

// forgetEvery is how often ended sessions are forgotten.
const forgetEvery = time.Second

// maxKept bounds the ended sessions whose reason is kept, at less than 2 KiB each
// (BenchmarkEndedWeight). Above it, the oldest one is forgotten: its viewer then only learns that there
// is no such session.
const maxKept = 16_384

// endedSession is a session that has ended and keeps only its last grant and status.
type endedSession struct {
	e     *entry
	until time.Time // when it is forgotten
}

// keepEnded keeps the reason why a session ended, for Config.Linger. The session's actor is stopping, so
// everything else of it is free.
func (s *Service) keepEnded(e *entry) {
	e.pid.Store(nil) // refers to the actor
	e.login = ""     // only the actor reads it
	if oldest := s.index.keep(endedSession{e, time.Now().Add(s.cfg.Linger)}); oldest != nil {
		s.remove(oldest)
	}
}

// forgetEnded forgets the sessions that ended longer ago than Config.Linger.
func (s *Service) forgetEnded(now time.Time) {
	for _, e := range s.index.takeForgotten(now) {
		s.remove(e)
	}
}

// remove removes a session from memory.
func (s *Service) remove(e *entry) {
	s.removeTickets(e)
	s.index.remove(e)
	if info := e.info.Load(); info != nil {
		s.metrics.moved(info.State, "")
	}
}

// keep adds an ended session. It returns the oldest one if there are now too many.
func (x *index) keep(k endedSession) (oldest *entry) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.kept = append(x.kept, k)
	if len(x.kept) <= maxKept {
		return nil
	}
	return x.takeKept(1)[0]
}

// unkeep removes an ended session from kept. It returns false if it was not there.
func (x *index) unkeep(e *entry) bool {
	x.mu.Lock()
	defer x.mu.Unlock()
	before := len(x.kept)
	x.kept = slices.DeleteFunc(x.kept, func(k endedSession) bool { return k.e == e })
	return len(x.kept) < before
}

// takeForgotten removes the ended sessions from kept that are due, and returns them.
func (x *index) takeForgotten(now time.Time) []*entry {
	x.mu.Lock()
	defer x.mu.Unlock()
	n := 0
	for n < len(x.kept) && !now.Before(x.kept[n].until) {
		n++
	}
	return x.takeKept(n)
}

// nextForgotten returns when the next ended session is due, zero if there is none.
func (x *index) nextForgotten() time.Time {
	x.mu.RLock()
	defer x.mu.RUnlock()
	if len(x.kept) == 0 {
		return time.Time{}
	}
	return x.kept[0].until
}

// takeKept removes the n oldest ended sessions from kept. The caller holds x.mu.
func (x *index) takeKept(n int) []*entry {
	out := make([]*entry, n)
	for i := range out {
		out[i] = x.kept[i].e
		x.kept[i] = endedSession{}
	}
	if x.kept = x.kept[n:]; len(x.kept) == 0 {
		x.kept = nil // frees the array
	}
	return out
}
