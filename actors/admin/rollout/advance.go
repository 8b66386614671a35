package rollout

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// canaryWeight is the weight of the first edge while it soaks, in percent.
const canaryWeight = 10

// advance moves the nodes towards the new release.
func (r *round) advance() {
	for i := range r.Nodes {
		if m := r.member(r.Nodes[i].Name); m.Releases != nil {
			r.follow(&r.Nodes[i], m)
		}
	}
	if r.State == Committing {
		r.commit()
	} else {
		r.swap()
	}
	r.beginStep()
}

// follow moves a node to its next state once its report allows that.
func (r *round) follow(n *Node, m Member) {
	s := m.Releases
	// A proven node that restarts has forgotten its trial.
	if t := s.Trial; m.runs(r.Version) && (t.Unchecked != "" || t.Stage == model.TrialPassed && t.Reason == "") {
		n.Unchecked = t.Unchecked
	}
	switch {
	case n.is(NodeRetired, NodeCommitted):
	case n.is(NodePending):
		if why := m.obstacle(r.Version); why != "" {
			r.waits[n.Name] = why
		} else if !m.runs(r.Version) && s.Committed != n.Previous { // for example, this plan comes from a backup
			r.waits[n.Name] = "was upgraded to " + s.Committed + " outside of this rollout: undo the rollout and start another"
		}
	case !m.runs(r.Version) && n.is(NodeSwitching):
		if why := m.obstacle(r.Version); why != "" {
			r.waits[n.Name] = why
			r.putBack(n, m)
		} else if !n.sending() && !r.now.Before(n.NotBefore) {
			n.Switched = true
			r.order(n, Switch)
		}
	case !m.runs(r.Version): // it was reinstalled
		r.putBack(n, m)
	case s.Trial.Inconclusive && !n.is(NodeDone):
		r.waits[n.Name] = "has no verdict, for a cause outside of the release: " + orUnknown(s.Trial.Reason)
	case n.is(NodeSwitching, NodeTrial):
		r.followTrial(n, m)
	case n.is(NodeSoaking):
		r.followSoak(n, m)
	}
}

// putBack returns a node to service, where it waits for its step again.
func (r *round) putBack(n *Node, m Member) {
	n.enter(r.now, NodePending)
	n.setDrained(false)
	if n.Canary {
		n.restoreWeight(m)
	}
}

func (r *round) followTrial(n *Node, m Member) {
	n.enter(r.now, NodeTrial)
	if trial := m.Releases.Trial; trial.Stage.InService() {
		n.setDrained(false)
		n.enter(r.now, NodeSoaking)
	} else if r.now.Sub(n.Since) >= restartTime {
		r.waits[n.Name] = "has no verdict yet: " + orUnknown(trial.Reason)
	}
}

func (r *round) followSoak(n *Node, m Member) {
	switch {
	case n.sending(), !n.BlockedAt.IsZero() && n.back(m), r.now.Sub(n.Since) < n.Soak, n.Spare && !r.Swapped:
	case !n.back(m):
		if r.now.Sub(n.Since) >= restartTime {
			r.waits[n.Name] = "is not ready: see 'streamgate cluster why " + string(n.Name) + "'"
		}
	default:
		if n.Canary {
			n.restoreWeight(m)
		}
		n.enter(r.now, NodeDone)
	}
}

// back reports whether a node is as ready as before its restart. A drain is no fault of the release.
func (n *Node) back(m Member) bool {
	return m.Releases.Trial.Stage.InService() && (m.Releases.Ready || !n.WasReady || m.Drained)
}

// beginStep starts the next step if the previous one is over and nothing holds the rollout up.
func (r *round) beginStep() {
	pending := r.where(func(n *Node) bool { return n.is(NodePending) })
	if len(pending) == 0 || len(r.waits) > 0 {
		return
	}
	next := slices.MinFunc(pending, func(a, b *Node) int { return a.Step - b.Step })
	if r.has(func(n *Node) bool {
		return n.sending() || n.Step != next.Step && n.is(NodeSwitching, NodeTrial, NodeSoaking)
	}) {
		return
	}
	if len(r.Shows) > 0 && !r.Force {
		r.waits[next.Name] = "waits for the end of the live show " + string(r.Shows[0])
		return
	}
	// After a takeover, the leader has a standby's step.
	if next.Name == r.Self {
		for _, other := range pending {
			if other.has(model.OriginRole) && other.Step > next.Step {
				next.Step, other.Step = other.Step, next.Step
			}
		}
		next = slices.MinFunc(pending, func(a, b *Node) int { return a.Step - b.Step })
	}
	step := slices.DeleteFunc(pending, func(n *Node) bool { return n.Step != next.Step })
	for _, n := range step {
		n.enter(r.now, NodeSwitching)
	}
	for _, n := range step {
		m := r.member(n.Name)
		if n.WasReady, n.NotBefore = m.Releases.Ready, (time.Time{}); !m.runs(r.Version) {
			r.prepare(n, m)
		}
	}
}

// prepare moves the viewers of a node that is about to switch.
func (r *round) prepare(n *Node, m Member) {
	if !n.Spare || r.Raised {
		r.drain(n, m)
	}
	sameRegion := func(other Member) bool { return other.Region == n.Region }
	if n.Canary && m.Weight > canaryWeight && slices.ContainsFunc(r.steadyEdges(), sameRegion) {
		n.setWeight(m.Weight, canaryWeight)
	}
}

// drain drains an edge, unless an operator has done so or its viewers have nowhere to go.
func (r *round) drain(n *Node, m Member) {
	if n.has(model.EdgeRole) && !m.Drained && len(r.steadyEdges()) > 0 {
		n.setDrained(true)
	}
}

// steadyEdges returns the edges that serve viewers and are not about to restart.
func (r *round) steadyEdges() (edges []Member) {
	for _, m := range r.Members {
		if n := r.node(m.Name); m.serves() && (n == nil || !n.is(NodeSwitching, NodeUndoing)) {
			edges = append(edges, m)
		}
	}
	return edges
}
