package rollout

import (
	"cmp"
	"fmt"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// planBlueGreen gives the edges their steps, and returns the regions that lack a spare. Edges without viewers come
// first. Serving edges come last, at the commit, unless they have another role.
func (p *Plan) planBlueGreen(s Survey) (lacking []string) {
	for _, n := range p.where(func(n *Node) bool { return n.has(model.EdgeRole) }) {
		switch m := s.member(n.Name); {
		case m.serves() && !m.runs(p.Version):
			n.Retires = true
		case m.Weight == 0 && !m.Drained && !n.has(model.OriginRole):
			n.Spare, n.Step, n.Soak = true, 1, p.Soak
		case n.onlyEdge():
			n.Step = 1
		}
	}
	for _, old := range p.where(func(n *Node) bool { return n.Retires }) {
		region := fmt.Sprintf("%q", old.Region)
		if len(p.spares(old.Region)) == 0 && !slices.Contains(lacking, region) {
			lacking = append(lacking, region)
		}
	}
	p.planLast(s.Self, func(n *Node) bool { return n.Retires && n.onlyEdge() })
	return lacking
}

// planLast puts some edges into steps after all others. They are the way back, so they must not all restart at once.
func (p *Plan) planLast(self model.NodeName, match func(*Node) bool) {
	const unplanned = -1
	for _, n := range p.where(match) {
		n.Step = unplanned
	}
	p.planOthers(self)
	first, edges := p.lastStep()+1, p.where(match)
	slices.SortStableFunc(edges, func(a, b *Node) int { return cmp.Compare(a.Region, b.Region) })
	for i, n := range edges {
		n.Step = first + i%edgeSteps
	}
}

func (p *Plan) spares(region string) []*Node {
	return p.where(func(n *Node) bool { return n.Spare && n.Region == region })
}

// swap moves the viewers to the spares once all of them have passed. It lowers no weight before the cluster sees
// the raised ones, so that viewers always have an edge.
func (r *round) swap() {
	for _, old := range r.where(func(n *Node) bool { return n.Retires && len(r.spares(n.Region)) == 0 }) {
		r.reinstate(old) // its spares were removed
	}
	spares := r.where(func(n *Node) bool { return n.Spare })
	unready := func(n *Node) bool {
		return !n.is(NodeSoaking) || n.sending() || n.Weight != nil && r.member(n.Name).Weight == 0
	}
	switch {
	case r.Strategy != BlueGreen || r.Swapped || len(r.waits) > 0 || slices.ContainsFunc(spares, unready):
	case !r.Raised:
		r.Raised = true
		for _, n := range spares {
			if share := r.share(n.Region); share > 0 && r.member(n.Name).Weight == 0 {
				n.setWeight(0, share)
			}
		}
	default:
		r.Swapped = true
		for _, n := range spares {
			n.Since = r.now // the soak starts with the viewers
		}
		for _, old := range r.where(func(n *Node) bool { return n.Retires }) {
			r.retire(old)
		}
	}
}

// share is the weight of each spare in a region: together they get what the old edges have.
func (r *round) share(region string) int {
	total, spares := 0, len(r.spares(region))
	for _, old := range r.where(func(n *Node) bool { return n.Retires && n.Region == region }) {
		total += r.member(old.Name).Weight
	}
	return min((total+spares-1)/spares, 100)
}

func (r *round) retire(old *Node) {
	if !slices.ContainsFunc(r.spares(old.Region), func(n *Node) bool { return r.member(n.Name).serves() }) {
		r.reinstate(old) // an operator has taken them out of service
		return
	}
	old.setWeight(r.member(old.Name).Weight, 0)
	if old.onlyEdge() && old.is(NodePending) {
		old.enter(r.now, NodeRetired)
	}
}

// reinstate lets an old edge keep its viewers. It is upgraded in place, in a step of its own.
func (r *round) reinstate(old *Node) {
	old.Retires = false
	old.restoreWeight(r.member(old.Name))
	if old.onlyEdge() && old.is(NodePending, NodeRetired) {
		old.Step, old.Soak = r.lastStep()+1, r.Soak
		old.enter(r.now, NodePending)
	}
}

// swapBack returns the viewers to the old edges, and reports whether the spares are free to restart.
func (r *round) swapBack() bool {
	raised := true
	for _, old := range r.where(func(n *Node) bool { return n.Retires }) {
		m := r.member(old.Name)
		old.restoreWeight(m)
		unseen := m.Releases != nil && m.Weight == 0 && r.now.Sub(r.Since) < gossipTime
		raised = raised && !unseen && (!old.sending() || m.Releases == nil)
	}
	if raised {
		for _, n := range r.where(func(n *Node) bool { return n.Spare }) {
			n.restoreWeight(r.member(n.Name))
		}
	}
	return raised
}
