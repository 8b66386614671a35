package origin

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/conf"
)

// withZone names the cluster's zone in the answer to a health check, so that `doctor` on another node can compare it.
func withZone(zone string, h http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/healthz" {
			w.Header().Set(conf.ZoneHeader, zone+".")
		}
		h.ServeHTTP(w, r)
	})
}
