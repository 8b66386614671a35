package origin

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/actors/admin/operate"
	"github.com/streamgate/streamgate/actors/admin/trust"
	"github.com/streamgate/streamgate/cluster/admission"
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
	for _, name := range c.missing() {
		listed := slices.ContainsFunc(out, func(n api.NodeFacts) bool { return n.Name == name }) // it may have left after it answered
		if n, ok := c.absent(name); ok && !listed {
			out = append(out, n)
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

// Drain starts or ends the draining of a node, which may be away.
func (c cluster) Drain(ctx context.Context, name model.NodeName, drain bool) error {
	if _, err := c.member("node/origin.Drain", name); err != nil {
		return err
	}
	return c.TrustSync.Drain(ctx, name, drain)
}

// member returns a node that can take orders.
func (c cluster) member(op string, name model.NodeName) (model.Node, error) {
	n, ok := c.known(name)
	switch {
	case !ok:
		return n, fault.New(op, fault.NotFound, "no node %q in the cluster", name)
	case model.OnlyTranscodes(n.Roles):
		return n, fault.New(op, fault.NotFound, "no node %q among those that can have viewers: it only transcodes", name)
	}
	return n, nil
}

// known returns what this origin knows of a node that was not removed. Of one that has been away since before this
// origin started, that is at most its roles.
func (c cluster) known(name model.NodeName) (model.Node, bool) {
	if n, ok := c.Members.View().Node(name); ok {
		return n, true
	}
	if g, ok := c.gone(name); ok {
		return g.Node, true
	}
	for _, a := range c.Admitted() {
		if a.Name == name {
			return model.Node{Name: name, Roles: a.Roles, Region: c.admission.Region(name)}, true
		}
	}
	if c.isWorker(name) {
		return model.Node{Name: name, Roles: []model.Role{model.WorkerRole}}, true
	}
	return model.Node{Name: name}, c.everOrdered(name)
}

func (c cluster) everOrdered(name model.NodeName) bool {
	record := c.Trust.Record()
	return record.Drains[name].At != 0 || record.Weights[name].At != 0
}

// orders returns what the cluster holds for a node, nil for nothing.
func (c cluster) orders(name model.NodeName) *api.NodeOrders {
	record := c.Trust.Record()
	out := api.NodeOrders{Drain: record.Drains[name].Active()}
	if w := record.Weights[name]; w.Active() {
		out.Weight = &w.Percent
	}
	if out == (api.NodeOrders{}) {
		return nil
	}
	return &out
}

// ReplaceCertificate gets a node a public certificate with a new key and has the old one revoked.
func (c cluster) ReplaceCertificate(ctx context.Context, name model.NodeName) error {
	return c.nodes.ReplaceCertificate(ctx, name)
}

func (c cluster) present(a operate.Answer) api.NodeFacts {
	return api.NodeFacts{Node: a.Node, Status: a.Status, Error: c.withExpiry(a.Name, a.Error), Steering: c.edgeSteering(a.Name), Place: placeOf(a.Node),
		TrialStage: a.Trial, Orders: c.orders(a.Name), Drain: (*api.DrainProgress)(a.Drain), ClockOffset: a.ClockOffset,
		Standby: a.PeerURL != "" && !a.Has(model.OriginRole) && !a.Has(model.EdgeRole)}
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

// missing names the nodes that left, those that are expected, and those for which the cluster holds an order.
func (c cluster) missing() []model.NodeName {
	var out []model.NodeName
	for _, g := range c.Members.Absent() {
		out = append(out, g.Name)
	}
	for _, n := range c.expected() {
		if _, hasExpired := c.admission.Expired(n.Name); !hasExpired { // after that, it was probably meant to go
			out = append(out, n.Name)
		}
	}

	record := c.Trust.Record()
	for _, orders := range []trust.Orders{record.Drains, record.Weights} {
		for name, o := range orders {
			if o.Active() {
				out = append(out, name)
			}
		}
	}
	return out
}

// expected lists the nodes that the registry expects, and that are not in the view.
func (c cluster) expected() []admission.Node {
	if c.admission == nil {
		return nil
	}

	view := c.Members.View()
	return slices.DeleteFunc(c.admission.Expected(), func(n admission.Node) bool {
		_, isHere := view.Node(n.Name)
		return isHere
	})
}

// withExpiry adds the likely cause to what is said of a node that does not answer.
func (c cluster) withExpiry(name model.NodeName, problem string) string {
	if c.admission == nil || problem == "" {
		return problem
	}

	at, hasExpired := c.admission.Expired(name)
	if !hasExpired {
		return problem
	}
	return fmt.Sprintf("the last certificate that this origin knows of expired on %s: remove the node and invite it again; %s", at.Format(time.DateOnly), problem)
}

func (c cluster) gone(name model.NodeName) (membership.Gone, bool) {
	for _, g := range c.Members.Absent() {
		if g.Name == name {
			return g, true
		}
	}
	return membership.Gone{}, false
}

// absent describes a node that left, or that is expected or has had an order, and has not been seen since this origin
// started.
func (c cluster) absent(name model.NodeName) (api.NodeFacts, bool) {
	g, left := c.gone(name)
	when := "since"
	if !left {
		_, isHere := c.Members.View().Node(name)
		isExpected := slices.ContainsFunc(c.expected(), func(n admission.Node) bool { return n.Name == name })
		if isHere || (!isExpected && !c.everOrdered(name)) {
			return api.NodeFacts{}, false
		}
		g.Node, _ = c.known(name)
		g.Since, when = time.UnixMilli(int64(c.Members.Self().Incarnation)), "since before"
	}
	since := g.Since.UTC().Truncate(time.Second)
	problem := c.withExpiry(name, "away "+when+" "+since.Format(time.RFC3339))
	if g.Outdated {
		problem = fmt.Sprintf("refused, because version %s is older than release %s: upgrade it", g.Version, membership.MinimumRelease)
	}
	return api.NodeFacts{Node: g.Node, Error: problem, AwaySince: &since, Outdated: g.Outdated, Place: placeOf(g.Node), Orders: c.orders(name)}, true
}

// edgeRunning implements origin/events/activity.Running. A node's incarnation is the time of its start.
func (r *role) edgeRunning(edge model.NodeName, since time.Time) bool {
	for _, n := range r.Members.View().With(model.EdgeRole) {
		if n.Name == edge {
			return n.Incarnation <= uint64(since.UnixMilli())
		}
	}
	return false
}
