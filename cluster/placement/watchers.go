package placement

import (
	"cmp"
	"math"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// Watchers lists the nodes that watch all of these chains: self first if it is one, then those of its
// region, then the others by distance. The order of equally near ones depends on key, so that keys
// are spread over them.
func Watchers(nodes []model.Node, self model.NodeName, chains []model.ChainID, key string) []model.Node {
	all := Ranked(nodes, model.WatcherRole, key)
	all = slices.DeleteFunc(all, func(n model.Node) bool {
		return slices.ContainsFunc(chains, func(id model.ChainID) bool { return !slices.Contains(n.Chains, id) })
	})
	if i := slices.IndexFunc(nodes, func(n model.Node) bool { return n.Name == self }); i >= 0 {
		slices.SortStableFunc(all, func(a, b model.Node) int { return cmp.Compare(remoteness(nodes[i], a), remoteness(nodes[i], b)) })
	}
	return all
}

const (
	earthRadiusKM = 6371
	// bandKM is the width of the distance bands whose watchers count as equally near: a round trip of
	// about 5 ms.
	bandKM = 500
	// otherRegion exceeds the band of any distance.
	otherRegion = 100
)

// remoteness ranks a node by its distance from self. Distance also counts within a region, because
// nodes that name none share the default one. Of the other regions, nodes of unknown distance come last.
func remoteness(self, n model.Node) int {
	known := self.Location.Known() && n.Location.Known()
	switch {
	case n.Name == self.Name:
		return -1
	case n.Region == self.Region && known:
		return band(self, n)
	case n.Region == self.Region:
		return 0
	case known:
		return otherRegion + band(self, n)
	}
	return math.MaxInt
}

// band returns the distance between two nodes in units of bandKM.
func band(self, n model.Node) int {
	const radians = math.Pi / 180
	sinA, cosA := math.Sincos(self.Location.Latitude * radians)
	sinB, cosB := math.Sincos(n.Location.Latitude * radians)
	cosine := sinA*sinB + cosA*cosB*math.Cos((self.Location.Longitude-n.Location.Longitude)*radians)
	return int(earthRadiusKM * math.Acos(max(-1, min(1, cosine))) / bandKM)
}
