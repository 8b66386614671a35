package fairshare

import (
	"net"
	"net/netip"
	"sync"
)

// Limiter admits clients. *Slots implements it.
type Limiter interface {
	Enter(netip.Prefix) error
	Leave(netip.Prefix)
}

// Listen limits the connections that l accepts. It closes those without a slot at once, because
// they would fill the kernel's queue if they had to wait there.
func Listen(l net.Listener, d Limiter) net.Listener {
	return ListenBehind(l, d, func(string) bool { return false })
}

// ListenBehind is Listen behind proxies, which isProxy recognizes by their remote address. They carry
// many clients, so only the total limits their connections.
func ListenBehind(l net.Listener, d Limiter, isProxy func(remote string) bool) net.Listener {
	return &listener{l, d, isProxy}
}

type listener struct {
	net.Listener
	limiter Limiter
	isProxy func(string) bool
}

func (l *listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		remote := c.RemoteAddr().String()
		from := Client(remote)
		if l.isProxy(remote) {
			from = proxies
		}
		if l.limiter.Enter(from) == nil {
			return &limitedConn{Conn: c, leave: sync.OnceFunc(func() { l.limiter.Leave(from) })}, nil
		}
		c.Close()
	}
}

// limitedConn gives its slot back when it is closed.
type limitedConn struct {
	net.Conn
	leave func()
}

func (c *limitedConn) Close() error {
	defer c.leave()
	return c.Conn.Close()
}
