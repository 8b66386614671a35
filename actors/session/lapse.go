package session

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Rentals and subscriptions lapse: they end at a chain time that the verdict names (Until),
// without an event.

const (
	// clockTolerance is more than the chain times of two watchers differ by.
	clockTolerance = 15 * time.Second
	// minShift is how much earlier than expected a lapse must be before a session is notified.
	minShift = 100 * time.Millisecond
)

// lapse ends a right whose time has run out, without waiting for a watcher.
func (s *State) lapse(now time.Time) []effect {
	v := s.evidence
	s.lapsed = v.Until.UnixMilli()
	v.Reason = "the right ended at " + v.Until.UTC().Format(time.RFC3339)
	v.Allowed, v.Until = false, time.Time{}
	return append(s.loseRight(now, v), s.ask(now, false)...)
}

// rightEnd returns when the right of a session with a status expires, or has expired; zero for neither.
func (s *State) rightEnd(st status) time.Time {
	const lastYear = 9999 // JSON has no later one, but a contract can return any expiry
	switch {
	case st.State == model.Active && s.evidence.Until.Year() <= lastYear:
		return s.evidence.Until.UTC()
	case st.Reason == reasonLost && s.lapsed != 0:
		return time.UnixMilli(s.lapsed).UTC()
	}
	return time.Time{}
}

// hasLapsed reports whether an answer that grants is about a right that has run out. A watcher
// whose chain time is slightly behind still grants a right that this session has already ended, so
// an answer with the same end does not count. If the end is far off by the watcher's clock, the
// session's estimate was wrong, and the answer counts.
func (s *State) hasLapsed(now time.Time, e decided) bool {
	end := lapseTime(e.Verdict, e.At)
	ended := e.Verdict.Until.UnixMilli() <= s.lapsed && (e.Verdict.Clock.Chain == 0 || end.Sub(now) < clockTolerance)
	return !end.IsZero() && (ended || !now.Before(end))
}

// lapseWait says when a session's right lapses: until by the chain's time, at by this
// machine's clock. Zero if it does not lapse.
type lapseWait struct {
	chain     model.ChainID
	until, at time.Time
}

// comesSooner reports whether a new block shows that the right ends earlier than expected, by
// minShift or more. Other sessions with a lapse need not be notified of every block.
func (w lapseWait) comesSooner(b model.BlockRef, now time.Time) bool {
	return b.Chain == w.chain && now.Add(w.until.Sub(b.Time)).Before(w.at.Add(-minShift))
}

// lapseWait is zero while the session is notified of every block anyway.
func (s *State) lapseWait() lapseWait {
	if s.lapseAt.IsZero() || s.wantsEveryHead() {
		return lapseWait{}
	}
	return lapseWait{chain: clock(s.evidence).Chain, until: s.evidence.Until, at: s.lapseAt}
}

// lapseTime is when a verdict received at a moment lapses, by this machine's clock; zero for
// never.
func lapseTime(v model.Verdict, at time.Time) time.Time {
	c := clock(v)
	switch {
	case v.Until.IsZero():
		return time.Time{}
	case c.Now.IsZero():
		return at.Add(v.Until.Sub(at))
	}
	return at.Add(v.Until.Sub(c.Now))
}

// clock is the chain time at which the verdict was given. If the verdict does not state it, the
// time of its block is used, which is earlier.
func clock(v model.Verdict) model.ChainTime {
	if v.Clock.Chain != 0 {
		return v.Clock
	}
	return model.ChainTime{Chain: v.Block().Chain, Now: v.Block().Time}
}
