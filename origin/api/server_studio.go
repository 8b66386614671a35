package api

import (
	"bytes"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/rest"
)

// Studio serves the pages for creators; *studio.Pages implements it.
type Studio interface {
	Page(w http.ResponseWriter, r *http.Request) error
	ClaimPage(w http.ResponseWriter, r *http.Request) error
	Asset(w http.ResponseWriter, r *http.Request) error
}

// studio answers GET /, GET /claim and GET /studio/assets/{file}, which have no data of the origin.
func (s *Server) studio(send func(Studio, http.ResponseWriter, *http.Request) error) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		if s.Studio == nil {
			return fault.New("origin/api.studio", fault.NotFound, "this origin has no studio")
		}
		return send(s.Studio, w, r)
	}
}

// clientPackage answers GET /client.tgz, which npm can install.
func (s *Server) clientPackage(w http.ResponseWriter, r *http.Request) error {
	if len(s.Client) == 0 {
		return fault.New("origin/api.clientPackage", fault.NotFound, "this origin does not serve the client")
	}
	h := w.Header()
	h.Set("Content-Type", "application/gzip")
	h.Set("Cache-Control", "public, max-age=300")
	h.Set("Cross-Origin-Resource-Policy", "cross-origin")
	http.ServeContent(w, r, "client.tgz", time.Time{}, bytes.NewReader(s.Client))
	return nil
}
