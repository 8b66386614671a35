package verdict

import (
	"slices"

	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/internal/model"
)

// observerOf returns the node that tries an edge: an origin or a DNS server, else another edge; one in the edge's region if
// possible. Nodes with the same view agree. It returns false if no node can.
func observerOf(nodes []model.Node, edge model.Node) (model.Node, bool) {
	able := slices.DeleteFunc(slices.Clone(nodes), func(n model.Node) bool {
		return n.Name == edge.Name || !n.Trial.InService()
	})
	near := slices.DeleteFunc(slices.Clone(able), func(n model.Node) bool { return n.Region != edge.Region })
	for _, roles := range [][]model.Role{{model.OriginRole, model.DNSRole}, {model.EdgeRole}} {
		for _, among := range [][]model.Node{near, able} {
			for _, role := range roles {
				if n, ok := placement.Owner(among, role, string(edge.Name)); ok {
					return n, true
				}
			}
		}
	}
	return model.Node{}, false
}

// baselinesFor lists the edges with which a candidate can be compared: proven ones of another version. An edge of the same
// version would share its faults.
func baselinesFor(nodes []model.Node, candidate model.Node) []model.Node {
	return slices.DeleteFunc(placement.Ranked(nodes, model.EdgeRole, string(candidate.Name)), func(n model.Node) bool {
		return n.Trial != model.TrialProven || n.Version == candidate.Version
	})
}

// isNewIn reports whether the version of a node with a fresh data folder is new to its cluster: other nodes are in service,
// and none of them has this version, or it has failed on one. An edge looks only at edges, since only they have played the
// trial video.
func isNewIn(nodes []model.Node, self model.Node) bool {
	others, known := false, false
	for _, n := range nodes {
		switch same := n.Version == self.Version; {
		case n.Name == self.Name || self.Has(model.EdgeRole) && !n.Has(model.EdgeRole):
		case same && n.Trial == model.TrialFailed:
			return true
		case n.Trial.InService():
			others, known = true, known || same
		}
	}
	return others && !known
}
