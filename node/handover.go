package node

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/cluster/steering"
	"github.com/streamgate/streamgate/internal/model"
)

// reconnectEvery is how often an edge that a load balancer should leave out asks its clients to reconnect. Those who
// arrive here again, because the balancer has not noticed yet, are asked the next time.
const reconnectEvery = 5 * time.Second

// Handover says whether other edges can take the viewers of this one. It ignores health checks of edges that share its URL:
// the load balancer may have routed such a check to this edge instead. Safe for concurrent use.
type Handover struct {
	self  func() model.Node // as the cluster sees it
	edges func() *steering.Snapshot
	drain *operate.Switch
}

// Handover returns the Handover of this edge.
func (b *Base) Handover() Handover {
	return Handover{edges: b.Steering.Snapshot, drain: b.Drain, self: func() model.Node {
		if n, ok := b.Members.View().Node(b.Conf.Node.Name); ok {
			return n
		}
		return b.Members.Self()
	}}
}

func (h Handover) anyOther(match func(steering.Choice) bool) bool {
	name := h.self().Name
	return slices.ContainsFunc(h.edges().Rank(steering.Viewer{}), func(c steering.Choice) bool { return c.Node.Name != name && match(c) })
}

// Spare reports whether this edge has the weight 0 while another one takes new viewers.
func (h Handover) Spare() bool {
	self := h.self()
	return self.Weight <= 0 && h.anyOther(func(c steering.Choice) bool {
		if c.Node.PublicURL == self.PublicURL {
			return c.Node.AcceptsViewers() && c.Node.Weight > 0
		}
		return c.Usable && c.Node.PublicURL != ""
	})
}

// Balanced reports whether an edge in service has the same public URL as this one, so that a load balancer can lead
// viewers there.
func (h Handover) Balanced() bool {
	self := h.self()
	return h.anyOther(func(c steering.Choice) bool {
		// An edge with the weight 0 reports ready only if no other one can.
		return c.Node.PublicURL == self.PublicURL && c.Node.TakesOverSessions() && (c.Node.Weight > 0 || self.Weight > 0)
	})
}

// Lingering reports whether this edge is about to stop, but admits the viewers that its load balancer still sends.
func (h Handover) Lingering() bool {
	return h.drain.Draining() && h.drain.Only(operate.Stopping) && h.Balanced() && !h.Spare()
}

// leaving reports whether the load balancer should lead this edge's viewers to another one.
func (h Handover) leaving() bool {
	return (h.drain.Draining() && !h.drain.Only(operate.OnTrial) || h.Spare()) && h.Balanced()
}

// askToReconnect moves the viewers of an edge behind a load balancer, until ctx ends. A redirect would lead back to
// the same URL, and a connection stays with its edge.
func (n *node) askToReconnect(ctx context.Context) error {
	h, v := n.Handover(), n.parts.Viewers
	tick := time.NewTicker(reconnectEvery)
	defer tick.Stop()
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
			v.Reconnect(h.leaving() && v.Sessions() > 0)
		}
	}
}
