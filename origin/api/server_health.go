package api

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/rest"
)

// healthz answers 200 while the process runs.
func (s *Server) healthz(w http.ResponseWriter, _ *http.Request) error {
	return rest.SendText(w, http.StatusOK, "ok")
}

// readyz answers 200 if the origin can work, else 503 with the reason.
func (s *Server) readyz(w http.ResponseWriter, _ *http.Request) error {
	if err := s.cfg.Ready(); err != nil {
		return rest.SendText(w, http.StatusServiceUnavailable, fault.Detail(err))
	}
	return rest.SendText(w, http.StatusOK, "ready")
}
