package upstream

import (
	"context"
	"net/http"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// maxPeers is how many edges of the region are tried for a blob before an origin: the one in
// charge of it, and its deputy.
const maxPeers = 2

// maxDistant is how many edges of other regions are asked for a blob that no origin provides.
const maxDistant = 8

// onlyIfCached is the Cache-Control of those requests (RFC 9111, 5.2.1.7).
const onlyIfCached = "only-if-cached"

// WantsCachedOnly reports whether another edge's request must not start a fetch.
func WantsCachedOnly(r *http.Request) bool { return r.Header.Get("Cache-Control") == onlyIfCached }

// Peers ranks the edges of this region for each blob, so that only the first one fetches the blob
// from an origin.
type Peers interface {
	// Before lists the edges that rank above this one, the one in charge first. It is empty if
	// this edge is in charge.
	Before(key string) []model.Node
	// After lists the edges that rank below this one. They normally fetch nothing for this edge,
	// but may have the blob when no origin can provide it.
	After(key string) []model.Node
	// Elsewhere lists the edges of other regions, first those that are most likely to have the blob.
	Elsewhere(key string) []model.Node
}

// target is a node to ask for a block.
type target struct {
	model.Node
	peer    bool // an edge, not an origin
	distant bool // an edge of another region
	forPart bool // it is asked for a part of a show, which is useless a second later
}

// String returns the metric label.
func (t target) String() string {
	if t.peer {
		return "edge"
	}
	return "origin"
}

type forPeer struct{}

// ForPeer marks a fill that another edge requested. Such a fill must come from an origin, because
// two edges with different views of the cluster could otherwise wait for each other.
func ForPeer(ctx context.Context) context.Context { return context.WithValue(ctx, forPeer{}, true) }

// IsForPeer reports whether ForPeer has marked a fill.
func IsForPeer(ctx context.Context) bool { return ctx.Value(forPeer{}) != nil }

// targets lists the nodes to ask for a blob, in order. The last resorts are for when all of them have failed. If another
// edge requested the blob, only origins are asked, because edges could otherwise ask each other in a circle.
func (c *Client) targets(ctx context.Context, b *block) (first []target, lastResorts func() []target) {
	none := func() []target { return nil }
	if b.inShow != nil {
		return c.targetsInShow(ctx, b), none
	}

	origins := c.originTargets()
	if c.peers == nil || IsForPeer(ctx) {
		return origins, none
	}

	key := b.blob.CID
	inCharge := c.healthyPeers(c.peers.Before(key), maxPeers)
	if c.silent != nil && c.silent() { // each origin would take seconds to time out
		return slices.Concat(inCharge, c.otherCaches(key), origins), none
	}
	return append(inCharge, origins...), func() []target { return c.otherCaches(key) }
}

func (c *Client) originTargets() (origins []target) {
	nodes := c.origins.Origins()
	c.videos.note(nodes)
	for _, n := range c.health.sort(nodes, time.Now()) {
		origins = append(origins, target{Node: n})
	}
	return origins
}

// otherCaches lists the edges that fetch nothing for this one, but may have a blob.
func (c *Client) otherCaches(key string) []target {
	distant := c.healthyPeers(c.peers.Elsewhere(key), maxDistant)
	for i := range distant {
		distant[i].distant = true
	}
	return append(c.healthyPeers(c.peers.After(key), maxPeers), distant...)
}

// healthyPeers returns the first edges that are not avoided.
func (c *Client) healthyPeers(edges []model.Node, most int) []target {
	var out []target
	for _, n := range edges {
		if len(out) < most && !c.health.avoids(n.Name, time.Now()) {
			out = append(out, target{Node: n, peer: true})
		}
	}
	return out
}
