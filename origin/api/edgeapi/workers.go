package edgeapi

import (
	"crypto/tls"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/origin/rest"
)

// Chunks gives chunks to workers; *dispatch.Service implements it.
type Chunks interface {
	Routes() []rest.Route
}

// workerRoutes are the routes that only workers may use.
func (s *Server) workerRoutes() []rest.Route {
	if s.Chunks == nil {
		return nil
	}
	routes := s.Chunks.Routes()
	for i, r := range routes {
		routes[i].Handle = func(w http.ResponseWriter, req *http.Request) error {
			if !tlsutil.PeerHas(req.TLS, model.WorkerRole) {
				return fault.New("origin/api/edgeapi.workerRoutes", fault.Forbidden, "only workers may request this")
			}
			return r.Handle(w, req)
		}
	}
	return routes
}

// notForWorkers refuses machines that are nothing but workers: they only need their chunks.
func notForWorkers(h rest.Handler) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if onlyWorker(r.TLS) {
			return fault.New("origin/api/edgeapi.notForWorkers", fault.Forbidden, "workers may not request this")
		}
		return h(w, r)
	}
}

func onlyWorker(s *tls.ConnectionState) bool {
	return s != nil && len(s.VerifiedChains) > 0 && model.OnlyTranscodes(tlsutil.RolesOf(s.VerifiedChains[0][0]))
}
