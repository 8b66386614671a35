package ledger

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Mark is an entry of a feed.
type Mark struct{ Generation, Seq uint64 }

// Position is how far the two feeds of an origin's process have come, or have been read.
type Position struct {
	Incarnation       uint64
	Catalog, Closings Mark
}

// includes reports whether a reader at p has everything up to q.
func (p Position) includes(q Position) bool {
	if p.Incarnation != q.Incarnation {
		// Another process may have lost entries and reused their numbers, so a higher number proves nothing.
		return p.Catalog == q.Catalog && p.Closings == q.Closings
	}
	return p.Catalog.includes(q.Catalog) && p.Closings.includes(q.Closings)
}

func (m Mark) includes(n Mark) bool { return m.Generation == n.Generation && m.Seq >= n.Seq }

// Sighting is an origin's position at a moment when it was alive. Times are by this node's monotonic clock, and never
// later than the truth.
type Sighting struct {
	Origin model.NodeName
	Position
	At      time.Time
	Started time.Time // when the origin's process began to publish
}

// Lag is how far an edge is behind one origin. It is pure and comparable, so test/faults/modelcheck explores it.
type Lag struct {
	// Current is the newest moment at which the origin had nothing that the edge lacks.
	Current time.Time
	had     Position // the origin's position then
	// oldest and newest are sightings that the edge has not caught up with; zero if there are none. With only the newest,
	// an edge that follows a busy origin at a short distance would never be current.
	oldest, newest Sighting
}

// Observe takes a sighting; read is how far the edge has read that origin's feeds.
func (l *Lag) Observe(s Sighting, read Position) {
	switch {
	case !s.At.After(l.Current):
	case s.Position == l.had && !l.pending():
		l.Current = s.At // also if the edge has since moved on to the origin's next process
	case !l.pending():
		l.oldest, l.newest = s, s
	case s.At.After(l.newest.At):
		l.newest = s
	}
	l.CatchUp(read)
}

// CatchUp takes how far the edge has read the origin's feeds.
func (l *Lag) CatchUp(read Position) {
	switch {
	case !l.pending():
	case read.includes(l.newest.Position):
		*l = Lag{Current: l.newest.At, had: l.newest.Position}
	case read.includes(l.oldest.Position):
		l.Current, l.had, l.oldest = l.oldest.At, l.oldest.Position, l.newest
	}
}

func (l *Lag) pending() bool { return !l.newest.At.IsZero() }

// Behind returns the age that a change which the edge lacks can have at most, or 0 if it lacks none that it knows of.
// The time before the origin started does not count: after an outage, edges need a moment to reconnect.
func (l *Lag) Behind(now time.Time) time.Duration {
	if !l.pending() {
		return 0
	}
	return min(now.Sub(l.Current), now.Sub(l.oldest.Started))
}
