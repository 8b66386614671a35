package seats

import (
	"cmp"
	"hash/fnv"
	"maps"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// reportTimeout bounds how long an owner waits for reports after edges joined or left.
	reportTimeout = time.Second
	// excessGrace is how long too many seats are tolerated while some edge, which may have freed one of
	// them, has not reported. It is longer than the time between two reports.
	excessGrace = 3 * reportEvery / 2
	// forgetAfter is how long an owner keeps a seat that its edge no longer reports: the time of
	// five reports.
	forgetAfter = 5 * time.Second
	// maxPause is the longest interruption of this process after which its state is still valid. After a
	// longer one, other edges may have taken over its keys.
	maxPause = 3 * reportEvery
	// maxSeats bounds the seats that an owner counts, some 400 bytes each.
	maxSeats = 200_000
	// maxClosed bounds the closed sessions that are remembered for some seconds.
	maxClosed = 50_000
)

// Seat is a session's seat of a key.
type Seat struct {
	Key     string
	Session model.SessionID
	Opened  time.Time // in whole milliseconds
	Limit   int       // seats per token of the gate
	Waiting bool      // the session has not played yet
	Idle    bool      // it has stopped playing, or its page is gone
}

// byRank orders the seats of a key, those first that are kept longest. Sessions that play go by their age. Among
// waiting ones the newest comes first, because it is on the device that the viewer has turned to. Idle ones come last, likewise.
func byRank(a, b Seat) int {
	age := cmp.Or(a.Opened.Compare(b.Opened), cmp.Compare(a.Session, b.Session))
	switch {
	case a.Idle && b.Idle:
		return -age
	case a.Idle:
		return 1
	case b.Idle:
		return -1
	case a.Waiting && b.Waiting:
		return -age
	case a.Waiting:
		return 1
	case b.Waiting:
		return -1
	}
	return age
}

func heldByRank(a, b *heldSeat) int { return byRank(a.Seat, b.Seat) }

// heldSeat is a seat as its owner knows it. While a session moves to another edge, its seat is on both.
type heldSeat struct {
	Seat
	locations map[model.NodeName]*location
}

// update takes what an edge says about a seat. A session that has played never waits again, although the edge that it
// has left may not know that. That edge also finds it idle.
func (t *heldSeat) update(seat Seat, at model.NodeName) {
	t.Limit = seat.Limit
	t.Waiting = t.Waiting && seat.Waiting

	t.locations[at].isIdle, t.Idle = seat.Idle, true
	for _, p := range t.locations {
		t.Idle = t.Idle && p.isIdle
	}
}

// location is a seat on one edge.
type location struct {
	round   uint64 // of the newest message about it
	eventNo uint64 // number of the event with that message
	heardAt time.Time
	isIdle  bool
}

// excess records since when a key has had too many seats.
type excess struct {
	eventNo uint64    // seats count as confirmed if they were reported in or after this event
	until   time.Time // end of the grace period
}

// edgeRecord is what an owner knows about one edge.
type edgeRecord struct {
	present     bool // in the view
	incarnation uint64
	reported    bool   // since edges last joined or left, and with the same view
	round       uint64 // of the report that is being received
	part        uint32 // next part of that report
	seats       map[*heldSeat]struct{}
	freed       map[model.SessionID]uint64 // rounds of the seats freed since its last report
}

// State is what an owner knows. It is pure.
type State struct {
	edges          map[model.NodeName]*edgeRecord
	view           uint64    // hash of the names of the edges in the view
	reportsDue     time.Time // until then, wait for the reports of all edges
	lastEvent      time.Time // time of the last event
	eventNo        uint64    // number of the current event
	seats          map[string]map[model.SessionID]*heldSeat
	excess         map[string]excess             // keys with too many seats
	closedSessions map[model.SessionID]time.Time // closed sessions that some edge may still report
	count          int
}

func newState() *State {
	return &State{edges: map[model.NodeName]*edgeRecord{}, seats: map[string]map[model.SessionID]*heldSeat{}, excess: map[string]excess{}, closedSessions: map[model.SessionID]time.Time{}}
}

