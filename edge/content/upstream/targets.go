package upstream

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// maxPeers is how many edges of the region are tried for a blob before an origin: the one in
// charge of it, and its deputy.
const maxPeers = 2

// Peers ranks the edges of this region for each blob, so that only the first one fetches the blob
// from an origin.
type Peers interface {
	// Before lists the edges that rank above this one, the one in charge first. It is empty if
	// this edge is in charge.
	Before(key string) []model.Node
	// After lists the edges that rank below this one. They normally fetch nothing for this edge,
	// but may have the blob when no origin can provide it.
	After(key string) []model.Node
}

// target is a node to ask for a block.
type target struct {
	model.Node
	peer bool // an edge, not an origin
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

// targets lists the nodes to ask for a blob, in order.
func (c *Client) targets(ctx context.Context, key string) []target {
	now := time.Now()
	var out []target
	if c.peers != nil && ctx.Value(forPeer{}) == nil {
		out = c.healthyPeers(c.peers.Before(key), now)
	}
	origins := c.origins.Origins()
	c.videos.note(origins)
	for _, n := range c.health.sort(origins, now) {
		out = append(out, target{n, false})
	}
	return out
}

// lastResorts lists the edges to ask for a blob after all of its targets have failed. If another
// edge requested the blob, there are none, because edges could otherwise ask each other in a
// circle.
func (c *Client) lastResorts(ctx context.Context, key string) []target {
	if c.peers == nil || ctx.Value(forPeer{}) != nil {
		return nil
	}
	return c.healthyPeers(c.peers.After(key), time.Now())
}

// healthyPeers returns the first maxPeers edges that are not avoided.
func (c *Client) healthyPeers(edges []model.Node, now time.Time) []target {
	var out []target
	for _, n := range edges {
		if len(out) < maxPeers && !c.health.avoids(n.Name, now) {
			out = append(out, target{n, true})
		}
	}
	return out
}
