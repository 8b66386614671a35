package fairshare

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
)

// Handler limits concurrent requests: each takes a slot while it is served, and gets 429 if
// there is none. The 429 has no body, which a slow client would take long to read.
func Handler(p *Slots, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		from := Client(r.RemoteAddr)
		if p.Enter(from) != nil {
			fault.RetryWhenFull(w.Header())
			w.Header().Set("Content-Length", "0")
			w.WriteHeader(http.StatusTooManyRequests)
			return
		}
		defer p.Leave(from)
		next.ServeHTTP(w, r)
	})
}
