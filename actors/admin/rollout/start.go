package rollout

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// DefaultSoak is how long a step of edges is watched unless the operator says otherwise.
	DefaultSoak = 30 * time.Second
	maxSoak     = 24 * time.Hour
	// edgeSteps is the number of steps in which the edges follow the canary.
	edgeSteps = 3
	// briefSoak divides the soak of nodes that are switched one at a time.
	briefSoak = 6
	// maxNamed is how many nodes a message names.
	maxNamed = 20
)

// Request is an operator's order to start a rollout.
type Request struct {
	Strategy Strategy
	Version  string // empty for the most recently staged release that all nodes have
	Soak     time.Duration
	Force    bool // restart nodes during shows too
}

func (q Request) check() error {
	const op = "actors/admin/rollout.Start"
	switch {
	case q.Strategy != Canary && q.Strategy != BlueGreen:
		return fault.At(op, fault.Invalid, "/strategy", "%.40q: want canary or blue-green", q.Strategy)
	case q.Soak < 0 || q.Soak > maxSoak:
		return fault.At(op, fault.Invalid, "/soak", "%v: want 0s to 24h", q.Soak)
	}
	return nil
}

// NewPlan plans the rollout that follows history, which is newest first. It fails with Conflict if the cluster is
// not ready for it, and names each node with its remedy.
func NewPlan(now time.Time, q Request, s Survey, history []*Plan) (*Plan, error) {
	const op = "actors/admin/rollout.NewPlan"
	if err := q.check(); err != nil {
		return nil, err
	}
	p := &Plan{ID: 1, Version: cmp.Or(q.Version, newest(s, history)), Strategy: q.Strategy, Soak: q.Soak,
		Force: q.Force, Origin: s.Self, StartedAt: now, State: Running, Since: now}
	if len(history) > 0 {
		p.ID = history[0].ID + 1
	}
	stagedAt, _ := s.staged()
	p.StagedAt = stagedAt[p.Version]
	obstacles := map[model.NodeName]string{}
	broken := s.refusedByAll(p.Version)
	for _, m := range s.Members {
		switch why, r := m.obstacle(p.Version), m.release(p.Version); {
		case broken && r == nil && m.obstacle("") == "": // installing it there would not help
		case why != "":
			obstacles[m.Name] = why
		case q.Version == "" && r != nil && r.StagedAt.IsZero():
			obstacles[m.Name] = "has " + p.Version + " only as a previous release: install it there, or name it with --version"
		}
	}
	switch {
	case len(obstacles) > 0:
		return nil, fault.New(op, fault.Conflict, "the rollout cannot start:\n  %s", strings.Join(named(obstacles), "\n  "))
	case p.Version == "":
		other := "name one with --version"
		if i := slices.IndexFunc(history, func(p *Plan) bool { return p.State == Committed }); i >= 0 && s.accepted(history[i].replaced()) {
			other = goBackTo(history[i].replaced())
		}
		return nil, fault.New(op, fault.Conflict, "no new release is staged: install it on every node first, or %s", other)
	case !slices.ContainsFunc(s.Members, func(m Member) bool { return !m.runs(p.Version) || m.canRevert(p.Version) }):
		return nil, fault.New(op, fault.Conflict, "all nodes already run %s", p.Version)
	}
	for _, m := range s.Members {
		p.Nodes = append(p.Nodes, p.newNode(now, m))
	}
	if q.Strategy == Canary {
		p.planCanary(s)
	} else if lacking := p.planBlueGreen(s); len(lacking) > 0 {
		return nil, fault.New(op, fault.Conflict, "blue-green needs a spare edge in each region, and there is none in %s: "+
			"join an edge there and run 'streamgate cluster weight NODE 0', or use --strategy canary", strings.Join(lacking, ", "))
	}
	p.planOthers(s.Self)
	return p, nil
}

// named returns a line for each node, up to maxNamed.
func named(about map[model.NodeName]string) (lines []string) {
	for i, name := range slices.Sorted(maps.Keys(about)) {
		if i == maxNamed {
			return append(lines, fmt.Sprintf("and %d more", len(about)-i))
		}
		lines = append(lines, string(name)+" "+about[name])
	}
	return lines
}

