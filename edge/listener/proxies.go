package listener

import (
	"net"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/net/fairshare"
	"github.com/streamgate/streamgate/internal/net/forwarded"
	"github.com/streamgate/streamgate/internal/net/tcptune"
)

// unsentBytes limits how much of a response the kernel buffers before sending it. Buffered bytes
// cannot be taken back, so they still reach a viewer whose right to watch was lost. By default,
// Linux buffers megabytes. With a batch of records (record_batching.go), the total is 128 KiB.
const unsentBytes = 48 << 10

// acceptTCP returns the listener below TLS. The PROXY header is read first, so that the limit on
// connections applies to the viewer.
func (l *Listener) acceptTCP() net.Listener {
	ln := tcptune.Listener(l.tcp, unsentBytes)
	if l.ProxyProtocol {
		ln = l.Proxies.Listen(ln, l.Log)
	}
	ln = fairshare.ListenBehind(ln, newConnections("tcp", l.limits().connections, l.PerClient, l.Metrics), l.Proxies.Trusts)
	return batchingListener{forwarded.WarnOfHeaders(ln, l.ProxyProtocol, l.Log)}
}

// behindProxies gives h the viewer's address for requests from trusted proxies. A proxy that speaks
// HTTP/1.1 holds a connection for each request, so these count as connections of the viewer.
// Otherwise one viewer could take them all.
func (l *Listener) behindProxies(h http.Handler) http.Handler {
	limited := fairshare.Handler(fairshare.New(maxConnections, l.PerClient), h)
	const setting = "edge.trusted_proxies"
	located := l.Proxies.Handler(h, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ProtoMajor == 1 {
			limited.ServeHTTP(w, r)
			return
		}
		h.ServeHTTP(w, r)
	}), setting, l.Log)
	return l.Proxies.RestoreHost(l.Proxies.WarnOfBalancer(located, l.PublicURL, setting, l.Log), l.OwnHost, setting, l.Log)
}

// idleTimeout is longer behind HTTP proxies. With the PROXY protocol, each connection is a viewer's.
func (l *Listener) idleTimeout() time.Duration {
	if l.ProxyProtocol {
		return idleTimeout
	}
	return l.Proxies.IdleTimeout(idleTimeout)
}
