package api

import (
	_ "embed"
	"net/http"
)

// openapiJSON is made from proto/streamgate/api/v1 by proto/generate.sh; a test compares it with the routes.
//
//go:embed openapi.json
var openapiJSON []byte

// openapi answers GET /openapi.json.
func (s *Server) openapi(w http.ResponseWriter, _ *http.Request) error {
	w.Header().Set("Content-Type", "application/json")
	_, _ = w.Write(openapiJSON) // the client may be gone
	return nil
}
