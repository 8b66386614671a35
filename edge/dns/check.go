package dns

import (
	"fmt"

	"github.com/miekg/dns"

	"github.com/streamgate/streamgate/internal/obs/health"
)

// Check warns if viewers get no address, or if the zone has no name server. The port is open, or the
// node would not have started.
func (s *Server) Check() []health.Reason {
	var out []health.Reason
	st := s.state.Load()
	if !st.reachable() {
		out = append(out, health.Reason{Code: "dns-no-edges", Warning: true, Says: fmt.Sprintf("%s.%s has no address, because no edge has one", watchName, s.Zone),
			Fix: "Set node.public_addresses on the edges"})
	}
	if len(st.glue(st.records[st.origin][dns.TypeNS])) == 0 {
		out = append(out, health.Reason{Code: "dns-no-glue", Warning: true, Says: "the name servers of " + s.Zone + " have no addresses, so resolvers cannot find them",
			Fix: "Set node.public_addresses on the nodes with the role dns"})
	}
	return out
}
