package server

import (
	"net/http"
	"net/url"
	"strings"

	"github.com/streamgate/streamgate/edge/overload"
	"github.com/streamgate/streamgate/edge/playback"
	"github.com/streamgate/streamgate/internal/obs"
)

// withCDNRoute adds the route from which a CDN pulls segments, if there is a CDN.
//
// A CDN stores one response for all viewers, so the response must not depend on the request. Hence
// the route bypasses allowOrigins, and allows every origin: ciphertext needs no protection from pages.
func (s *Server) withCDNRoute(next http.Handler) http.Handler {
	if s.cfg.SegmentURL == "" {
		return next
	}
	mux := http.NewServeMux()
	mux.Handle("GET /segments/{video}/{rendition}/{number}/{file}", s.whileInService(s.answering(s.limited(overload.VideoRequest, s.playback.Pull))))
	mux.Handle("/", s.answering(func(w http.ResponseWriter, r *http.Request) error { return unrouted(mux, w, r) }))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, playback.SegmentPrefix) {
			next.ServeHTTP(w, r)
			return
		}
		h := w.Header()
		// Passed on by the CDN, these would apply to its host, or repeat what one client has sent.
		for _, name := range []string{"Alt-Svc", "Strict-Transport-Security", obs.RequestIDHeader} {
			delete(h, name)
		}
		h.Set("Access-Control-Allow-Origin", "*")
		h.Set("Access-Control-Expose-Headers", "Content-Length, Content-Range, ETag, Retry-After")
		h.Set("Timing-Allow-Origin", "*")
		h.Set("Cross-Origin-Resource-Policy", "cross-origin")
		if r.Method == http.MethodOptions {
			h.Set("Access-Control-Allow-Methods", "GET, HEAD")
			h.Set("Access-Control-Allow-Headers", "*") // such as Range and those of CMCD
			h.Set("Access-Control-Max-Age", "86400")
			w.WriteHeader(http.StatusNoContent)
			return
		}
		mux.ServeHTTP(w, r)
	})
}

// cdnOrigin returns the scheme and host of the CDN, or "" if there is none.
func (s *Server) cdnOrigin() string {
	u, err := url.Parse(s.cfg.SegmentURL)
	if err != nil || u.Host == "" {
		return ""
	}
	return u.Scheme + "://" + u.Host
}
