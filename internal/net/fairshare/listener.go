package fairshare

import (
	"net"
	"net/netip"
	"sync"
)

// Door admits clients. *Places implements it.
type Door interface {
	Enter(netip.Prefix) error
	Leave(netip.Prefix)
}

// Listen limits the connections that l accepts. It closes those without a place at once, because
// they would fill the kernel's queue if they had to wait there.
func Listen(l net.Listener, d Door) net.Listener { return &listener{l, d} }

type listener struct {
	net.Listener
	door Door
}

func (l *listener) Accept() (net.Conn, error) {
	for {
		c, err := l.Listener.Accept()
		if err != nil {
			return nil, err
		}
		from := Client(c.RemoteAddr().String())
		if l.door.Enter(from) == nil {
			return &placedConn{Conn: c, leave: sync.OnceFunc(func() { l.door.Leave(from) })}, nil
		}
		c.Close()
	}
}

// placedConn gives its place back when it is closed.
type placedConn struct {
	net.Conn
	leave func()
}

func (c *placedConn) Close() error {
	defer c.leave()
	return c.Conn.Close()
}
