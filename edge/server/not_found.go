package server

import (
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
)

// orMissingPage gives a browser a page with a way home if next fails with NotFound. Other clients, and all paths of the
// API, get the problem.
func (s *Server) orMissingPage(next handler) handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		err := next(w, r)
		if err == nil || fault.KindOf(err) != fault.NotFound || strings.HasPrefix(r.URL.Path, "/v1/") || r.Method != http.MethodGet && r.Method != http.MethodHead {
			return err
		}
		w.Header().Add("Vary", "Accept")
		if strings.HasPrefix(r.Header.Get("Accept"), "text/html") && s.page.Load().NotFound(w) { // browsers name it first
			return nil
		}
		return err
	}
}
