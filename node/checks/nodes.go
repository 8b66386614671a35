package checks

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/check"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/events/alert"
)

const (
	// answerLasts is how long a node's status stands in for a missing one. Nodes get only a second to answer, and a
	// busy moment must not pause sales.
	answerLasts = 15 * time.Second
	// missedFor is how long a node that has left is reported. After that it was probably meant to go.
	missedFor = 24 * time.Hour
)

// answers has the last status of each node.
type answers map[model.NodeName]answer

type answer struct {
	status *model.NodeStatus
	at     time.Time
}

// fill gives silent nodes their recent status, and remembers the others'.
func (a *answers) fill(nodes []api.NodeFacts, now time.Time) []api.NodeFacts {
	kept := answers{}
	for i, n := range nodes {
		switch last := (*a)[n.Name]; {
		case n.Status != nil:
			kept[n.Name] = answer{n.Status, now}
		case n.AwaySince == nil && now.Sub(last.at) < answerLasts:
			kept[n.Name], nodes[i].Status = last, last.status
		}
	}

	*a = kept
	return nodes
}

func (f facts) checkNodes() alert.Finding {
	var edges, serving int
	var ofEdges, ofSelf, unplanned []problem
	for _, n := range f.nodes {
		found := f.problemsOf(n)
		if n.Has(model.EdgeRole) {
			edges++
			ofEdges = append(ofEdges, found...)
		}
		if n.Has(model.EdgeRole) && f.serves(n) {
			serving++
		}

		if isTakenOut(n) {
			continue
		}
		unplanned = append(unplanned, found...)
		if n.Name == f.self && f.isImpaired(n) {
			ofSelf = found
		}
	}

	if len(ofEdges) == 0 {
		ofEdges = []problem{{"no edge is running", "start one; 'streamgate cluster members' shows which nodes have joined (docs/join.md)"}}
	}

	switch {
	case f.isStarting() && (serving == 0 || len(ofSelf) > 0):
		return untried(check.Nodes, "the nodes are not ready yet")
	case len(ofSelf) > 0 && (serving > 0 || edges == 0):
		return finding(check.Nodes, check.Failing, "the origin is not ready, so publishing and selling may fail", ofSelf...)
	case edges == 0 && !f.hadEdges:
		return finding(check.Nodes, check.Warning, "the site has no edge yet, so nobody can watch", ofEdges...)
	case serving == 0:
		return finding(check.Nodes, check.Failing, "no edge serves viewers, so nobody can watch", ofEdges...)
	case len(unplanned) > 0:
		return finding(check.Nodes, check.Warning, "a server needs attention", unplanned...)
	case !f.followsAllChains():
		return finding(check.Nodes, check.Warning, "the servers are waiting for the chain",
			problem{"they have no other problem", "repair the chain's provider, and they recover by themselves"})
	}
	return ok(check.Nodes, "the servers are ready", fmt.Sprintf("edges that serve viewers: %d of %d", serving, edges))
}

// isTakenOut reports whether a node is a spare or is drained, or was when it left.
func isTakenOut(n api.NodeFacts) bool {
	// An edge also drains by itself, because of its clock or a failed trial.
	hasFault := n.TrialStage == model.TrialFailed || (n.Status != nil && hasCode(n.Status.Reasons, "clock-wrong"))
	return isSpare(n) || (n.Draining && !hasFault) || (n.Orders != nil && n.Orders.Drain)
}

func isSpare(n api.NodeFacts) bool { return n.Steering != nil && n.Steering.State == "weight-0" }

// hasLostAllEdges reports whether the site has edges, and none of them is ready. An edge that other nodes cannot reach
// still counts, because a NAT may hide it from them alone.
func (f facts) hasLostAllEdges() bool {
	hasEdges := f.hadEdges
	for _, n := range f.nodes {
		if n.Has(model.EdgeRole) && !f.isImpaired(n) {
			return false
		}
		hasEdges = hasEdges || n.Has(model.EdgeRole)
	}
	return hasEdges && !f.isStarting()
}