// apply handles an event and returns the effects to carry out.
func (s *State) apply(now time.Time, e event) []effect {
	s.eventNo++
	var out []effect
	switch e := e.(type) {
	case edgesChanged:
		s.edgesChanged(now, e)
	case claimed:
		out = s.claimed(now, e)
	case reported:
		out = s.reported(now, e)
	case freed:
		out = s.freed(now, e)
	case ticked:
		s.ticked(now)
	}
	return append(out, s.evictExcess(now)...)
}

// edgesChanged handles a new view. This edge may now own keys of which it knows nothing, so it waits
// for reports.
func (s *State) edgesChanged(now time.Time, e edgesChanged) {
	same := len(e.Edges) == 0
	for n, incarnation := range e.Edges {
		ed := s.edges[n]
		same = ed != nil && ed.present && ed.incarnation == incarnation
		if !same {
			break
		}
	}
	if same && len(e.Edges) == s.presentEdges() {
		return
	}
	for n, ed := range s.edges {
		if incarnation, inView := e.Edges[n]; ed.present && !inView || inView && incarnation != ed.incarnation {
			s.removeEdge(n) // a new process has none of these sessions unless it reports them
		}
	}
	for n, incarnation := range e.Edges {
		ed := s.edge(n)
		ed.present, ed.incarnation = true, incarnation
	}
	s.view = viewOf(slices.Collect(maps.Keys(e.Edges)))
	s.awaitReports(now)
}

// viewOf hashes the names of edges. Edges with the same hash agree on all owners.
func viewOf(edges []model.NodeName) uint64 {
	h := fnv.New64a()
	for _, n := range slices.Sorted(slices.Values(edges)) {
		_, _ = h.Write([]byte(n)) // never fails
		_, _ = h.Write([]byte{0})
	}
	return h.Sum64()
}

func (s *State) presentEdges() (n int) {
	for _, ed := range s.edges {
		if ed.present {
			n++
		}
	}
	return n
}

// awaitReports makes the owner wait for the reports of all edges, for reportTimeout at most. It may have missed that
// seats were freed, so it also checks each excess anew.
func (s *State) awaitReports(now time.Time) {
	clear(s.excess)
	s.reportsDue = now.Add(reportTimeout)
	for _, ed := range s.edges {
		ed.reported = false
	}
}

// hasAllReports reports whether this owner knows all seats of its keys.
func (s *State) hasAllReports(now time.Time) bool {
	if !now.Before(s.reportsDue) {
		return true
	}
	for _, ed := range s.edges {
		if ed.present && !ed.reported {
			return false
		}
	}
	return true
}

// reported handles one part of an edge's report.
func (s *State) reported(now time.Time, e reported) []effect {
	ed := s.sender(e.From, e.Incarnation)
	switch {
	case ed == nil:
		return nil
	case e.Part == 0 && e.Round > ed.round:
		ed.round, ed.part = e.Round, 0
	case e.Round != ed.round || e.Part != ed.part:
		return nil // outdated, a duplicate, or an earlier part is missing
	}
	ed.part++
	var out []effect
	for _, seat := range e.Seats {
		if _, ended := s.closedSessions[seat.Session]; ended {
			out = append(out, evict{To: e.From, Seat: seat, Closed: true}) // the edge missed the closing
			continue
		}
		t := s.seats[seat.Key][seat.Session]
		if ed.freed[seat.Session] > e.Round || t == nil && s.count >= maxSeats {
			continue
		}
		if t == nil {
			t = s.add(seat)
		}
		s.locate(t, e.From, e.Round, now)
		t.update(seat, e.From)
		s.checkExcess(seat.Key, now)
	}
	for _, seat := range e.Claimed {
		if t := s.seats[seat.Key][seat.Session]; t != nil && t.locations[e.From] != nil {
			s.locate(t, e.From, e.Round, now)
		}
	}
	if e.Last {
		s.reportComplete(ed, e)
	}
	return out
}

