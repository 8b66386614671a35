package api

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
)

// byCID passes the request to the IPFS gateway.
func (s *Server) byCID(w http.ResponseWriter, r *http.Request) error {
	if s.Gateway == nil {
		return fault.New("origin/api.byCID", fault.NotFound, "this origin does not serve content by CID")
	}
	s.Gateway.ServeHTTP(w, r)
	return nil
}
