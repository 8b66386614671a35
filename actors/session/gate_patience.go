package session

import "time"

// After an edit, all sessions of a video wait for its gate and, if that has changed, for a decision. With a distant
// origin or thousands of viewers, this takes longer than Config.Patience. So they play on for up to gatePatience, unless
// something else casts doubt on the right meanwhile.

// maxGatePatience bounds the wait however much staleness a gate allows. A batch may take this long.
const maxGatePatience = gateBatchTimeout

// gatePatience is half of max_staleness, which leaves the other half for the edit to reach this edge.
func (s *State) gatePatience() time.Duration {
	if s.gate.Public {
		return maxGatePatience
	}
	return max(s.timing.Patience, min(s.gate.MaxStaleness/2, maxGatePatience))
}

// noteDuringEdit updates the wait for a gate before an event is applied. Events that are not listed count as a
// possible loss of the right.
func (s *State) noteDuringEdit(now time.Time, e event) {
	if s.suspendAt.IsZero() || s.rechecking {
		s.patient = false // the wait is over
	}
	switch e := e.(type) {
	case gateLoaded, videoChanged, videoChangesMissed, chainWentStale, chainRecovered, decisionFailed, renewed:
	case transferAnnounced, announcementExpired: // they only hold responses; a real transfer follows as tokenMoved
	case decided:
		s.answerStands = s.answerStands && e.Verdict.Allowed
	case ticked, headAdvanced:
		s.answerStands = false
	case changesMissed: // also follows a gate that names a new contract
		s.answerStands = false
		if !e.Confirmed.IsZero() && e.Confirmed.Add(s.gate.MaxStaleness).Before(s.suspendAt) {
			s.hurry(now)
		}
	default:
		s.answerStands = false
		s.hurry(now)
	}
}

// hurry shortens the wait after an edit to Config.Patience.
func (s *State) hurry(now time.Time) {
	if s.patient {
		s.patient = false
		s.suspendBy(now.Add(s.timing.Patience))
	}
}

// suspendBy brings a pending suspension forward.
func (s *State) suspendBy(limit time.Time) {
	if limit.Before(s.suspendAt) {
		s.suspendAt = limit
	}
}

// retryAboutGate repeats a failed question about a new gate without suspending the session, which still has time.
func (s *State) retryAboutGate(now time.Time) {
	s.asking = false
	s.retryAt = now.Add(min(s.timing.RetryMin<<min(s.failures, 3), s.timing.RetryMax) + s.jitter)
	s.failures++
}
