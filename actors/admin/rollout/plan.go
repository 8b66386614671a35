package rollout

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Strategy says how viewers get to the new release.
type Strategy string

// The strategies.
const (
	Canary    Strategy = "canary"     // one edge first, then the others in steps
	BlueGreen Strategy = "blue-green" // spare edges take over at once
)

// State is the state of a rollout.
type State string

// The states of a rollout.
const (
	Running    State = "running"
	Paused     State = "paused" // until a cause outside of the release is gone
	Done       State = "done"   // it awaits a commit or an undo
	Undoing    State = "undoing"
	Undone     State = "undone"
	Committing State = "committing"
	Committed  State = "committed"
)

// NodeState is the state of a node in a rollout.
type NodeState string

// The states of a node.
const (
	NodePending   NodeState = "pending"
	NodeSwitching NodeState = "switching" // it drains, then restarts
	NodeTrial     NodeState = "trial"
	NodeSoaking   NodeState = "soaking" // in service, and watched before the next step
	NodeDone      NodeState = "done"
	NodeRetired   NodeState = "retired" // a spare has its viewers; it runs the previous release until the commit
	NodeUndoing   NodeState = "undoing"
	NodeUndone    NodeState = "undone"
	NodeCommitted NodeState = "committed"
)

// Plan is a rollout as it is stored. Both releases of a rollout read and write it, so fields are only ever
// added, and no word above changes its meaning.
type Plan struct {
	ID        int            `json:"id"`
	Version   string         `json:"version"`
	Strategy  Strategy       `json:"strategy"`
	Soak      time.Duration  `json:"soak"`
	Force     bool           `json:"force,omitempty"`
	Origin    model.NodeName `json:"origin"`             // that runs it
	StagedAt  time.Time      `json:"staged_at,omitzero"` // of Version, on the last node that got it
	StartedAt time.Time      `json:"started_at"`

	State      State          `json:"state"`
	Since      time.Time      `json:"since"`
	Delay      string         `json:"delay,omitempty"` // what holds it up
	Cause      string         `json:"cause,omitempty"` // of its undo
	FailedNode model.NodeName `json:"failed_node,omitempty"`

	Raised  bool `json:"raised,omitempty"`  // the spares were given their weights
	Swapped bool `json:"swapped,omitempty"` // and the old edges lost theirs
	Sealed  bool `json:"sealed,omitempty"`  // a node may have committed, so there is no way back

	Nodes []Node `json:"nodes"` // by step
}

// Node is a node's part in a Plan.
type Node struct {
	Name     model.NodeName `json:"name"`
	Region   string         `json:"region"`
	Roles    []model.Role   `json:"roles"`
	Previous string         `json:"previous"` // the version that it falls back to
	Step     int            `json:"step"`
	Soak     time.Duration  `json:"soak"`
	Canary   bool           `json:"canary,omitempty"`
	Spare    bool           `json:"spare,omitempty"`
	Retires  bool           `json:"retires,omitempty"` // spares take over its viewers

	State NodeState `json:"state"`
	Since time.Time `json:"since"`
	// Reason says what it is waiting for since BlockedAt, or how it ended.
	Reason    string    `json:"reason,omitempty"`
	BlockedAt time.Time `json:"blocked_at,omitzero"`
	Refusal   string    `json:"refusal,omitempty"` // the error of its last effect
	// Unchecked is what its trial had no way to check.
	Unchecked string `json:"unchecked,omitempty"`

	OldReversal time.Time `json:"old_reversal,omitzero"` // of one that this plan must not count
	WasReady    bool      `json:"was_ready,omitempty"`   // before its restart
	Switched    bool      `json:"switched,omitempty"`    // it may have been told to switch, and not to revert since
	NotBefore   time.Time `json:"not_before,omitzero"`   // its next restart

	Drained bool          `json:"drained,omitempty"` // by this plan
	Weight  *WeightChange `json:"weight,omitempty"`
	// SendDrain and SendWeight are changes that the cluster has not acknowledged yet.
	SendDrain  *bool `json:"send_drain,omitempty"`
	SendWeight *int  `json:"send_weight,omitempty"`
}

// WeightChange is a weight that a plan has set, and restores unless an operator changes it.
type WeightChange struct {
	From int `json:"from"`
	To   int `json:"to"`
}

// Open reports whether the rollout is neither undone nor committed.
func (p *Plan) Open() bool { return p.State != Undone && p.State != Committed }

// Reason says why the rollout is undone, and what holds it up.
func (p *Plan) Reason() string {
	if p.Cause != "" && p.Delay != "" {
		return p.Cause + "; the undo is waiting: " + p.Delay
	}
	return p.Cause + p.Delay
}

// clone returns a copy that can be changed. Roles and weights are replaced, never modified.
func (p *Plan) clone() *Plan {
	c := *p
	c.Nodes = slices.Clone(p.Nodes)
	return &c
}

func (p *Plan) enter(now time.Time, s State) {
	if p.State != s {
		p.State, p.Since = s, now
	}
}

// node returns the node with a name, or nil.
func (p *Plan) node(name model.NodeName) *Node {
	if found := p.where(func(n *Node) bool { return n.Name == name }); len(found) > 0 {
		return found[0]
	}
	return nil
}

func (p *Plan) where(match func(*Node) bool) (nodes []*Node) {
	for i := range p.Nodes {
		if match(&p.Nodes[i]) {
			nodes = append(nodes, &p.Nodes[i])
		}
	}
	return nodes
}

func (p *Plan) has(match func(*Node) bool) bool { return len(p.where(match)) > 0 }

func (p *Plan) lastStep() (last int) {
	for _, n := range p.Nodes {
		last = max(last, n.Step)
	}
	return last
}

func (n *Node) enter(now time.Time, s NodeState) {
	if n.State != s {
		n.State, n.Since, n.Refusal = s, now, ""
	}
}

func (n *Node) is(states ...NodeState) bool { return slices.Contains(states, n.State) }

func (n *Node) has(r model.Role) bool { return slices.Contains(n.Roles, r) }

// sending reports whether a change of its drain or weight is still unacknowledged.
func (n *Node) sending() bool { return n.SendDrain != nil || n.SendWeight != nil }

func (n *Node) setDrained(on bool) {
	if n.Drained != on {
		n.Drained, n.SendDrain = on, &on
	}
}

func (n *Node) setWeight(from, to int) { n.Weight, n.SendWeight = &WeightChange{from, to}, &to }

// restoreWeight takes the plan's weight back, unless the node reports one that somebody else has set.
func (n *Node) restoreWeight(m Member) {
	w := n.Weight
	if w == nil {
		return
	}
	n.Weight, n.SendWeight = nil, nil
	if m.Releases == nil || m.Weight == w.To || m.Weight == w.From {
		n.SendWeight = &w.From
	}
}