// reportComplete removes the seats that a complete report does not contain. If the edge has another
// view, it may have reported some seats to other owners, so nothing is removed.
func (s *State) reportComplete(ed *edgeRecord, e reported) {
	maps.DeleteFunc(ed.freed, func(_ model.SessionID, round uint64) bool { return round < e.Round })
	if e.View != s.view {
		return
	}
	ed.reported = true
	s.removeWhere(e.From, func(p *location) bool { return p.round < e.Round })
}

// freed frees seats on one edge or, for closed sessions, on all edges.
func (s *State) freed(now time.Time, e freed) []effect {
	var out []effect
	ed := s.sender(e.From, e.Incarnation)
	if ed == nil {
		return nil
	}
	for _, f := range e.Seats {
		if len(ed.freed) < maxClosed {
			ed.freed[f.Session] = max(ed.freed[f.Session], e.Round)
		}
		t := s.seats[f.Key][f.Session]
		if t == nil || t.locations[e.From] == nil || t.locations[e.From].round > e.Round {
			continue // unknown, or claimed again since
		}
		s.removeFrom(t, e.From)
		if !e.Closed {
			continue
		}
		if len(s.closedSessions) < maxClosed {
			s.closedSessions[f.Session] = now
		}
		for _, n := range slices.Sorted(maps.Keys(t.locations)) {
			out = append(out, evict{To: n, Seat: t.Seat, Closed: true})
			s.removeFrom(t, n)
		}
	}
	return out
}

// ticked removes seats that their edges stopped reporting. After an interruption it removes nothing,
// because reports may have been missed, and waits for new ones.
func (s *State) ticked(now time.Time) {
	slept := !s.lastEvent.IsZero() && now.Sub(s.lastEvent) > maxPause
	s.lastEvent = now
	if slept {
		s.awaitReports(now)
	}
	maps.DeleteFunc(s.closedSessions, func(_ model.SessionID, at time.Time) bool { return now.Sub(at) > forgetAfter })
	for n := range s.edges {
		s.removeWhere(n, func(p *location) bool {
			if slept {
				p.heardAt = now
			}
			return now.Sub(p.heardAt) > forgetAfter
		})
	}
}

// checkExcess notes whether a key has too many seats.
func (s *State) checkExcess(key string, now time.Time) {
	seats := s.seats[key]
	_, known := s.excess[key]
	switch is := len(seats) > limit(seats, 0); {
	case is && !known:
		s.excess[key] = excess{eventNo: s.eventNo, until: now.Add(excessGrace)}
	case !is && known:
		delete(s.excess, key)
	}
}

// evictExcess evicts the last seats of keys that have too many. First it waits until all edges with
// such seats have reported, or the grace period ends, because some of the seats may be free by now.
func (s *State) evictExcess(now time.Time) []effect {
	var out []effect
	for _, key := range slices.Sorted(maps.Keys(s.excess)) {
		x := s.excess[key]
		if s.checkExcess(key, now); s.excess[key] != x || now.Before(x.until) && !s.allReportedSince(key, x.eventNo) {
			continue
		}
		delete(s.excess, key)
		seats := s.seats[key]
		list := slices.SortedFunc(maps.Values(seats), heldByRank)
		for _, t := range list[limit(seats, 0):] {
			out = append(out, s.evict(t)...)
		}
	}
	return out
}

// evict takes a seat away, on every edge that has it.
func (s *State) evict(t *heldSeat) (out []effect) {
	for _, n := range slices.Sorted(maps.Keys(t.locations)) {
		out = append(out, evict{To: n, Seat: t.Seat})
		s.removeFrom(t, n)
	}
	return out
}

// allReportedSince reports whether every seat of a key was reported after an event.
func (s *State) allReportedSince(key string, event uint64) bool {
	for _, t := range s.seats[key] {
		for _, p := range t.locations {
			if p.eventNo < event {
				return false
			}
		}
	}
	return true
}

// limit is the smallest limit of these seats and another one, which may be 0 for none.
func limit(seats map[model.SessionID]*heldSeat, another int) int {
	least := another
	for _, t := range seats {
		if least == 0 || t.Limit < least {
			least = t.Limit
		}
	}
	return least
}
