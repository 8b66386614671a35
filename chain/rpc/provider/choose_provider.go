package provider

import (
	"cmp"
	"slices"
	"time"
)

// choose picks the providers to connect to. It prefers available ones, then those without a recent
// failure, then the order of the configuration. If too few are available it ends the pauses of
// those it picked, since callers pause between attempts themselves. Of equally available pairs,
// one that recently disagreed comes last.
func (p *Pool) choose(now time.Time) []*endpoint {
	p.mu.Lock()
	defer p.mu.Unlock()
	ranked := slices.Clone(p.endpoints())
	rank := make(map[*endpoint]preference, len(ranked))
	for _, s := range ranked {
		rank[s] = s.preference(now)
	}
	slices.SortStableFunc(ranked, func(a, b *endpoint) int { return rank[a].compare(rank[b]) })
	best := ranked[:max(p.chain.Quorum, 1)]
	if p.chain.Quorum == maxQuorum {
		best = p.pair(ranked, rank)
	}
	for _, s := range best {
		s.force(now)
	}
	return best
}

// pair picks two providers. Needs p.mu.
func (p *Pool) pair(ranked []*endpoint, rank map[*endpoint]preference) []*endpoint {
	var best []*endpoint
	worse := func(a, b []*endpoint) bool { // whether b is better than a
		for i := range a {
			if rank[a[i]].shut != rank[b[i]].shut {
				return rank[a[i]].shut > rank[b[i]].shut
			}
		}
		return p.disagreedAt[pairKey(a)].After(p.disagreedAt[pairKey(b)])
	}
	for i := range ranked {
		for j := i + 1; j < len(ranked); j++ {
			if two := []*endpoint{ranked[i], ranked[j]}; best == nil || worse(best, two) {
				best = two
			}
		}
	}
	return best
}

// pairKey identifies a pair, whatever its order.
func pairKey(two []*endpoint) [2]*endpoint {
	if two[0].index > two[1].index {
		return [2]*endpoint{two[1], two[0]}
	}
	return [2]*endpoint{two[0], two[1]}
}

// preference ranks a provider; lower is better.
type preference struct {
	shut int       // 0 available, 1 paused, 2 out of calls for today
	lost time.Time // zero if not recently
}

func (a preference) compare(b preference) int {
	if c := cmp.Compare(a.shut, b.shut); c != 0 {
		return c
	}
	return a.lost.Compare(b.lost)
}

// lostRecently is how long a provider ranks behind the others after a connection failed.
const lostRecently = time.Minute

func (s *endpoint) preference(now time.Time) preference {
	s.mu.Lock()
	defer s.mu.Unlock()
	var out preference
	if now.Sub(s.lost) < lostRecently {
		out.lost = s.lost
	}
	switch {
	case s.budget.isUsedUp(now), !s.breaker.exhaustedAt.IsZero() && now.Before(s.breaker.until):
		out.shut = 2
	case s.breaker.isPaused(now):
		out.shut = 1
	}
	return out
}

func (s *endpoint) force(now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.breaker.force(now)
}

// connectFailed records a failed connection attempt.
func (s *endpoint) connectFailed(now time.Time) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lost = now
}
