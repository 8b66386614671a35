package seats

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"pgregory.net/rapid"

	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/model"
)

// simulation is a cluster of edges, each with a State. What handle.go and report.go do (claims, seats
// of sessions, reports) is modelled here.
type simulation struct {
	t      *rapid.T
	now    time.Time
	edges  map[model.NodeName]*simEdge
	wire   []simMessage
	next   int // next session
	closed map[model.SessionID]bool

	// unnoticedEnds has, for each evicted session, how many of the seats that the owner kept instead had ended just
	// after their edges confirmed them.
	unnoticedEnds map[model.SessionID]int

	lossy bool // messages may be lost, duplicated and reordered; otherwise each link keeps their order
}

// simEdge is one edge.
type simEdge struct {
	name        model.NodeName
	side        int // only edges with the same side can reach each other
	incarnation uint64
	up          bool
	knows       map[model.NodeName]uint64 // its view, which may be outdated
	state       *State
	confirmed   map[Seat]bool // seats that it was told about since its view changed, and since their key gained a seat

	round   uint64
	held    map[model.SessionID]Seat
	claims  map[model.SessionID]claim
	refused map[model.SessionID]Seat
	at      time.Time // of the last report
}

// simMessage is a message under way. do runs at the receiver, if that is still the same process.
type simMessage struct {
	from, to    *simEdge
	incarnation uint64
	do          func()
}

var edgeNames = []model.NodeName{"e1", "e2", "e3", "e4"}

func newSimulation(t *rapid.T) *simulation {
	w := &simulation{t: t, now: time.Unix(1000, 0), edges: map[model.NodeName]*simEdge{}, closed: map[model.SessionID]bool{}}
	w.unnoticedEnds = map[model.SessionID]int{}
	for _, n := range edgeNames {
		w.edges[n] = &simEdge{name: n}
		w.start(w.edges[n])
	}
	for _, n := range edgeNames {
		w.see(w.edges[n])
	}
	w.flush()
	return w
}

func (w *simulation) start(m *simEdge) {
	m.incarnation, m.up, m.state = m.incarnation+1, true, newState()
	m.confirmed = map[Seat]bool{}
	m.knows, m.refused = map[model.NodeName]uint64{}, map[model.SessionID]Seat{}
	m.held, m.claims = map[model.SessionID]Seat{}, map[model.SessionID]claim{}
}

func (w *simulation) stop(m *simEdge) {
	m.up = false
	clear(m.held)
	clear(m.claims)
	clear(m.refused)
}

// see gives an edge the current view. It reports at once, like report.go.
func (w *simulation) see(m *simEdge) {
	if !m.up {
		return
	}
	now := map[model.NodeName]uint64{}
	for n, o := range w.edges {
		if o.up && o.side == m.side {
			now[n] = o.incarnation
		}
	}
	if maps.Equal(now, m.knows) {
		return
	}
	m.knows = now
	w.apply(m, edgesChanged{maps.Clone(now)})
	w.report(m)
}

func (m *simEdge) owner(key string) model.NodeName {
	var nodes []model.Node
	for n := range m.knows {
		nodes = append(nodes, model.Node{Name: n, Roles: []model.Role{model.EdgeRole}})
	}
	n, _ := placement.Owner(nodes, model.EdgeRole, key)
	return n.Name
}

func (m *simEdge) count() uint64 { m.round++; return m.round + m.incarnation*1_000_000 }

// send sends a message to an edge in the sender's view.
func (w *simulation) send(from *simEdge, to model.NodeName, do func()) {
	m := w.edges[to]
	w.wire = append(w.wire, simMessage{from: from, to: m, incarnation: m.incarnation, do: do})
	if w.lossy && rapid.IntRange(0, 4).Draw(w.t, "doubled") == 0 {
		w.wire = append(w.wire, w.wire[len(w.wire)-1])
	}
}

// deliver delivers one message: the first one of a link or, on lossy links, any.
func (w *simulation) deliver() {
	if len(w.wire) == 0 {
		return
	}
	i := rapid.IntRange(0, len(w.wire)-1).Draw(w.t, "message")
	if !w.lossy {
		first := w.wire[i]
		i = slices.IndexFunc(w.wire, func(m simMessage) bool { return m.from == first.from && m.to == first.to })
	}
	w.take(i)
}

func (w *simulation) take(i int) {
	m := w.wire[i]
	w.wire = slices.Delete(w.wire, i, i+1)
	lost := w.lossy && rapid.IntRange(0, 3).Draw(w.t, "lost") == 0
	if !lost && m.to.up && m.to.incarnation == m.incarnation && m.from.side == m.to.side {
		m.do()
	}
}

func (w *simulation) flush() {
	for len(w.wire) > 0 {
		w.take(0)
	}
}

// apply applies an event at an owner and carries out the effects.
func (w *simulation) apply(m *simEdge, e event) []effect {
	out := m.apply(w.now, e)
	w.t.Logf("%s: %T%+v: %v", m.name, e, e, out)
	for _, ef := range out {
		if ev, ok := ef.(evict); ok {
			w.evict(m, ev)
		}
	}
	return out
}

