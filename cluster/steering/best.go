package steering

import "github.com/streamgate/streamgate/internal/model"

// maxBest is the largest number of edges that Best can return.
const maxBest = 16

// entry is an edge in a ranking.
type entry struct {
	edge  int // its place in Snapshot.edges, which are sorted by name
	class class
	cost  float64
}

func (a entry) before(b entry) bool {
	if a.class != b.class {
		return a.class < b.class
	}
	return a.cost < b.cost || a.cost == b.cost && a.edge < b.edge
}

// Edges lists all edges by name.
func (s *Snapshot) Edges() []model.Node {
	out := make([]model.Node, len(s.edges))
	for i, e := range s.edges {
		out[i] = e.Node
	}
	return out
}

// Best fills out with the best edges of Rank, as indexes into Edges, and returns their number: only
// usable ones if there are any.
func (s *Snapshot) Best(v Viewer, out []int) int {
	var room [maxBest]entry
	at, located := place(v.Location, v.Region)
	best := s.best(v, at, located, room[:0:min(len(out), maxBest)])
	for i, e := range best {
		if e.class != usable && best[0].class == usable {
			return i
		}
		out[i] = e.edge
	}
	return len(best)
}

// BestInBuckets appends the n best edges for each of the BucketsAt(v) buckets at a viewer's place to out, as
// Best does, and -1 where there are fewer. DNS servers call it for every place on Earth after each change, so
// it allocates nothing and computes each distance once.
func (s *Snapshot) BestInBuckets(v Viewer, n int, out []int16) []int16 {
	var room [maxBest]entry
	var near [usualEdges]distance
	at, located := place(v.Location, v.Region)
	distances := s.distances(v, at, located, near[:0])
	buckets := s.buckets
	if located && !s.balanced {
		buckets = 1
	}
	for bucket := range buckets {
		best := s.bestAt(distances, bucket, room[:0:min(n, maxBest)])
		for i := range n {
			if i >= len(best) || best[i].class != usable && best[0].class == usable {
				out = append(out, -1)
			} else {
				out = append(out, int16(best[i].edge))
			}
		}
	}
	return out
}

// usualEdges is the number of edges for which BestInBuckets needs no allocation.
const usualEdges = 64

// distance is the latency between a viewer and an edge.
type distance struct {
	ms    float64
	known bool
}

// distances appends the distance to each edge.
func (s *Snapshot) distances(v Viewer, at vector, located bool, out []distance) []distance {
	for i := range s.edges {
		ms, known := s.edges[i].latency(v, at, located)
		out = append(out, distance{ms, known})
	}
	return out
}

// best fills the capacity of out with the best edges.
func (s *Snapshot) best(v Viewer, at vector, located bool, out []entry) []entry {
	var near [usualEdges]distance
	return s.bestAt(s.distances(v, at, located, near[:0]), s.bucket(v), out)
}

// bestAt is best for known distances.
func (s *Snapshot) bestAt(distances []distance, bucket int, out []entry) []entry {
	served := false
	for _, shared := range []bool{true, false} {
		out = out[:0]
		for i := range s.edges {
			e := &s.edges[i]
			next := entry{edge: i}
			next.class, next.cost = e.rate(distances[i].ms, distances[i].known, bucket)
			if !shared { // all weights leave this bucket to others
				next.class = e.class
			}
			served = served || next.class == usable
			if len(out) < cap(out) {
				out = append(out, next)
			} else if len(out) == 0 || !next.before(out[len(out)-1]) {
				continue
			}
			place := len(out) - 1
			for ; place > 0 && next.before(out[place-1]); place-- {
				out[place] = out[place-1]
			}
			out[place] = next
		}
		if served {
			break
		}
	}
	return out
}

// bucket is the viewer's bucket, whatever number the caller gave.
func (s *Snapshot) bucket(v Viewer) int { return ((v.Bucket % s.buckets) + s.buckets) % s.buckets }
