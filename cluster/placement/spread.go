package placement

import "github.com/streamgate/streamgate/internal/model"

// AcrossRegions ranks the edges for a key: the first of each region, and then all others. So the first two survive the
// loss of any one region, and after a loss the survivor still comes first. Nodes that are also origins are left out,
// because they have no server for other edges.
func AcrossRegions(nodes []model.Node, key string) []model.Node {
	var firsts, others []model.Node
	seen := map[string]bool{}
	for _, n := range Ranked(nodes, model.EdgeRole, key) {
		switch {
		case n.PeerURL == "" || n.Has(model.OriginRole):
		case seen[n.Region]:
			others = append(others, n)
		default:
			seen[n.Region] = true
			firsts = append(firsts, n)
		}
	}
	return append(firsts, others...)
}
