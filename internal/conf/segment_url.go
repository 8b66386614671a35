package conf

import (
	"net/netip"
	"net/url"
	"regexp"
)

// plainURL has no user, query or fragment, and nothing that needs escaping in a playlist or a
// Content-Security-Policy.
var plainURL = regexp.MustCompile(`^https?://([A-Za-z0-9.-]+|\[[0-9A-Fa-f:]+\])(:\d+)?(/[\w.~-]+)*/?$`)

// segmentURL checks edge.segment_url. Browsers block plain HTTP in an HTTPS page, except to loopback.
func (v *validator) segmentURL(s string) {
	if s == "" {
		return
	}
	u, err := url.Parse(s)
	ok := err == nil && plainURL.MatchString(s)
	if ok && u.Scheme == "http" {
		ip, _ := netip.ParseAddr(u.Hostname()) // a name gives the zero address
		ok = ip.IsLoopback() || u.Hostname() == "localhost"
	}
	// The value is not repeated, because it may contain a password.
	v.require(ok, "edge.segment_url", "want https://host or https://host/path, without user or query, such as https://cdn.example.org")
}
