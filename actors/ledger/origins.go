package ledger

import (
	"slices"
	"sync"
	"sync/atomic"
	"time"

	"github.com/streamgate/streamgate/cluster/fanout"
	"github.com/streamgate/streamgate/internal/model"
)

// MinLag is the shortest limit for Origins.Behind that an edge can keep. A sighting takes over 2 s to arrive, so a
// shorter one would stop edges that are merely far away.
const MinLag = 3 * time.Second

// Origins knows whether an edge lacks changes that an origin has made. Only a sighting of a live origin makes an edge
// behind, and only reading that origin's feeds ends it; neither silence nor gossip does. Safe for concurrent use.
type Origins struct {
	started time.Time   // everything that the edge has cached is newer
	lagging atomic.Bool // some origin has a pending sighting; spares viewers' requests the lock

	mu       sync.Mutex // guards the rest
	origins  map[model.NodeName]*followed
	reached  time.Time // when any origin last answered
	answered bool      // any has
}

// followed is what an edge knows of one origin.
type followed struct {
	lag   Lag
	read  Position
	heard time.Time // when it last answered this edge itself
}

// NewOrigins returns the Origins of an edge that starts now.
func NewOrigins(now time.Time) *Origins {
	return &Origins{started: now, reached: now, origins: map[model.NodeName]*followed{}}
}

// Observe takes the sightings in an answer.
func (o *Origins) Observe(sightings ...Sighting) {
	for _, s := range sightings {
		o.update(s.Origin, func(f *followed) { f.lag.Observe(s, f.read) })
	}
}

// CatalogRead reports that an origin has sent a batch, and that its catalog's changes up to a cursor have taken effect.
func (o *Origins) CatalogRead(now time.Time, origin model.NodeName, c fanout.Cursor) {
	o.update(origin, func(f *followed) {
		o.reached, o.answered, f.heard = now, true, now
		f.read.Incarnation, f.read.Catalog = c.Incarnation, Mark{c.Generation, c.Seq}
	})
}

// ClosingsRead reports that an origin has answered, and that its closings up to a cursor have taken effect.
func (o *Origins) ClosingsRead(now time.Time, origin model.NodeName, c model.ClosingCursor) {
	o.update(origin, func(f *followed) {
		o.reached, o.answered, f.heard = now, true, now
		f.read.Closings = Mark{c.Generation, c.Seq}
	})
}

// observeAnswer takes the sightings in a publisher's answer to a pull that was sent at asked.
func (o *Origins) observeAnswer(from model.Node, asked time.Time, sightings []Sighting) {
	o.Observe(sightings...)
	if !from.Has(model.OriginRole) || slices.ContainsFunc(sightings, func(s Sighting) bool { return s.Origin == from.Name }) {
		return
	}
	// The origin has just started and reports no position yet, so the last sighting of its previous process is void.
	o.update(from.Name, func(f *followed) {
		if asked.After(f.lag.Current) && asked.After(f.lag.newest.At) {
			f.lag = Lag{Current: asked}
		}
	})
}

// Heard returns when an origin, or one that shares its database, last answered this edge. Sightings do not count. For
// an origin that never has, or an empty name, it returns when any origin last did.
func (o *Origins) Heard(origin model.NodeName) time.Time {
	o.mu.Lock()
	defer o.mu.Unlock()
	own := o.origins[origin]
	if own == nil || own.heard.IsZero() {
		return o.reached
	}
	last := own.heard
	for _, f := range o.origins {
		if g := f.read.Closings.Generation; g != 0 && g == own.read.Closings.Generation && f.heard.After(last) {
			last = f.heard
		}
	}
	return last
}

// update calls change with o.mu held.
func (o *Origins) update(origin model.NodeName, change func(*followed)) {
	o.mu.Lock()
	defer o.mu.Unlock()
	f := o.origins[origin]
	if f == nil {
		if len(o.origins) >= maxOrigins {
			delete(o.origins, oldest(o.origins, func(f *followed) time.Time { return f.lag.Current }))
		}
		f = &followed{lag: Lag{Current: o.started}}
		o.origins[origin] = f
	}
	change(f)
	f.lag.CatchUp(f.read)
	lagging := false
	for _, other := range o.origins {
		// Origins that share a database have the same feed of closings, so catching up with the
		// new leader includes everything of the former one.
		if last := other.lag.newest; other.lag.pending() && last.Closings.Generation == f.lag.had.Closings.Generation && f.lag.Current.After(last.At) {
			other.lag = Lag{Current: last.At, had: last.Position}
		}
		lagging = lagging || other.lag.pending()
	}
	o.lagging.Store(lagging)
}

// Lagging reports whether Behind can be above 0. It takes no lock.
func (o *Origins) Lagging() bool { return o.lagging.Load() }

// Behind returns the age that a missed change to a video of this origin, or to its sessions, can have at most; 0 if the
// edge knows of none. Closings go to every origin, so being behind any of them counts, unless the video's own origin
// has confirmed the edge since. The origin is empty if it is unknown.
func (o *Origins) Behind(now time.Time, origin model.NodeName) (by time.Duration) {
	o.mu.Lock()
	defer o.mu.Unlock()
	own := o.origins[origin]
	for _, f := range o.origins {
		// The last sighting of an origin that is gone for good must not stop other videos during a later outage.
		if own == nil || !own.lag.Current.After(f.lag.newest.At) {
			by = max(by, f.lag.Behind(now))
		}
	}
	if own != nil {
		return min(by, now.Sub(own.lag.Current))
	}
	return by
}

// OriginStatus is an edge's contact with the origins.
type OriginStatus struct {
	Silent time.Duration  // since any origin last answered
	Never  bool           // none has since the edge started
	Ahead  model.NodeName // the origin that the edge is furthest behind, among those sighted recently; empty for none
	Behind time.Duration  // by how much
}

// Status describes the contact with the origins. An origin counts as alive if it was sighted within recent.
func (o *Origins) Status(now time.Time, recent time.Duration) OriginStatus {
	o.mu.Lock()
	defer o.mu.Unlock()
	s := OriginStatus{Silent: now.Sub(o.reached), Never: !o.answered}
	for name, f := range o.origins {
		if by := f.lag.Behind(now); by > s.Behind && now.Sub(f.lag.newest.At) <= recent {
			s.Ahead, s.Behind = name, by
		}
	}
	return s
}

// oldest returns the origin with the earliest time.
func oldest[T any](origins map[model.NodeName]T, at func(T) time.Time) (first model.NodeName) {
	for name, v := range origins {
		if first == "" || at(v).Before(at(origins[first])) {
			first = name
		}
	}
	return first
}
