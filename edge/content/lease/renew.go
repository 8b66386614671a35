package lease

import (
	"context"
	"maps"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// tick is how often a lease is compared with its video and its viewers, and the pause before a
	// failed renewal is repeated.
	tick = time.Second
	// linger is how long keys are kept after the last viewer has left. It covers a reload, and a
	// session's renewal.
	linger = 30 * time.Second
	// refusalPause is how long single keys are used after an origin has refused a lease for all sessions.
	refusalPause = 15 * time.Second
)

// call is a request for a lease, which all who need that lease wait for.
type call struct {
	done chan struct{} // closed when err is set
	err  error
}

// call returns the call under way, or starts one with the proofs of a grant. It returns nil for a
// lease that has ended. The caller holds s.mu.
func (s *Store) call(ctx context.Context, l *lease, g *model.Grant, who model.SignIn) *call {
	if l.dropped || s.life.Err() != nil {
		return nil
	}
	if l.pending != nil {
		return l.pending
	}
	c, revision := &call{done: make(chan struct{})}, l.revision
	l.pending = c
	if l.unanswered.IsZero() {
		l.unanswered = time.Now()
	}
	s.tasks.Go(func() {
		defer close(c.done)
		ctx, cancel := context.WithCancel(context.WithoutCancel(ctx)) // others wait for it when this viewer has left
		defer cancel()
		defer context.AfterFunc(s.life, cancel)()
		begun := time.Now()
		terms, err := s.origins.Lease(ctx, Request{Video: l.video, First: l.first, Windows: rangeWindows, GateDigest: l.gate.digest, Revision: revision, Grant: g})
		s.mu.Lock()
		defer s.mu.Unlock()
		c.err, l.pending = err, nil
		if err != nil {
			s.failed(l, g, err)
		} else if !l.dropped {
			s.granted(l, terms, begun)
			l.accepted(g.Session, who)
		}
	})
	return c
}

// granted starts a term. The caller holds s.mu.
func (s *Store) granted(l *lease, t Terms, begun time.Time) {
	if len(t.Keys) > 0 {
		clear(l.keys)
		l.keys, l.revision = t.Keys, t.Revision
	}
	term := min(t.Term, s.cfg.Grace) // a short grace must not be hidden by a long term
	l.begins, l.ends, l.renewAt, l.loginTTL = begun, begun.Add(term), begun.Add(term/2), t.LoginTTL
	l.unanswered, l.warned = time.Time{}, false
}

// failed handles the error of a call. The caller holds s.mu.
func (s *Store) failed(l *lease, g *model.Grant, err error) {
	switch {
	case ofSession(err):
		l.refuse(g, err)
	case noAnswer(err):
		if !l.warned && l.keys != nil && s.life.Err() == nil {
			s.cfg.Log.Warn("key lease not renewed: retrying", zap.String("video", string(l.video)), zap.Error(err))
		}
		l.warned = true
		return
	default:
		l.forget()
		l.paused = time.Now().Add(refusalPause)
	}
	l.unanswered, l.warned = time.Time{}, false
}

// keep maintains a lease until it is not needed, and then drops it.
func (s *Store) keep(l *lease) {
	t := time.NewTicker(tick)
	defer t.Stop()
	for needed := true; needed; {
		select {
		case <-t.C:
			needed = s.maintain(l)
		case <-s.life.Done():
			needed = false
		}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	l.forget()
	l.dropped = true
	delete(s.leases, l.scope)
}

// maintain renews a lease if that is due. It returns false if the lease must be dropped.
func (s *Store) maintain(l *lease) bool {
	v, err := s.videos.Video(s.life, l.video)
	if fault.KindOf(err) == fault.NotFound {
		return false
	}
	windows := 0 // that the lease could have; more than it has while a video grows
	if err == nil {
		if at, ok := s.scopeOf(v, l.file, l.first); !ok || at != l.scope {
			return false
		}
		m, _, _ := v.File(l.file)
		windows = min(m.KeyWindows-l.first, rangeWindows)
	}
	s.mu.Lock()
	now := time.Now()
	if l.keys != nil && !now.Before(s.graceEnds(l)) {
		s.cfg.Log.Warn("key lease expired", zap.String("video", string(l.video)))
		l.forget()
	}
	// Keys that were dropped during an outage could not be fetched again for the next viewer.
	if s.anyViewer(l) || l.keys != nil && s.silent(l.video, now) {
		l.watched = now
	}
	needed := now.Sub(l.watched) < linger
	due := err == nil && l.pending == nil && !now.Before(l.paused) && (!now.Before(l.renewAt) || windows*keyBytes > len(l.keys))
	s.mu.Unlock()
	if needed && due {
		s.renew(l, v)
	}
	return needed
}

// anyViewer reports whether a session of a lease is active, or may resume on its own. It forgets the
// others that it meets. The caller holds s.mu.
func (s *Store) anyViewer(l *lease) bool {
	for id, standing := range l.viewers {
		switch g := s.sessions.CurrentGrant(id); {
		case over(g):
			delete(l.viewers, id)
		case !standing.excludes(g) && g.State != model.RevokedState:
			return true
		}
	}
	return false
}

// over reports whether a grant's session has ended for good.
func over(g *model.Grant) bool {
	return g == nil || g.State == model.Closed || g.State == model.Expired
}

// renew starts a call with the session whose proof lasts longest, if one is active.
func (s *Store) renew(l *lease, v *model.PublicVideo) {
	s.mu.Lock()
	viewers := maps.Clone(l.viewers) // so that requests for keys do not wait for the search
	s.mu.Unlock()
	var best *model.Grant
	var ended []model.SessionID
	for id, standing := range viewers {
		switch g := s.sessions.CurrentGrant(id); {
		case over(g):
			ended = append(ended, id)
		case standing.excludes(g) || g.State != model.Active:
		case best == nil || goodUntil(g).After(goodUntil(best)):
			best = g
		}
	}
	var who model.SignIn
	var err error
	if best != nil {
		who, err = s.admit(v, l.scope, best, time.Now())
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, id := range ended {
		delete(l.viewers, id)
	}
	switch {
	case best == nil:
	case err == nil:
		s.call(s.life, l, best, who)
	case fault.KindOf(err) != fault.Stale: // its next request for a key adds it again
		delete(l.viewers, best.Session)
	}
}

func goodUntil(g *model.Grant) time.Time {
	if g.Proof == nil {
		return time.Time{}
	}
	return g.Proof.GoodUntil
}
