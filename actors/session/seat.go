package session

import (
	"context"
	"fmt"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// claimSeat claims a seat for a verdict that grants, if the gate limits seats. Without a free seat the
// verdict becomes a refusal.
func (s *Service) claimSeat(ctx context.Context, e *entry, v model.Verdict, seats int) (model.Verdict, error) {
	if !v.Allowed || seats == 0 || len(v.Tokens) == 0 {
		return v, nil
	}
	holder := e.wallet
	if !v.Holder.IsZero() {
		holder = v.Holder // all delegates of a holder share the holder's seats
	}
	ok, err := s.ports.Seats.Claim(ctx, e.id, e.opened, holder, v.Tokens, seats)
	if err != nil || ok {
		return v, err
	}
	v.Allowed, v.Full = false, true
	v.Satisfy = "stop watching elsewhere, or wait until another viewer does"
	if seats == 1 {
		v.Rule += ", 1 seat for each token"
		v.Reason += ", but somebody is watching with it already"
	} else {
		v.Rule += fmt.Sprintf(", %d seats for each token", seats)
		v.Reason += fmt.Sprintf(", but %d viewers are watching with it already", seats)
	}
	return v, nil
}

// needsSeat reports whether the session must keep its seat. While a question is under way it must,
// because the answer may have claimed one.
func (s *State) needsSeat() bool {
	switch {
	case s.over():
		return false
	case s.opening(), s.asking:
		return true
	}
	return s.right == held && s.gate.SeatsPerToken > 0 && len(s.evidence.Tokens) > 0
}

// SeatLost reports that a session lost its seat. It is decided again and claims a new one. If it was
// closed on another edge, it ends here too. It does not block.
func (s *Service) SeatLost(id model.SessionID, ended bool) {
	e := s.index.find(id)
	switch {
	case e == nil:
	case ended:
		s.send(e, closed{Detail: "the session was closed on another edge"})
	default:
		s.send(e, seatLost{})
	}
}

// pausedAfter is how long our player requests no media before it counts as paused. It loads a segment every few seconds.
const pausedAfter = 12 * time.Second

// IsIdle reports whether a session has stopped playing, or its page is gone. Other players may be silent while their
// buffer is full, so only Config.Unused applies to them.
func (s *Service) IsIdle(id model.SessionID) bool {
	e := s.index.find(id)
	if e == nil || !e.followed.Load() || e.waits.Load() {
		return false
	}

	limit := pausedAfter
	if !e.hasSubscribers() {
		limit /= 3
	}
	return s.ticks.Load()-e.played.Load() > int64(limit/tickEvery)
}

// Holds reports whether a session may still have a seat. The edge's Seats call it every second. It ends
// a session that nobody has used for Config.Unused; its viewer can continue with the ticket if a seat
// is free.
func (s *Service) Holds(id model.SessionID) bool {
	e := s.index.find(id)
	if e == nil {
		return false
	}
	if s.ticks.Load()-e.used.Load() > int64(s.cfg.Unused/tickEvery) {
		s.send(e, seatIdle{})
	}
	return s.index.isLive(id)
}