// apply applies an event, and updates m.confirmed.
func (m *simEdge) apply(now time.Time, e event) []effect {
	var named []Seat
	switch e := e.(type) {
	case edgesChanged:
		clear(m.confirmed)
	case claimed:
		named = []Seat{e.Seat}
	case reported:
		named = slices.Concat(e.Seats, e.Claimed)
	}

	isCounted := func(seat Seat) bool { return m.state.seats[seat.Key][seat.Session] != nil }
	unknown := slices.DeleteFunc(slices.Clone(named), isCounted)
	out := m.state.apply(now, e)

	for _, seat := range unknown {
		if isCounted(seat) {
			maps.DeleteFunc(m.confirmed, func(other Seat, _ bool) bool { return other.Key == seat.Key })
		}
	}
	for _, seat := range named {
		m.confirmed[seat] = true
	}
	return out
}

func (w *simulation) evict(by *simEdge, ev evict) {
	taken := w.seats(ev.Seat.Key)
	w.unnoticedEnds[ev.Seat.Session] = 0
	for _, kept := range by.state.seats[ev.Seat.Key] {
		if by.confirmed[kept.Seat] && !slices.Contains(taken, kept.Seat) {
			w.unnoticedEnds[ev.Seat.Session]++
		}
	}

	to := w.edges[ev.To]
	w.send(by, ev.To, func() {
		if is, ok := to.held[ev.Seat.Session]; ok && is.Key == ev.Seat.Key && to.owner(is.Key) == by.name {
			delete(to.held, ev.Seat.Session)
		}
	})
}

// open opens a session that claims a seat.
func (w *simulation) open(m *simEdge, key string, limit int) {
	w.next++
	seat := Seat{Key: key, Session: model.SessionID(fmt.Sprintf("s%03d", w.next)), Opened: w.now, Limit: limit}
	m.claims[seat.Session] = claim{seat, m.count()}
	w.ask(m, seat.Session)
}

// ask sends a claim, again if it is under way.
func (w *simulation) ask(m *simEdge, id model.SessionID) {
	c, incarnation, by := m.claims[id], m.incarnation, m.owner(m.claims[id].seat.Key)
	asked := m.knows[by]
	owner := w.edges[by]
	if owner == nil {
		return // the edge has no view yet
	}
	w.send(m, by, func() {
		if owner.owner(c.seat.Key) != owner.name {
			return // Unavailable: will be repeated
		}
		is := w.apply(owner, claimed{From: m.name, Incarnation: incarnation, Round: c.round, Seat: c.seat})[0].(answer)
		w.send(owner, m.name, func() {
			if m.incarnation == incarnation && m.claims[id] == c && !is.Wait {
				w.answered(m, c, by, m.knows[by] == asked, is.Granted)
			}
		})
	})
}

// answered models Seats.takeAnswer.
func (w *simulation) answered(m *simEdge, c claim, by model.NodeName, same, granted bool) {
	if granted && (m.owner(c.seat.Key) != by || !same) {
		return
	}
	delete(m.claims, c.seat.Session)
	if granted {
		m.held[c.seat.Session] = c.seat
	} else {
		m.refused[c.seat.Session] = c.seat
	}
}

// free frees the seat of a session that ended here, or on every edge.
func (w *simulation) free(m *simEdge, id model.SessionID, closed bool) {
	seat := m.held[id]
	delete(m.held, id)
	if closed {
		w.closed[id] = true
	}
	owner, e := w.edges[m.owner(seat.Key)], freed{From: m.name, Incarnation: m.incarnation, Round: m.count(), Seats: []Seat{seat}, Closed: closed}
	w.send(m, owner.name, func() { w.apply(owner, e) })
}

// report models Seats.report, with one seat per part.
func (w *simulation) report(m *simEdge) {
	m.at = w.now
	incarnation, round, view := m.incarnation, m.count(), viewOf(slices.Collect(maps.Keys(m.knows)))
	for _, n := range slices.Sorted(maps.Keys(m.knows)) {
		to := w.edges[n]
		parts := []reported{{}}
		for _, id := range slices.Sorted(maps.Keys(m.held)) {
			if m.owner(m.held[id].Key) == n {
				parts = append(parts, reported{Seats: []Seat{m.held[id]}})
			}
		}
		for _, id := range slices.Sorted(maps.Keys(m.claims)) {
			if m.owner(m.claims[id].seat.Key) == n {
				parts[0].Claimed = append(parts[0].Claimed, m.claims[id].seat)
			}
		}
		for i, p := range parts {
			p.From, p.Incarnation, p.Round, p.View, p.Part, p.Last = m.name, incarnation, round, view, uint32(i), i == len(parts)-1
			w.send(m, n, func() { w.apply(to, p) })
		}
	}
}

// pass advances the clock.
func (w *simulation) pass(d time.Duration) {
	w.now = w.now.Add(d)
	for _, n := range edgeNames {
		if m := w.edges[n]; m.up {
			w.apply(m, ticked{})
			if w.now.Sub(m.at) >= reportEvery {
				w.report(m)
			}
		}
	}
}

// seats lists the sessions with a seat of a key, oldest first.
func (w *simulation) seats(key string) []Seat {
	found := map[model.SessionID]Seat{}
	for _, m := range w.edges {
		for id, s := range m.held {
			if s.Key == key {
				found[id] = s
			}
		}
	}
	return slices.SortedFunc(maps.Values(found), byRank)
}

// calm ends all failures and delivers the next reports.
func (w *simulation) calm() {
	w.lossy = false
	for _, m := range w.edges {
		m.side = 0
		if !m.up {
			w.start(m)
		}
	}
	for _, n := range edgeNames {
		w.see(w.edges[n])
	}
	w.flush()
	for i := range 4 {
		w.pass(time.Duration(i/2) * reportEvery)
		for _, n := range edgeNames {
			w.report(w.edges[n])
		}
		w.flush()
	}
}