// isImpaired reports whether a node is silent, or not ready for a reason that no other check has.
func (f facts) isImpaired(n api.NodeFacts) bool {
	return n.Status == nil || len(f.own(n.Status.Reasons)) > 0
}

// serves reports whether viewers can use an edge, as far as this check is concerned.
func (f facts) serves(n api.NodeFacts) bool {
	// The last edge stays ready with a wrong clock, but refuses sign-ins.
	return !f.isImpaired(n) && !f.isUnreachable(n) && !isSpare(n) && !hasCode(n.Status.Warnings, "clock-wrong")
}

// isUnreachable reports whether other nodes fail to reach a ready edge at its public address.
func (f facts) isUnreachable(n api.NodeFacts) bool {
	isReady := n.Status != nil && n.Status.Ready
	return isReady && n.Steering != nil && n.Steering.State == "down"
}

func (f facts) problemsOf(n api.NodeFacts) (out []problem) {
	switch {
	case n.Outdated:
		return []problem{{fmt.Sprintf("%s is refused, because it runs version %s", n.Name, n.Version), "upgrade it (docs/upgrading.md)"}}
	case n.AwaySince != nil && f.now.Sub(*n.AwaySince) > missedFor:
		return nil
	case n.Status == nil:
		return []problem{{fmt.Sprintf("%s does not answer (%s)", n.Name, n.Error),
			fmt.Sprintf("start it, or run 'streamgate cluster remove %s' if it is gone for good", n.Name)}}
	case f.isUnreachable(n):
		out = append(out, problem{fmt.Sprintf("%s gets no viewers (%s)", n.Name, n.Steering.Reason), askWhy(n.Name)})
	case isSpare(n):
		out = append(out, problem{fmt.Sprintf("%s has the weight 0", n.Name), fmt.Sprintf("run 'streamgate cluster weight %s 100'", n.Name)})
	}

	for _, r := range f.own(slices.Concat(n.Status.Reasons, n.Status.Warnings)) {
		out = append(out, problemOf(n.Name, r))
	}
	return out
}

// own leaves out the reasons that belong to another check.
func (f facts) own(reasons []model.NotReady) []model.NotReady {
	return slices.DeleteFunc(slices.Clone(reasons), func(r model.NotReady) bool {
		if r.Part == "chain-stale" || r.Part == "no-watcher" {
			return !f.followsAllChains() // otherwise this node is cut off from the watchers
		}
		return isAboutProviders(r.Part) || strings.HasPrefix(r.Part, "payments-") || strings.HasPrefix(r.Part, "backup")
	})
}

// problemsOfNodes returns what all nodes report under some codes.
func (f facts) problemsOfNodes(isWanted func(code string) bool) (out []problem) {
	for _, n := range f.nodes {
		if n.Status == nil {
			continue
		}
		for _, r := range slices.Concat(n.Status.Reasons, n.Status.Warnings) {
			if isWanted(r.Part) {
				out = append(out, problemOf(n.Name, r))
			}
		}
	}
	return out
}

func problemOf(node model.NodeName, r model.NotReady) problem {
	return problem{fmt.Sprintf("%s: %s", node, r.Problem()), cmp.Or(lowerFirst(r.Remedy), askWhy(node))}
}

func askWhy(node model.NodeName) string { return fmt.Sprintf("run 'streamgate cluster why %s'", node) }

func hasCode(reasons []model.NotReady, code string) bool {
	return slices.ContainsFunc(reasons, func(r model.NotReady) bool { return r.Part == code })
}

// lowerFirst makes a sentence fit into another.
func lowerFirst(sentence string) string {
	first, size := utf8.DecodeRuneInString(sentence)
	if size == 0 {
		return ""
	}
	return string(unicode.ToLower(first)) + sentence[size:]
}
