package rollout

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	// drainTime is how long an edge drains before it restarts: players move with their next segment.
	drainTime = 5 * time.Second
	// gossipTime is the longest that a plan waits to see a weight that the cluster has acknowledged.
	gossipTime = 5 * time.Second
	// patience is how long a node may hold a rollout up before it counts as paused.
	patience = 5 * time.Second
	// restartTime replaces patience while a node restarts. Its parent gives a bad release up sooner.
	restartTime = 30 * time.Second
)

// Action is what an Effect asks for.
type Action string

// The actions. All of them can be repeated.
const (
	Drain     Action = "drain"
	Undrain   Action = "undrain"
	SetWeight Action = "weight"
	Switch    Action = "switch"
	Revert    Action = "revert"
	Commit    Action = "commit"
)

// Effect is an order for a node.
type Effect struct {
	Node    model.NodeName
	Action  Action
	Percent int // of SetWeight
}

// round is one call of Apply.
type round struct {
	*Plan
	Survey
	now     time.Time
	waits   map[model.NodeName]string // what holds each node up
	effects []Effect
}

// Apply advances the plan by what the nodes report, and returns the effects that it needs now. The caller stores
// the plan, carries them out and passes each result to Acknowledge.
func (p *Plan) Apply(now time.Time, s Survey) []Effect {
	if !p.Open() {
		return nil
	}
	p.Origin = s.Self
	r := &round{Plan: p, Survey: s, now: now, waits: map[model.NodeName]string{}}
	r.followMembers()
	if p.State != Undoing {
		r.findFailure()
	}
	for i := range p.Nodes {
		if n, m := &p.Nodes[i], s.member(p.Nodes[i].Name); m.Releases == nil && !n.is(NodeCommitted) {
			r.waits[n.Name] = m.silence()
		}
	}
	if p.State == Undoing {
		r.undo()
	} else {
		r.advance()
	}
	for _, n := range p.where((*Node).sending) {
		r.send(n)
	}
	r.explain()
	p.sortNodes()
	return r.effects
}

// Acknowledge records the result of an effect. Refusal is its error, empty if it succeeded.
func (p *Plan) Acknowledge(now time.Time, e Effect, refusal string) {
	n := p.node(e.Node)
	if n.Refusal = refusal; refusal != "" {
		return
	}
	switch e.Action {
	case Drain:
		n.SendDrain, n.NotBefore = nil, now.Add(drainTime)
	case Undrain:
		n.SendDrain = nil
	case SetWeight:
		n.SendWeight = nil
	case Switch:
		n.NotBefore = now.Add(restartTime) // a second order could wipe out the reversal that the first one causes
	case Revert:
		n.Switched = false
	}
}

// Yield records that an operator has drained or undrained a node, or set its weight. The plan will not restore
// that setting.
func (p *Plan) Yield(name model.NodeName, a Action) {
	switch n := p.node(name); {
	case n == nil:
	case a == SetWeight:
		n.Weight, n.SendWeight = nil, nil
	default:
		n.Drained, n.SendDrain = false, nil
	}
}

func (r *round) order(n *Node, a Action) {
	r.effects = append(r.effects, Effect{Node: n.Name, Action: a})
}

// send orders the next of a node's unacknowledged changes. The weight goes first, so that an edge returns with it.
func (r *round) send(n *Node) {
	switch {
	case n.SendWeight != nil:
		r.effects = append(r.effects, Effect{Node: n.Name, Action: SetWeight, Percent: *n.SendWeight})
	case *n.SendDrain:
		r.order(n, Drain)
	default:
		r.order(n, Undrain)
	}
}

// followMembers drops the nodes that were removed, and adds those that have joined as the last steps.
func (r *round) followMembers() {
	r.Nodes = slices.DeleteFunc(r.Nodes, func(n Node) bool { return slices.Contains(r.Removed, n.Name) })
	for _, m := range r.Members {
		if r.node(m.Name) != nil || r.State == Undoing && !m.canRevert(r.Version) {
			continue
		}
		if m.Releases == nil {
			continue
		}
		n := r.newNode(r.now, m)
		if n.Step = r.lastStep() + 1; m.runs(r.Version) {
			n.State, n.Soak = NodeTrial, 0
		}
		r.Nodes = append(r.Nodes, n)
	}
}

// findFailure undoes the rollout if its release has failed on any node.
func (r *round) findFailure() {
	for i := range r.Nodes {
		n, m := &r.Nodes[i], r.member(r.Nodes[i].Name)
		why := r.failure(n, m)
		switch {
		case why == "" || n.is(NodeCommitted):
		case r.Sealed:
			r.retry(n, m, why)
		default:
			r.beginUndo(r.now, fmt.Sprintf("%s failed on %s: %s", r.Version, n.Name, why))
			r.FailedNode, n.Reason, n.BlockedAt = n.Name, why, time.Time{}
			return
		}
	}
}

// failure says how the release has failed on a node; empty if it has not.
func (r *round) failure(n *Node, m Member) string {
	switch s := m.Releases; {
	case s == nil:
	case s.Reverted != nil && s.Reverted.Version == r.Version && !s.Reverted.At.Equal(n.OldReversal):
		return orUnknown(s.Reverted.Reason)
	case s.Running == r.Version && s.Trial.Stage == model.TrialFailed:
		return orUnknown(s.Trial.Reason)
	}
	return ""
}

func orUnknown(reason string) string {
	if reason == "" {
		return "see its log"
	}
	return reason
}

// explain records what holds each node up, and pauses the rollout while that lasts.
func (r *round) explain() {
	overdue := map[model.NodeName]string{}
	for i := range r.Nodes {
		n := &r.Nodes[i]
		if !slices.ContainsFunc(r.effects, func(e Effect) bool { return e.Node == n.Name }) {
			n.Refusal = ""
		}
		why := r.waits[n.Name]
		if why == "" && n.Refusal != "" {
			why = "did not accept an order: " + n.Refusal
		}
		if why == "" {
			n.unblock(r.now)
			continue
		}
		if n.BlockedAt.IsZero() {
			n.BlockedAt = r.now
		}
		limit := patience
		if n.is(NodeSwitching, NodeTrial, NodeUndoing) && r.member(n.Name).Releases == nil {
			limit = restartTime
		}
		if r.now.Sub(n.BlockedAt) >= limit {
			n.Reason, overdue[n.Name] = why, why
		}
	}
	r.Delay = strings.Join(named(overdue), "; ")
	switch {
	case r.State == Undoing, r.State == Committing:
	case !r.Open():
		r.Delay = ""
	case r.Delay != "":
		r.enter(r.now, Paused)
	case r.has(func(n *Node) bool { return !n.is(NodeDone, NodeRetired) || n.sending() }):
		r.enter(r.now, Running)
	default:
		r.enter(r.now, Done)
	}
}

// unblock ends a wait. Its time does not count towards the node's soak.
func (n *Node) unblock(now time.Time) {
	if n.BlockedAt.IsZero() {
		return
	}
	if n.is(NodeSoaking) && n.Since.Before(n.BlockedAt) {
		n.Since = n.Since.Add(now.Sub(n.BlockedAt))
	}
	n.Reason, n.BlockedAt = "", time.Time{}
}
