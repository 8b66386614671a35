package conf

import (
	"net"

	"github.com/streamgate/streamgate/internal/model"
)

// distinctPorts checks that no two listeners of the node's roles want the same port.
func (v *validator) distinctPorts(c *Config) {
	type listener struct {
		path, addr string
		open       bool
	}
	member, origin, edge := !model.OnlyTranscodes(c.Roles), c.Has(model.OriginRole), c.Has(model.EdgeRole)
	all := []listener{
		{"cluster.gossip_addr", c.Cluster.GossipAddr, member}, {"cluster.actor_addr", c.Cluster.ActorAddr, member},
		{"cluster.peer_addr", c.Cluster.PeerAddr, origin || edge}, {"admin.addr", c.Admin.Addr, true},
		{"origin.rtmp_addr", c.Origin.RTMPAddr, origin}, {"origin.rtmps_addr", c.Origin.RTMPSAddr, origin},
		{"origin.addr", c.Origin.Addr, origin}, {"edge.addr", c.Edge.Addr, edge}, {"dns.addr", c.DNS.Addr, c.Has(model.DNSRole)},
	}
	for i, l := range all {
		for _, earlier := range all[:i] {
			clash := l.open && earlier.open && samePort(l.addr, earlier.addr)
			v.require(!clash, l.path, "%q: %s has the same port", l.addr, earlier.path)
		}
	}
}

func samePort(a, b string) bool {
	hostA, portA, _ := net.SplitHostPort(a) // addr reports invalid ones, which have no port here
	hostB, portB, _ := net.SplitHostPort(b)
	return portA == portB && portA != "" && portA != "0" && (hostA == hostB || isUnspecified(hostA) || isUnspecified(hostB))
}
