package handover

import (
	"context"
	"errors"
	"net"
	"os"
	"syscall"
)

// Listen opens a TCP port. Under a parent, the port stays open from one release to the next. Name says what
// the socket is for, and must be the same in every release.
func Listen(name string, lc net.ListenConfig, addr string) (net.Listener, error) {
	return open(name, lc, "tcp", addr, net.FileListener, lc.Listen)
}

// ListenUDP is Listen for UDP.
func ListenUDP(name string, lc net.ListenConfig, addr string) (*net.UDPConn, error) {
	c, err := open(name, lc, "udp", addr, net.FilePacketConn, lc.ListenPacket)
	if err != nil {
		return nil, err
	}
	return c.(*net.UDPConn), nil
}

func open[S interface{ Close() error }](name string, lc net.ListenConfig, network, addr string,
	inherit func(*os.File) (S, error), listen func(context.Context, string, string) (S, error)) (s S, err error) {
	f, err := TakeSocket(name, addr)
	if err != nil {
		return s, err
	}
	if f == nil {
		s, err = listen(context.Background(), network, addr)
	} else {
		defer f.Close()
		if lc.Control != nil { // this release may set other options
			raw, _ := f.SyscallConn() // fails only for a nil file
			err = lc.Control(network, addr, raw)
		}
		if err == nil {
			s, err = inherit(f)
		}
	}
	if err != nil {
		return s, err
	}
	if err := KeepSocket(name, addr, any(s).(syscall.Conn)); err != nil {
		return s, errors.Join(err, s.Close())
	}
	return s, nil
}

// TakeSocket returns the socket that the parent, or else Hold, has for a name and an address, nil if there is none. The
// caller closes it.
func TakeSocket(name, addr string) (*os.File, error) {
	l := Current()
	if l == nil {
		return own.take(socketKey{name, addr}), nil
	}
	a, err := l.ask(context.Background(), Message{Kind: Take, Name: name, Addr: addr}, nil) // ends with the parent
	return a.socket, err
}

// KeepSocket lets the parent, or else Hold, keep a socket. Call it at every start of the node.
func KeepSocket(name, addr string, socket syscall.Conn) error {
	l := Current()
	if l == nil {
		own.keep(socketKey{name, addr}, socket)
		return nil
	}
	_, err := l.ask(context.Background(), Message{Kind: Keep, Name: name, Addr: addr}, socket) // ends with the parent
	return err
}
