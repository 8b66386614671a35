package rollout

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// readyTime is the longest that an undo waits for a node to become ready before it restarts the next.
const readyTime = 10 * time.Second

// Undo starts to undo the rollout on an operator's order. It fails with Conflict once a node may have committed.
func (p *Plan) Undo(now time.Time, by string) error {
	switch {
	case p.Sealed:
		remedy := "roll out another release"
		if old := p.replaced(); old != "" {
			remedy += ", or " + goBackTo(old)
		}
		if p.State == Committing {
			remedy = "wait for the commit, then " + remedy
		}
		return fault.New("actors/admin/rollout.Undo", fault.Conflict, "the rollout of %s is %s and cannot be undone: %s", p.Version, p.State, remedy)
	case p.State != Undoing && p.State != Undone:
		p.beginUndo(now, by+" requested the undo")
	}
	return nil
}

// replaced returns the release that the first upgraded node ran before, empty if there is none.
func (p *Plan) replaced() string {
	for _, n := range p.Nodes {
		if n.Previous != "" && n.Previous != p.Version {
			return n.Previous
		}
	}
	return ""
}

func goBackTo(version string) string {
	return "go back with 'streamgate cluster rollout start --version " + version + "'"
}

func (p *Plan) beginUndo(now time.Time, cause string) {
	p.enter(now, Undoing)
	p.Cause, p.Delay = cause, ""
}

// undo returns the nodes to their previous releases, last step first. A node that is away holds up no other.
func (r *round) undo() {
	free := r.swapBack()
	var serving []*Node // with the new release
	for i := range r.Nodes {
		n, m := &r.Nodes[i], r.member(r.Nodes[i].Name)
		switch {
		case n.is(NodePending, NodeRetired) && !n.Switched && !m.canRevert(r.Version):
			delete(r.waits, n.Name) // it was never switched, so it may be away
			if n.is(NodeRetired) {
				n.enter(r.now, NodeUndone)
			}
		case m.Releases == nil:
			if n.is(NodeUndone) {
				delete(r.waits, n.Name)
			}
		case n.is(NodeUndoing):
			r.followUndo(n, m)
		case m.canRevert(r.Version) && m.Releases.Trial.Stage.InService() && !n.Drained:
			serving = append(serving, n)
		case m.runs(r.Version) && !m.canRevert(r.Version):
			n.enter(r.now, NodeDone)
			n.Reason, n.Switched = "has no previous release to return to", false
			r.restore(n, m)
		case !n.is(NodeUndone) || m.runs(r.Version): // no viewer depends on it, so it need not wait for its turn
			n.enter(r.now, NodeUndoing)
			n.NotBefore = time.Time{}
			r.followUndo(n, m)
		}
	}
	restarting := func(n *Node) bool { return n.is(NodeUndoing) && r.now.Sub(n.Since) < restartTime }
	switch {
	case !free || r.has(restarting):
	case len(serving) > 0:
		r.undoStep(serving)
	case len(r.waits) == 0 && !r.has(func(n *Node) bool { return n.is(NodeUndoing) || n.sending() }):
		r.enter(r.now, Undone)
	}
}

// undoStep starts to undo the last step among nodes.
func (r *round) undoStep(nodes []*Node) {
	last := slices.MaxFunc(nodes, func(a, b *Node) int { return a.Step - b.Step }).Step
	step := slices.DeleteFunc(nodes, func(n *Node) bool { return n.Step != last })
	for _, n := range step {
		n.enter(r.now, NodeUndoing)
	}
	for _, n := range step {
		m := r.member(n.Name)
		n.WasReady, n.NotBefore = m.Releases.Ready, time.Time{}
		r.drain(n, m)
	}
}

func (r *round) followUndo(n *Node, m Member) {
	switch {
	case m.canRevert(r.Version) && m.Releases.Trial.Stage.InService() && r.draining(n):
	case m.canRevert(r.Version), n.Switched && m.Releases.Staging && !m.runs(r.Version): // a switch may be under way
		r.order(n, Revert)
	default:
		n.Switched = false
		r.restore(n, m)
		if !n.sending() && (n.back(m) || r.now.Sub(n.Since) >= drainTime+readyTime) {
			n.enter(r.now, NodeUndone)
		}
	}
}

// draining reports whether the viewers of a node are still moving. An undo does not wait for a drain that is refused.
func (r *round) draining(n *Node) bool {
	return n.Drained && (n.SendDrain != nil && n.Refusal == "" || r.now.Before(n.NotBefore))
}

// restore takes back what the plan has changed on a node. The weights of a swap are left to swapBack.
func (r *round) restore(n *Node, m Member) {
	if n.setDrained(false); n.Canary {
		n.restoreWeight(m)
	}
}
