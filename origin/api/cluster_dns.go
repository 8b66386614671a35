package api

import (
	"net/http"
	"net/netip"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// explainDNS answers GET /v1/dns:explain?client=.
func (s *Server) explainDNS(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.explainDNS"
	for name := range r.URL.Query() {
		if name != "client" {
			return fault.At(op, fault.Invalid, name, "unknown parameter")
		}
	}
	text := r.URL.Query().Get("client")
	client, err := netip.ParseAddr(text)
	if p, errPrefix := netip.ParsePrefix(text); errPrefix == nil {
		client, err = p.Addr(), nil
	}
	if err != nil {
		return fault.At(op, fault.Invalid, "client", "%.60q: want the IP address of a client, such as 203.0.113.7", text)
	}
	return rest.Send(w, http.StatusOK, s.Cluster.ExplainDNS(r.Context(), client.Unmap().WithZone("")))
}

// setWeight answers POST /v1/nodes/{node}:setWeight {percent}.
func (s *Server) setWeight(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		Percent *int `json:"percent"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if in.Percent == nil || *in.Percent < 0 || *in.Percent > 100 {
		return fault.At("origin/api.setWeight", fault.Invalid, "/percent", "want 0 to 100, the share of the nearby viewers that the edge gets")
	}
	name := model.NodeName(r.PathValue("node"))
	if err := s.Cluster.SetWeight(r.Context(), name, *in.Percent); err != nil {
		return err
	}
	n, err := s.Cluster.Node(r.Context(), name)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, n)
}
