package seats

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// The functions in this file keep the two indexes of seats consistent: by key and by edge.

// edge returns an edge, added if it is new.
func (s *State) edge(n model.NodeName) *edgeRecord {
	ed := s.edges[n]
	if ed == nil {
		ed = &edgeRecord{seats: map[*heldSeat]struct{}{}, freed: map[model.SessionID]uint64{}}
		s.edges[n] = ed
	}
	return ed
}

// sender returns the edge that sent a message, nil if the message is not from the process in the view.
// For an edge that is not in the view, the newest process counts.
func (s *State) sender(n model.NodeName, incarnation uint64) *edgeRecord {
	ed := s.edge(n)
	if !ed.present && incarnation > ed.incarnation {
		s.removeEdge(n)
		ed = s.edge(n)
		ed.incarnation = incarnation
	}
	if ed.incarnation != incarnation {
		return nil
	}
	return ed
}

// removeEdge deletes an edge and its seats.
func (s *State) removeEdge(n model.NodeName) {
	s.removeWhere(n, func(*location) bool { return true })
	delete(s.edges, n)
}

// add adds a seat, on no edge yet.
func (s *State) add(seat Seat) *heldSeat {
	t := &heldSeat{Seat: seat, locations: map[model.NodeName]*location{}}
	if s.seats[t.Key] == nil {
		s.seats[t.Key] = map[model.SessionID]*heldSeat{}
	}
	s.seats[t.Key][t.Session] = t
	s.count++

	// The other seats may have been freed before this one was taken, so they must be confirmed again.
	if x, known := s.excess[t.Key]; known {
		x.eventNo = s.eventNo
		s.excess[t.Key] = x
	}
	return t
}

// locate notes that a seat is on an edge.
func (s *State) locate(t *heldSeat, n model.NodeName, round uint64, now time.Time) {
	p := t.locations[n]
	if p == nil {
		p = &location{}
		t.locations[n] = p
		s.edge(n).seats[t] = struct{}{}
	}
	p.round, p.eventNo, p.heardAt = max(p.round, round), s.eventNo, now
}

// removeWhere removes the matching seats of an edge.
func (s *State) removeWhere(n model.NodeName, match func(*location) bool) {
	for t := range s.edges[n].seats {
		if match(t.locations[n]) {
			s.removeFrom(t, n)
		}
	}
}

// removeFrom removes a seat from an edge. It is free once it is on no edge.
func (s *State) removeFrom(t *heldSeat, n model.NodeName) {
	delete(t.locations, n)
	delete(s.edges[n].seats, t)
	if len(t.locations) > 0 {
		return
	}
	delete(s.seats[t.Key], t.Session)
	if len(s.seats[t.Key]) == 0 {
		delete(s.seats, t.Key)
	}
	s.count--
}
