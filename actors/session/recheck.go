package session

import (
	"encoding/binary"
	"time"
)

// A right can end without an event that the watchers know: a name expires, a proxy gets new code,
// a contract account takes its signature back. So each right is rechecked even if no change was
// reported, twice within the gate's recheck time, so that one question may fail.

const (
	// minRecheckPause is the shortest time between two rechecks.
	minRecheckPause = 500 * time.Millisecond
	// lostRecheckPause is the time between rechecks of a lost right, which may come back
	// without an event too.
	lostRecheckPause = time.Minute
	// maxVoucherAge bounds the recheck time of logins that depend on a contract's answer.
	maxVoucherAge = 2 * time.Minute
	// minAnswerAge is the age that any answer may reach. An edge hears from watchers about once
	// a second and rechecks many rights at once. Without this minimum, a gate with a short
	// recheck time would suspend its sessions whenever a node is busy.
	minAnswerAge = 10 * time.Second
)

// recheckWithin is how long a right that ended silently may go unnoticed.
func (s *State) recheckWithin() time.Duration {
	w := s.gate.RecheckWithin()
	if s.voucherChain() != 0 {
		w = min(w, s.gate.MaxStaleness, maxVoucherAge)
	}
	return w
}

// maxAnswerAge is how old the newest answer may get before the session is suspended.
func (s *State) maxAnswerAge() time.Duration {
	return max(s.recheckWithin(), s.gate.MaxStaleness, s.timing.MinAnswerAge)
}

// scheduleRecheck sets the time of the next recheck, unless a question is under way or about
// to be repeated.
func (s *State) scheduleRecheck(now time.Time) {
	if s.asking || s.retryPending() || len(s.evidence.Blocks) == 0 {
		return
	}
	every := max(s.recheckWithin()/2, minRecheckPause)
	if s.right == lost {
		every = max(every, lostRecheckPause)
	}
	at := s.nextTurn(now, every)
	if half := now.Add(s.asOf.Add(s.maxAnswerAge()).Sub(now) / 2); s.right == held && half.Before(at) {
		at = half // this answer was late already
	}
	s.retryAt, s.rechecking = time.Time{}, false
	if at.Before(s.expires) || s.renewable {
		s.retryAt, s.rechecking = at, true
	}
}

// nextTurn is the next moment for this wallet. Each wallet has its own moment in every period,
// so its sessions ask together, and the wallets of an edge are spread over the period.
func (s *State) nextTurn(now time.Time, every time.Duration) time.Time {
	offset := binary.BigEndian.Uint64(s.wallet[len(s.wallet)-8:]) % uint64(every)
	past := (uint64(now.UnixNano()) + uint64(every) - offset) % uint64(every)
	return now.Add(every - time.Duration(past))
}

// recheck asks even though no change was reported. The session stays active until the newest
// answer reaches maxAnswerAge.
func (s *State) recheck() []effect {
	s.seq++
	s.asking, s.retryAt = true, time.Time{}
	if s.right == held && !s.unconfirmed {
		s.suspendAt = s.asOf.Add(s.maxAnswerAge())
	}
	q := s.question(false)
	q.Recheck, q.Batch = true, s.right == held && s.voucherChain() == 0
	return []effect{q}
}

// retryPending reports whether a failed question is to be repeated, or a seat to be claimed
// again. That happens at retryAt or at the next block, whichever comes first.
func (s *State) retryPending() bool { return !s.retryAt.IsZero() && (!s.rechecking || s.failures > 0) }

// isTooOld reports whether an answer is too old to grant. An opening on a stale chain is let
// through, because grantRight gives the better reason for its failure.
func (s *State) isTooOld(now time.Time, e decided) bool {
	return len(e.Verdict.Blocks) > 0 && !now.Before(e.AsOf.Add(s.maxAnswerAge())) && !(s.opening() && s.isStale())
}
