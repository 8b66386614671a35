package origin

import (
	"fmt"
	"net/http"

	"github.com/streamgate/streamgate/internal/conf"
)

// withSettings names the zone and the chains in the answer to a health check, so that `doctor` on another node can
// compare them.
func withSettings(zone string, chains []conf.Chain, h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/healthz" {
			w.Header().Set(conf.ZoneHeader, zone+".")
			for _, chain := range chains {
				w.Header().Add(conf.ChainHeader, fmt.Sprint(chain.ID))
			}
		}
		h.ServeHTTP(w, r)
	})
}
