package placement

import (
	"slices"

	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/model"
)

// Members is one node's view of the cluster; *membership.Members provides it.
type Members interface {
	Self() model.Node
	View() *membership.View
	Changed() <-chan struct{}
}

// Neighbours tells a node which nodes to fetch a blob from, by its newest view of the cluster. Safe for concurrent use.
type Neighbours struct{ members Members }

// Around returns the Neighbours of the node whose view m gives.
func Around(m Members) Neighbours { return Neighbours{m} }

// Changed returns a channel that is closed when the view changes. Call it before the other
// methods, or a change in between is missed.
func (n Neighbours) Changed() <-chan struct{} { return n.members.Changed() }

// Origins lists the origins, those of this node's region first.
func (n Neighbours) Origins() []model.Node {
	return Origins(n.members.View().Nodes, n.members.Self().Region)
}

// Before lists the edges of this region to ask for a blob before asking an origin. It is empty on
// the edge that fetches the blob from the origin for the region.
func (n Neighbours) Before(key string) []model.Node {
	before, _ := FetchOrder(n.members.View().Nodes, n.members.Self(), key)
	return before
}

// After lists the other edges of this region, to ask when no origin answers: they may have the
// blob.
func (n Neighbours) After(key string) []model.Node {
	_, after := FetchOrder(n.members.View().Nodes, n.members.Self(), key)
	return after
}

// AcrossRegions ranks all edges for a key, this one included, as the function of that name does.
func (n Neighbours) AcrossRegions(key string) []model.Node {
	return AcrossRegions(n.members.View().Nodes, key)
}

// Elsewhere lists the edges of other regions, first those that fetch a blob for theirs.
func (n Neighbours) Elsewhere(key string) []model.Node {
	region := n.members.Self().Region
	return slices.DeleteFunc(n.AcrossRegions(key), func(e model.Node) bool { return e.Region == region })
}

// All lists the public URLs of all other edges, including draining ones.
func (n Neighbours) All() []string {
	self := n.members.Self()
	var out []string
	for _, e := range n.members.View().With(model.EdgeRole) {
		if e.Name != self.Name && e.PublicURL != "" {
			out = append(out, e.PublicURL)
		}
	}
	return out
}
