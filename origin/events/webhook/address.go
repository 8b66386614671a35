package webhook

import (
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/egress"
)

const (
	dialTimeout = 5 * time.Second
	// answerTimeout is how long a receiver may take for everything, from the connection to its answer.
	answerTimeout = 15 * time.Second
	maxURL        = 2000
)

func guardOf(allowed []netip.Prefix) egress.Guard {
	return egress.Guard{Allowed: allowed, Setting: "origin.webhook_networks"}
}

// newClient makes a client that connects to public addresses and to the allowed networks. Without TLS it connects to
// the allowed networks only.
func newClient(allowed []netip.Prefix) *http.Client {
	withoutTLS := guardOf(allowed)
	withoutTLS.Unencrypted = true
	tr := &http.Transport{
		DialContext: (&net.Dialer{Timeout: dialTimeout, ControlContext: withoutTLS.Control}).DialContext,
		// For https, the transport adds TLS to this connection.
		TLSHandshakeTimeout: dialTimeout, ResponseHeaderTimeout: answerTimeout,
		MaxResponseHeaderBytes: 16 << 10, DisableKeepAlives: true, // each delivery checks the address that it connects to
	}
	secure := tr.Clone()
	secure.DialContext = (&net.Dialer{Timeout: dialTimeout, ControlContext: guardOf(allowed).Control}).DialContext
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
	if ip, err := netip.ParseAddr(u.Hostname()); err == nil {
		if err := guardOf(h.cfg.Networks).Check(ip); err != nil {
			return fault.At(op, fault.Invalid, "/url", "%s", fault.Detail(err))
		}
	}
	return nil
}
