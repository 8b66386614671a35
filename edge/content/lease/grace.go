package lease

import (
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// silentAfter is how long an origin must have been silent until it counts as away: two of the edge's polls and a
	// round trip.
	silentAfter = 2500 * time.Millisecond
	// renewalWait is how long a viewer waits for the renewal of a lease that the grace covers.
	renewalWait = 200 * time.Millisecond
	// opinionWait bounds secondOpinion, which matters in the first seconds of an outage.
	opinionWait = time.Second
)

// silent reports whether the origin of a video is away. Other origins and the cluster's view do not matter.
func (s *Store) silent(video model.VideoID, now time.Time) bool {
	return now.Sub(s.cfg.Heard(video)) > silentAfter
}

// graceEnds returns when the keys of a lease must be dropped unless it is renewed. The grace begins with the origin's
// last answer. An origin that answers polls but renews nothing does not postpone it. The caller holds s.mu.
func (s *Store) graceEnds(l *lease) time.Time {
	begins := s.cfg.Heard(l.video)
	if idle := l.ends.Add(linger); idle.Before(begins) { // no session had proofs to renew it with
		begins = idle
	}
	if !l.unanswered.IsZero() && l.unanswered.Before(begins) {
		begins = l.unanswered
	}
	if begins.Before(l.begins) {
		begins = l.begins
	}
	return begins.Add(s.cfg.Grace)
}

// inForce reports whether a lease is within its term, which is never longer than the grace, or within its grace. The
// caller holds s.mu.
func (s *Store) inForce(l *lease, now time.Time) bool {
	return now.Before(l.ends) || (!l.unanswered.IsZero() || s.silent(l.video, now)) && now.Before(s.graceEnds(l))
}

// noAnswer reports whether an error says nothing about the request.
func noAnswer(err error) bool {
	kind := fault.KindOf(err)
	return kind == fault.Unavailable || kind == fault.Internal || kind == fault.TooMany
}
