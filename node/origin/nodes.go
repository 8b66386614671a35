package origin

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/geoip"
	"github.com/streamgate/streamgate/origin/api"
)

// Nodes lists the status of all nodes, followed by workers outside of the cluster and the nodes that left.
func (c cluster) Nodes(ctx context.Context) ([]api.NodeFacts, error) {
	var out []api.NodeFacts
	for _, a := range c.nodes.All(ctx) {
		out = append(out, c.present(a))
	}
	out = append(out, c.connectedWorkers()...)
	for _, g := range c.Members.Absent() {
		if !slices.ContainsFunc(out, func(n api.NodeFacts) bool { return n.Name == g.Name }) { // it may have left after it answered
			out = append(out, absent(g))
		}
	}
	return out, nil
}

// Node returns the status of one node.
func (c cluster) Node(ctx context.Context, name model.NodeName) (api.NodeFacts, error) {
	a, err := c.nodes.One(ctx, name)
	if err != nil {
		if n, ok := c.connectedWorker(name); ok {
			return n, nil
		}
		if n, ok := c.absent(name); ok {
			return n, nil
		}
	}
	return c.present(a), err
}

// Drain starts or ends the draining of a node.
func (c cluster) Drain(ctx context.Context, name model.NodeName, drain bool) error {
	err := c.nodes.Drain(ctx, name, drain)
	if err != nil {
		if n, ok := c.absent(name); ok {
			return fault.New("node/origin.Drain", fault.Unavailable, "%s is %s", name, n.Error)
		}
	}
	return err
}

// ReplaceCertificate gets a node a public certificate with a new key and has the old one revoked.
func (c cluster) ReplaceCertificate(ctx context.Context, name model.NodeName) error {
	return c.nodes.ReplaceCertificate(ctx, name)
}

func (c cluster) present(a operate.Answer) api.NodeFacts {
	return api.NodeFacts{Node: a.Node, Status: a.Status, Error: a.Error, Steering: c.edgeSteering(a.Name), Place: placeOf(a.Node)}
}

// placeOf returns where a node is: where its operator says, else where its region is.
func placeOf(n model.Node) *api.Location {
	at, known := n.Location, n.Location.Known()
	if !known {
		at, known = geoip.Region(n.Region)
	}
	if !known {
		return nil
	}
	return &api.Location{Latitude: at.Latitude, Longitude: at.Longitude}
}

func absent(g membership.Gone) api.NodeFacts {
	since := g.Since.UTC().Truncate(time.Second)
	return api.NodeFacts{Node: g.Node, Error: "away since " + since.Format(time.RFC3339), AwaySince: &since, Place: placeOf(g.Node)}
}

func (c cluster) absent(name model.NodeName) (api.NodeFacts, bool) {
	for _, g := range c.Members.Absent() {
		if g.Name == name {
			return absent(g), true
		}
	}
	return api.NodeFacts{}, false
}
