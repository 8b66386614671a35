package steering

import (
	"fmt"
	"net"
	"net/netip"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/geoip"
)

// Places knows where addresses are; *geoip.DB is one.
type Places interface {
	Lookup(a netip.Addr) (geoip.Place, netip.Prefix)
}

// ViewerAt returns the viewer with an address, and the network of the place.
func (s *Snapshot) ViewerAt(a netip.Addr, p Places) (Viewer, netip.Prefix) {
	place, network := p.Lookup(a)
	return Viewer{Location: place.Location, Region: place.Region, Bucket: Bucket(a, s.buckets)}, network
}

// ExplainTo says which edges an address gets, and why.
func (s *Snapshot) ExplainTo(a netip.Addr, p Places) model.Steering {
	v, network := s.ViewerAt(a, p)
	if unit := Network(a); s.BucketsAt(v) > 1 && network.Bits() < unit.Bits() {
		network = unit
	}
	out := model.Steering{Client: a, Network: network, Edges: []model.EdgeChoice{}, DNS: []model.SteeringReply{}}
	switch {
	case v.Region != "":
		out.Place = "in region " + v.Region
	case v.Location.Known():
		out.Place = fmt.Sprintf("near %.0f, %.0f", v.Location.Latitude, v.Location.Longitude)
	}
	for _, c := range s.Explain(v) {
		out.Edges = append(out.Edges, model.EdgeChoice{Edge: c.Node.Name, URL: c.Node.PublicURL, Usable: c.Usable, Cost: c.Cost, Reasons: c.Reasons})
	}
	return out
}

// Others lists the other edges for the viewers of one edge. Safe for concurrent use.
type Others struct {
	self   model.Node
	ranker *Ranker
	places Places
}

// Around returns the Others of an edge.
func Around(self model.Node, b *Ranker, p Places) Others { return Others{self, b, p} }

// Changed returns a channel that is closed when the lists may have changed.
func (o Others) Changed() <-chan struct{} { return o.ranker.Changed() }

// ForViewers lists the public URLs of the other edges that take a new viewer, best first. Client is the
// viewer's host:port. The order of equally good edges depends on it, with the port, so that viewers who
// share an address are spread.
func (o Others) ForViewers(client string) []string {
	choices := o.rank(client, client)
	out := urls(choices, func(c Choice) bool { return c.Usable })
	if len(out) == 0 {
		out = urls(choices, func(c Choice) bool { return c.Reachable && c.Node.AcceptsViewers() })
	}
	return out
}

// ForSession lists the public URLs of the other edges at which a session can continue: those that take new
// viewers, then those at capacity. The order of equally good edges depends on the key.
func (o Others) ForSession(client, key string) []string {
	return urls(o.rank(client, key), func(c Choice) bool { return c.Reachable && c.Node.TakesOverSessions() })
}

// farther is the difference in milliseconds from which a viewer should move to a better edge.
const farther = 30

// Better lists the edges to which a viewer should move from this one, best first: it is busy, or a resolver
// has mixed up the answers of the DNS servers. It is empty for most viewers. Client is as in ForViewers; its
// network decides as it does for DNS servers, so weights and gradual returns hold.
func (o Others) Better(client string) []string {
	s, a := o.ranker.Snapshot(), address(client)
	v := o.viewer(a)
	v.Bucket = Bucket(a, s.buckets)
	choices := s.Rank(v)
	for _, c := range choices {
		if c.Node.Name == o.self.Name {
			return urls(choices, func(other Choice) bool {
				return other.Usable && other.Cost+farther < c.Cost && other.Node.PublicURL != c.Node.PublicURL && speaks(other.Node, a)
			})
		}
	}
	return nil
}

// rank lists the other edges, the best first. Those that may lack an address for the client come last.
func (o Others) rank(client, key string) []Choice {
	s, a := o.ranker.Snapshot(), address(client)
	v := o.viewer(a)
	v.Bucket = int(mix([]byte(key)) % uint64(s.buckets))
	var others, last []Choice
	for _, c := range s.Rank(v) {
		switch {
		// Edges with the same URL are behind one load balancer: a redirect would lead back here.
		case c.Node.Name == o.self.Name || c.Node.PublicURL != "" && c.Node.PublicURL == o.self.PublicURL:
		case speaks(c.Node, a):
			others = append(others, c)
		default:
			last = append(last, c)
		}
	}
	return append(others, last...)
}

// viewer locates a client. One at an unknown place is most likely near this edge.
func (o Others) viewer(a netip.Addr) Viewer {
	if place, _ := o.places.Lookup(a); place != (geoip.Place{}) {
		return Viewer{Location: place.Location, Region: place.Region}
	}
	return Viewer{Location: o.self.Location, Region: o.self.Region}
}

// address returns the address in host:port, an invalid one if there is none.
func address(client string) netip.Addr {
	host, _, _ := net.SplitHostPort(client) // empty if it fails
	a, _ := netip.ParseAddr(host)
	return a.Unmap().WithZone("")
}

// speaks reports whether an edge has an address of the client's family, as far as is known. A viewer with IPv4
// alone cannot use an edge with IPv6 alone.
func speaks(n model.Node, client netip.Addr) bool {
	return !client.IsValid() || len(n.Public) == 0 || slices.ContainsFunc(n.Public, func(a netip.Addr) bool { return a.Is4() == client.Is4() })
}

func urls(choices []Choice, take func(Choice) bool) []string {
	var out []string
	for _, c := range choices {
		if take(c) && c.Node.PublicURL != "" {
			out = append(out, c.Node.PublicURL)
		}
	}
	return out
}
