package rollout

import (
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// retryTime is the pause before a node tries a release again that has failed there too late for an undo.
const retryTime = time.Minute

// Commit starts to commit the rollout. It fails with Conflict unless the rollout is done.
func (p *Plan) Commit(now time.Time) error {
	const op = "actors/admin/rollout.Commit"
	switch p.State {
	case Committing, Committed:
	case Done:
		p.enter(now, Committing)
		for _, n := range p.where(func(n *Node) bool { return n.is(NodeRetired) }) {
			n.enter(now, NodePending)
		}
	case Running:
		return fault.New(op, fault.Conflict, "the rollout of %s is still running: wait for it with 'streamgate cluster rollout status --wait'", p.Version)
	default:
		return fault.New(op, fault.Conflict, "the rollout of %s is %s and cannot be committed: %s", p.Version, p.State, p.Reason())
	}
	return nil
}

// commit commits the nodes once all of them run the release, because any of them may then write its new formats.
// Until then the rollout can still be undone.
func (r *round) commit() {
	unfinished := func(n *Node) bool {
		return !n.is(NodeDone) || n.sending() || !r.member(n.Name).Releases.Trial.Stage.InService()
	}
	if !r.Sealed && (len(r.waits) > 0 || r.has(unfinished)) { // a node that did not answer is in waits
		return
	}
	r.Sealed = true
	for _, n := range r.where(func(n *Node) bool { return n.is(NodeDone) }) {
		switch m := r.member(n.Name); {
		case m.canRevert(r.Version):
			r.order(n, Commit)
		case m.runs(r.Version):
			n.enter(r.now, NodeCommitted)
		}
	}
	if !r.has(func(n *Node) bool { return !n.is(NodeCommitted) || n.sending() }) {
		r.enter(r.now, Committed)
	}
}

// retry lets a node switch again after a while: other nodes have committed, so the only way is forward.
func (r *round) retry(n *Node, m Member, why string) {
	if !m.runs(r.Version) {
		r.putBack(n, m)
		if r.now.Sub(n.Since) >= retryTime {
			n.OldReversal = m.Releases.Reverted.At
			return
		}
	}
	r.waits[n.Name] = "failed after other nodes had committed, and will be tried again: " + why
}
