// Package forwarded finds the address of a client behind trusted proxies, from X-Forwarded-For or a
// PROXY protocol header. It replaces the remote address of the request or connection, so limits,
// steering and logs need not know about proxies. What other peers claim is ignored.
package forwarded

import (
	"net/http"
	"net/netip"
	"slices"
	"strings"
	"sync"

	"go.uber.org/zap"
)

const header = "X-Forwarded-For"

// Proxies are the networks of trusted proxies. Nil trusts nobody.
type Proxies []netip.Prefix

// Trusts reports whether a remote address, ip:port, is that of a trusted proxy.
func (p Proxies) Trusts(remote string) bool {
	if len(p) == 0 {
		return false
	}
	a, ok := parse(remote)
	return ok && p.contains(a)
}

func (p Proxies) contains(a netip.Addr) bool {
	return slices.ContainsFunc(p, func(n netip.Prefix) bool { return n.Contains(a) })
}

// client returns the rightmost address that is not trusted, or the leftmost if all are. Each proxy
// appends its peer, so anything further left may be forged. A malformed entry ends the search for
// the same reason. The result is invalid if there is no usable entry.
func (p Proxies) client(lines []string) (found netip.Addr) {
	for _, line := range slices.Backward(lines) {
		for line != "" {
			comma := strings.LastIndexByte(line, ',')
			entry := strings.TrimSpace(line[comma+1:])
			line = line[:max(comma, 0)]
			if entry == "" { // RFC 9110, 5.6.1.2
				continue
			}
			a, ok := parse(entry)
			if !ok {
				return found
			}
			if found = a; !p.contains(a) {
				return found
			}
		}
	}
	return found
}

// parse reads an IP address, with or without brackets and a port.
func parse(s string) (netip.Addr, bool) {
	var a netip.Addr
	if ap, err := netip.ParseAddrPort(s); err == nil {
		a = ap.Addr()
	} else {
		if strings.HasPrefix(s, "[") && strings.HasSuffix(s, "]") {
			s = s[1 : len(s)-1]
		}
		a, _ = netip.ParseAddr(s) // invalid on error
	}
	a = a.WithZone("").Unmap()
	return a, a.IsValid() && !a.IsUnspecified()
}

// Handler passes requests that a trusted proxy forwarded to proxied, with the client's address and
// port 0 as RemoteAddr, and all others unchanged to direct. It logs the first forwarded request of
// an untrusted peer, with the name of the setting that lists the proxies.
func (p Proxies) Handler(direct, proxied http.Handler, setting string, log *zap.Logger) http.Handler {
	var hint sync.Once
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		lines := r.Header[header]
		switch {
		case len(lines) == 0:
		case !p.Trusts(r.RemoteAddr):
			hint.Do(func() {
				log.Warn("ignored X-Forwarded-For from an untrusted address: if it is your proxy, add it to the setting",
					zap.String("peer", r.RemoteAddr), zap.String("setting", setting))
			})
		default:
			if a := p.client(lines); a.IsValid() {
				r = r.WithContext(r.Context()) // a handler must not modify its request
				r.RemoteAddr = netip.AddrPortFrom(a, 0).String()
				proxied.ServeHTTP(w, r)
				return
			}
		}
		direct.ServeHTTP(w, r)
	})
}
