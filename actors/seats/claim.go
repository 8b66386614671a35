package seats

import (
	"maps"
	"slices"
	"time"
)

// claimed answers a claim. Claiming the same seat again succeeds.
func (s *State) claimed(now time.Time, e claimed) (out []effect) {
	ed := s.sender(e.From, e.Incarnation)
	switch {
	case ed == nil || !ed.present:
		return []effect{answer{Wait: true}} // the two edges have different views
	case ed.freed[e.Seat.Session] >= e.Round && e.Round > 0:
		return []effect{answer{}} // outdated: the session has already freed it
	}
	t := s.seats[e.Seat.Key][e.Seat.Session]
	if t == nil {
		displaced, hasRoom := s.roomFor(e.Seat)
		switch {
		case !hasRoom:
			return []effect{answer{}}
		case !s.hasAllReports(now), s.count >= maxSeats:
			return []effect{answer{Wait: true}}
		case displaced != nil:
			out = s.evict(displaced)
		}
		t = s.add(e.Seat)
	}
	s.locate(t, e.From, e.Round, now)
	t.update(e.Seat, e.From)
	s.checkExcess(e.Seat.Key, now)
	return append(out, answer{Granted: true})
}

// roomFor reports whether a key has room for a new seat, and which waiting or idle one must go for that, if any.
func (s *State) roomFor(seat Seat) (displaced *heldSeat, hasRoom bool) {
	seats := s.seats[seat.Key]
	most := limit(seats, seat.Limit)
	if len(seats) != most {
		return nil, len(seats) < most
	}
	last := slices.MaxFunc(slices.Collect(maps.Values(seats)), heldByRank)
	if (last.Waiting || last.Idle) && byRank(seat, last.Seat) < 0 {
		return last, true
	}
	return nil, false
}
