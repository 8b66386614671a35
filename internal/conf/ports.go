package conf

import (
	"net"

	"github.com/streamgate/streamgate/internal/model"
)

// Listener is a port that a node opens.
type Listener struct {
	Setting, Addr string
	UDP           bool // as well as TCP
}

// Listeners lists the ports of the node's roles.
func (c *Config) Listeners() []Listener {
	var all []Listener
	add := func(open bool, l Listener) {
		if open && l.Addr != "" {
			all = append(all, l)
		}
	}

	member := !model.OnlyTranscodes(c.Roles)
	origin, edge := c.Has(model.OriginRole), c.Has(model.EdgeRole)
	add(member, Listener{Setting: "cluster.gossip_addr", Addr: c.Cluster.GossipAddr, UDP: true})
	add(member, Listener{Setting: "cluster.actor_addr", Addr: c.Cluster.ActorAddr})
	add(origin || edge, Listener{Setting: "cluster.peer_addr", Addr: c.Cluster.PeerAddr})
	add(true, Listener{Setting: "admin.addr", Addr: c.Admin.Addr})
	add(origin, Listener{Setting: "origin.rtmp_addr", Addr: c.Origin.RTMPAddr})
	add(origin, Listener{Setting: "origin.rtmps_addr", Addr: c.Origin.RTMPSAddr})
	add(origin && !c.SharesPort(), Listener{Setting: "origin.addr", Addr: c.Origin.Addr})
	add(edge, Listener{Setting: "edge.addr", Addr: c.Edge.Addr, UDP: c.Edge.HTTP3})
	add(edge, Listener{Setting: "edge.redirect_addr", Addr: c.Edge.RedirectAddr})
	add(c.Has(model.DNSRole), Listener{Setting: "dns.addr", Addr: c.DNS.Addr, UDP: true})
	return all
}

// SharesPort reports whether the node's origin and edge have one listener, which routes requests by their host.
func (c *Config) SharesPort() bool {
	both := c.Has(model.OriginRole) && c.Has(model.EdgeRole)
	return both && c.Origin.Addr == c.Edge.Addr && samePort(c.Origin.Addr, c.Edge.Addr)
}

// RedirectAnswersChallenge reports whether edge.redirect_addr is also the port of the HTTP challenge.
func (c *Config) RedirectAnswersChallenge() bool {
	return c.Has(model.EdgeRole) && samePort(c.Edge.RedirectAddr, c.ACME.HTTPAddr)
}

// OwnAddress returns the address at which this machine reaches one of the node's listeners.
func OwnAddress(listen string) string {
	host, port, _ := net.SplitHostPort(listen) // validated
	if isUnspecified(host) {
		return net.JoinHostPort("127.0.0.1", port) // Go listens on both families there, and minimal systems cannot resolve localhost
	}
	return listen
}

// Host returns the host of PublicURL, in lower case and without a port.
func (o Origin) Host() string { return hostOf(o.PublicURL) }

// Host returns the host of PublicURL, in lower case and without a port.
func (e Edge) Host() string { return hostOf(e.PublicURL) }

// distinctPorts checks that no two listeners of the node's roles want the same port.
func (v *validator) distinctPorts(c *Config) {
	all := c.Listeners()
	for i, l := range all {
		for _, earlier := range all[:i] {
			v.require(!samePort(l.Addr, earlier.Addr), l.Setting, "%q: %s has the same port", l.Addr, earlier.Setting)
		}
	}

	if c.SharesPort() {
		ownName := c.Edge.Host() != c.Origin.Host() && c.Edge.Host() != "localhost"
		v.require(ownName, "edge.addr", "%q: origin.addr has the same port, so edge.public_url needs a host other than %s and localhost",
			c.Edge.Addr, c.Origin.Host())
	}
}

func samePort(a, b string) bool {
	hostA, portA, _ := net.SplitHostPort(a) // addr reports invalid ones, which have no port here
	hostB, portB, _ := net.SplitHostPort(b)
	return portA == portB && portA != "" && portA != "0" && (hostA == hostB || isUnspecified(hostA) || isUnspecified(hostB))
}
