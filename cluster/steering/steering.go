// Package steering chooses the edges for a viewer. DNS answers, content steering, redirects of full
// edges and `dns explain` all use Rank, so that they agree.
//
// The cost of an edge is its estimated latency in milliseconds, plus penalties, for example for load.
// Nodes with the same view of the cluster give the same answers: nothing here is random.
//
// Equal edges share viewers by a hash of their network into 16 to 64 buckets, assigned by weight. Shares are exact, few
// viewers move on a change, and DNS servers agree without coordination.
//
// Milliseconds as the only unit make each rule explainable, and a busy nearby edge comparable with an idle distant one.
// Other systems suffer from one overriding rule (gdnsd, k8gb), or from empty answers and storms when a site returns
// (Apache Traffic Control). Hence the fallback to all edges, and the slow start.
//
// These alternatives were rejected. Weighted random answers: viewers would change edges with each query. Hashing the
// video: DNS does not know it, and a region fetches each segment once anyway. Measured latency: an edge sees only its
// own viewers, so some would have to be misrouted as probes; distance errs by only some 10 ms in well-connected
// regions.
//
// GeoIP databases are read into memory with oschwald/maxminddb-golang, because truncating a mapped file would crash the
// process. Locations are rounded to whole degrees so that answers can be precomputed; edges within a degree can
// therefore tie.
//
// # Recovery, weights and moves
//
// While an edge recovers, the networks that it does not get yet use another edge, unless that is over 50 ms farther. An
// edge that is new, or was switched to another release, gets all networks at once. A lower load is announced only after
// 30 s, to avoid flapping.
//
// All nodes assign viewers by their /24 or /56 in the same way, so viewers stay with their edge.
//
// A new session gets URLs at another edge if that is better by 30 ms or more, with two exceptions. A signed-in viewer
// who opens the video again within a minute stays, because the better edge may be unreachable for them. A session that
// waits for a start also stays, because its edge has reserved capacity for it.
package steering

import (
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// Viewer is the location of a viewer, as far as it is known.
type Viewer struct {
	Location model.Location
	Region   string // empty if only the location is known
	// Bucket is the number of the viewer's network, from 0 to Snapshot.Buckets - 1 (see Bucket). It
	// decides which one of several equally good edges the viewer gets.
	Bucket int
}

// Choice is an edge as seen from a viewer.
type Choice struct {
	Node    model.Node
	Usable  bool     // false for an edge that should get no viewers
	Cost    float64  // lower is better
	Reasons []string // why it has that cost, for people; only Explain sets it
	// Reachable is false for an edge that viewers cannot use at all.
	Reachable bool
}

// Edge is an edge with what other nodes know about it.
type Edge struct {
	model.Node
	Health Health
	// Recovered is how far an edge is back that was unreachable: it gets more viewers as it rises
	// from 0 to 1. 1 is also the value for an edge that has never been away.
	Recovered float64
	Supply    Supply
	Outdone   bool // an edge that takes viewers has a better Supply
	// Unfit is why viewers would get a certificate error there; empty if they would not.
	Unfit string
}

// Snapshot is the state of all edges at one moment. It is immutable.
type Snapshot struct {
	edges    []rated
	buckets  int
	balanced bool // viewers at one place get different answers
}

// rated is an edge with what does not depend on the viewer.
type rated struct {
	Edge
	at      vector
	located bool
	penalty float64 // for load and health
	class   class
	// near and far have the edge's turn in each bucket: among the edges at the same place, and among
	// all. A turn of notInShare means that another place should serve the bucket.
	near, far []int16
	shares    bool   // near differs by bucket
	starting  []bool // the buckets that the edge does not serve yet, after it was away; nil if it serves all
}

// class sorts edges before their cost does.
type class int

// The classes, from the best.
const (
	usable  class = iota
	spare         // works, but should get no viewers: at capacity, above its weight, or without an origin
	leaving       // draining
	down          // viewers cannot reach it
)

// NewSnapshot makes a Snapshot of the edges among nodes, which are all healthy.
func NewSnapshot(nodes []model.Node) *Snapshot {
	var edges []Edge
	for _, n := range nodes {
		if n.Has(model.EdgeRole) {
			edges = append(edges, Edge{Node: n, Recovered: 1})
		}
	}
	return Of(edges)
}

// Of makes a Snapshot of edges.
func Of(edges []Edge) *Snapshot {
	s := &Snapshot{buckets: bucketsFor(edges)}
	for _, e := range edges {
		r := rated{Edge: e, class: classOf(e), penalty: loadPenalty(e.Busy) + healthPenalty(e.Health)}
		r.at, r.located = place(e.Location, e.Region)
		r.starting = startingBuckets(e, s.buckets)
		s.balanced = s.balanced || r.starting != nil || !r.located && len(edges) > 1
		s.edges = append(s.edges, r)
	}
	slices.SortFunc(s.edges, func(a, b rated) int { return strings.Compare(string(a.Name), string(b.Name)) })
	s.share()
	return s
}

// Buckets is the number of different answers that viewers at one place can get.
func (s *Snapshot) Buckets() int { return s.buckets }

// BucketsAt is 1 if all viewers at v's place get the same answer, else Buckets.
func (s *Snapshot) BucketsAt(v Viewer) int {
	if _, located := place(v.Location, v.Region); located && !s.balanced {
		return 1
	}
	return s.buckets
}

// Rank lists all edges, the best first. Usable ones come before the others; if none is usable, those
// that work best come first, by distance.
func (s *Snapshot) Rank(v Viewer) []Choice { return s.rank(v, false) }

// Explain is Rank with reasons.
func (s *Snapshot) Explain(v Viewer) []Choice { return s.rank(v, true) }

func (s *Snapshot) rank(v Viewer, explain bool) []Choice {
	at, located := place(v.Location, v.Region)
	order := s.best(v, at, located, make([]entry, 0, len(s.edges)))
	out := make([]Choice, len(order))
	for i, o := range order {
		e := &s.edges[o.edge]
		out[i] = Choice{Node: e.Node, Usable: o.class == usable, Cost: o.cost, Reachable: e.class != down}
		if explain {
			out[i].Reasons = e.reasons(v, at, located, s.bucket(v))
		}
	}
	return out
}

// rate returns the class and the cost of an edge for the viewers of a bucket. Latency and known are the
// results of e.latency.
func (e *rated) rate(latency float64, known bool, bucket int) (class, float64) {
	turns, shares := e.near, e.shares
	if !known {
		turns, shares = e.far, true
	}
	cost, turn := e.penalty, turns[bucket]
	if shares && turn == 0 {
		cost = max(0, cost-patience(bucket))
	}
	if e.starting != nil && e.starting[bucket] {
		cost += startPenalty
	}
	if turn == notInShare {
		return max(e.class, spare), cost + latency
	}
	return e.class, cost + latency + float64(turn)*turnPenalty
}

// latency is how long a request takes because of the distance, in milliseconds. known is false if the
// distance is not.
func (e *rated) latency(v Viewer, at vector, located bool) (ms float64, known bool) {
	switch {
	case v.Region != "" && v.Region == e.Region:
		return 0, true
	case !located || !e.located:
		return unknownLatency, false
	}
	return kilometres(at, e.at) * latencyPerKilometre, true
}
