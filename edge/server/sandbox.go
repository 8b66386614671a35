package server

import (
	"net/http"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
)

// opaqueOrigin is the Origin of a page in a sandbox without allow-same-origin, such as our frame in WordPress.
const opaqueOrigin = "null"

// isFromSandbox reports whether a request may come from our frame in a sandbox. Any site can make such a request, so it
// gets only what needs no login: the facts of what some site may show, and sessions of viewers without a wallet.
func (s *Server) isFromSandbox(r *http.Request) bool {
	asksForLogin := strings.Contains(strings.ToLower(strings.Join(r.Header.Values("Access-Control-Request-Headers"), ",")), "authorization")
	if r.Header.Get("Origin") != opaqueOrigin || r.Header.Get("Authorization") != "" || asksForLogin {
		return false
	}
	if ticket := ticketOf(r.URL); ticket != "" {
		g, err := s.playback.Session(model.WithUserAgent(r.Context(), r.UserAgent()), ticket)
		return err == nil && g.Wallet.IsZero() && !g.Video.IsPreview()
	}
	isLoginOrClaim := strings.HasPrefix(r.URL.Path, "/v1/auth/") || strings.Contains(r.URL.Path, "/claims")
	return !isLoginOrClaim && !videoOf(r.URL).IsPreview() && len(s.sitesFor(r)) > 0
}

// dropCookiesOfSandbox makes sure that a sandboxed page acts for nobody, whatever a browser attaches to its requests.
func dropCookiesOfSandbox(r *http.Request) {
	// Some browsers also send this origin from a page of ours that hides its referrer.
	if r.Header.Get("Origin") == opaqueOrigin && r.Header.Get("Sec-Fetch-Site") != "same-origin" {
		r.Header.Del("Cookie")
	}
}
