package webhook

import (
	"context"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

const (
	dialTimeout = 5 * time.Second
	// answerTimeout is how long a receiver may take for everything, from the connection to its answer.
	answerTimeout = 15 * time.Second
	maxURL        = 2000
)

// reserved are networks that netip does not tell apart from public ones (IANA's registries of special
// addresses). Some lead to private IPv4 addresses, others to the metadata of cloud providers.
var reserved = prefixes("0.0.0.0/8", "100.64.0.0/10", "192.0.0.0/24", "192.0.2.0/24", "192.88.99.0/24", "198.18.0.0/15", "198.51.100.0/24", "203.0.113.0/24", "240.0.0.0/4",
	"64:ff9b::/96", "64:ff9b:1::/48", "100::/64", "2001::/23", "2001:db8::/32", "2002::/16", "3fff::/20", "5f00::/16", "fec0::/10")

func prefixes(all ...string) (out []netip.Prefix) {
	for _, p := range all {
		out = append(out, netip.MustParsePrefix(p))
	}
	return out
}

func contains(networks []netip.Prefix, a netip.Addr) bool {
	return slices.ContainsFunc(networks, func(p netip.Prefix) bool { return p.Contains(a) })
}

// isPublic reports whether an address belongs to the internet.
func isPublic(a netip.Addr) bool {
	a = a.Unmap()
	return a.IsGlobalUnicast() && !a.IsPrivate() && !contains(reserved, a)
}

// newClient makes a client that connects to public addresses and to the allowed networks. It checks the
// address of the connection itself, so a host name that changes its address does not help. Without TLS
// it connects to the allowed networks only.
func newClient(allowed []netip.Prefix) *http.Client {
	check := func(secure bool) func(context.Context, string, string, syscall.RawConn) error {
		return func(_ context.Context, _, address string, _ syscall.RawConn) error {
			const op = "origin/events/webhook.connect"
			to, err := netip.ParseAddrPort(address)
			if err != nil {
				return fault.As(op, fault.Forbidden, err)
			}
			ip := to.Addr().Unmap().WithZone("")
			switch {
			case contains(allowed, ip):
				return nil
			case !isPublic(ip):
				return fault.New(op, fault.Forbidden, "%s is not a public address; the operator can allow its network in origin.webhook_networks", ip)
			case !secure:
				return fault.New(op, fault.Forbidden, "%s needs https", ip)
			}
			return nil
		}
	}
	tr := &http.Transport{
		DialContext: (&net.Dialer{Timeout: dialTimeout, ControlContext: check(false)}).DialContext,
		// For https, the transport adds TLS to this connection.
		TLSHandshakeTimeout: dialTimeout, ResponseHeaderTimeout: answerTimeout,
		MaxResponseHeaderBytes: 16 << 10, DisableKeepAlives: true, // each delivery checks the address that it connects to
	}
	secure := tr.Clone()
	secure.DialContext = (&net.Dialer{Timeout: dialTimeout, ControlContext: check(true)}).DialContext
	return &http.Client{Transport: byScheme{plain: tr, secure: secure}, Timeout: answerTimeout,
		CheckRedirect: func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }}
}

// byScheme uses one transport for https and another for http. Neither uses a proxy.
type byScheme struct{ plain, secure http.RoundTripper }

// RoundTrip sends a request.
func (s byScheme) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.URL.Scheme == "https" {
		return s.secure.RoundTrip(r)
	}
	return s.plain.RoundTrip(r)
}

// checkURL refuses what can never be delivered to.
func (h *Hooks) checkURL(text string) error {
	const op = "origin/events/webhook.checkURL"
	u, err := url.Parse(text)
	switch {
	case err != nil || u.Host == "" || len(text) > maxURL || u.Scheme != "https" && u.Scheme != "http":
		return fault.At(op, fault.Invalid, "/url", "%.100q: want an address such as https://example.com/hooks", text)
	case u.User != nil || u.Fragment != "":
		return fault.At(op, fault.Invalid, "/url", "remove the password and the #fragment; receivers authenticate requests by their signature")
	case u.Scheme == "http" && len(h.cfg.Networks) == 0:
		return fault.At(op, fault.Invalid, "/url", "want https: events reveal which wallet watched which video")
	}
	if ip, err := netip.ParseAddr(u.Hostname()); err == nil && !isPublic(ip) && !contains(h.cfg.Networks, ip.Unmap()) {
		return fault.At(op, fault.Invalid, "/url", "%s is not a public address; the operator can allow its network in origin.webhook_networks", ip)
	}
	return nil
}