// newest returns the most recently staged version that all nodes have. If there is none, or if it has failed
// before, it returns the most recently staged one, so that the nodes that lack it are named.
func newest(s Survey, history []*Plan) string {
	stagedAt, holders := s.staged()
	versions := slices.SortedFunc(maps.Keys(stagedAt), func(a, b string) int { return cmp.Or(stagedAt[b].Compare(stagedAt[a]), cmp.Compare(b, a)) })
	versions = slices.DeleteFunc(versions, func(v string) bool { // left over from before the last upgrade
		return slices.ContainsFunc(history, func(p *Plan) bool { return p.State == Committed && p.Version != v && stagedAt[v].Before(p.StagedAt) })
	})
	for _, v := range versions {
		if slices.ContainsFunc(history, func(p *Plan) bool { return p.Version == v && p.FailedNode != "" }) {
			break
		}
		if holders[v] == len(s.Members) {
			return v
		}
	}
	if len(versions) == 0 {
		return ""
	}
	return versions[0]
}

// newNode describes a node that has answered. It has no step yet.
func (p *Plan) newNode(now time.Time, m Member) Node {
	n := Node{Name: m.Name, Region: m.Region, Roles: m.Roles, Previous: m.Releases.Committed, Soak: p.Soak / briefSoak, State: NodePending, Since: now}
	if r := m.Releases.Reverted; r != nil {
		n.OldReversal = r.At
	}
	return n
}

// rank orders nodes by their last role: edges, then watchers and DNS servers, then origins.
func (n *Node) rank() int {
	switch {
	case n.has(model.OriginRole):
		return 2
	case n.has(model.WatcherRole), n.has(model.DNSRole), !n.has(model.EdgeRole):
		return 1
	}
	return 0
}

func (n *Node) onlyEdge() bool { return n.rank() == 0 }

// planCanary gives the canary and the other edges their steps.
func (p *Plan) planCanary(s Survey) {
	serving := map[string]int{} // edges in each region
	for _, m := range s.Members {
		if m.serves() {
			serving[m.Region]++
		}
	}
	idle := func(n *Node) int {
		if s.member(n.Name).serves() {
			return 0
		}
		return 1
	}
	candidates := p.where(func(n *Node) bool {
		return n.has(model.EdgeRole) && !n.has(model.OriginRole) && !s.member(n.Name).runs(p.Version)
	})
	if len(candidates) > 0 {
		canary := slices.MinFunc(candidates, func(a, b *Node) int {
			return cmp.Or(idle(a)-idle(b), a.rank()-b.rank(), serving[b.Region]-serving[a.Region])
		})
		canary.Step, canary.Canary, canary.Soak = 1, true, 2*p.Soak
	}
	// Dealing them out in this order takes a third of each region, and of its serving edges, in each step.
	edges := p.where(func(n *Node) bool { return n.onlyEdge() && !n.Canary })
	slices.SortStableFunc(edges, func(a, b *Node) int { return cmp.Or(idle(a)-idle(b), cmp.Compare(a.Region, b.Region)) })
	first := p.lastStep() + 1
	for i, n := range edges {
		n.Step, n.Soak = first+i%edgeSteps, p.Soak
	}
}

// planOthers gives each remaining node a step of its own. This origin is the last, so it follows its standbys.
func (p *Plan) planOthers(self model.NodeName) {
	rank := func(n *Node) int {
		if n.Name == self {
			return n.rank() + 1
		}
		return n.rank()
	}
	others := p.where(func(n *Node) bool { return n.Step == 0 })
	slices.SortStableFunc(others, func(a, b *Node) int { return rank(a) - rank(b) })
	for _, n := range others {
		n.Step = p.lastStep() + 1
	}
	p.sortNodes()
}

func (p *Plan) sortNodes() {
	slices.SortStableFunc(p.Nodes, func(a, b Node) int { return a.Step - b.Step })
}

func byName(a, b Member) int { return cmp.Compare(a.Name, b.Name) }
