// Package tcptune prepares TCP connections for long and lossy paths.
//
// It chooses BBR, because Linux's default, cubic, takes every lost packet for congestion. It also limits the bytes that
// wait unsent in the kernel, because nothing can overtake or recall them. A connection works as before if the kernel
// refuses either option, and on other systems than Linux.
//
// The options are set on established connections. On a listener, or before connecting, a route's congctl would override
// them. `congctl lock` still does.
package tcptune

import (
	"context"
	"net"
	"syscall"
	"time"
)

const (
	bbr = "bbr"
	// SpreadHeader is the response header in which a node passes on the result of ShouldSpread, as true or false.
	SpreadHeader = "Streamgate-Spread"
	// UnsentBytes is the limit for all connections but those of viewers. It is sent in a second at 1 Mbit/s.
	UnsentBytes = 128 << 10
)

// Apply sets the options of a connection.
func Apply(c net.Conn, unsentBytes int) {
	withSocket(c, func(fd int) {
		_ = choose(fd, bbr) // doctor reports the reason
		limitUnsent(fd, unsentBytes)
	})
}

// ShouldSpread reports whether several connections would send faster than this one: it lacks BBR, and its link has room.
func ShouldSpread(c net.Conn) (spread bool) {
	withSocket(c, func(fd int) {
		now, err := readCounters(fd)
		spread = err == nil && controller(fd) != bbr && !now.queued()
	})
	return spread
}

// withSocket calls use, unless the connection is closed or has no socket.
func withSocket(c net.Conn, use func(fd int)) {
	if wrapper, ok := c.(interface{ NetConn() net.Conn }); ok {
		withSocket(wrapper.NetConn(), use)
		return
	}
	socket, ok := c.(syscall.Conn)
	if !ok {
		return
	}

	raw, err := socket.SyscallConn()
	if err != nil {
		return
	}
	_ = raw.Control(func(fd uintptr) { use(int(fd)) })
}

// Dialer returns a function for http.Transport.DialContext that applies the options, and WithBackoff.
func Dialer(timeout time.Duration) func(ctx context.Context, network, addr string) (net.Conn, error) {
	dialer := &net.Dialer{Timeout: timeout}
	return func(ctx context.Context, network, addr string) (net.Conn, error) {
		c, err := dialer.DialContext(ctx, network, addr)
		if err != nil {
			return nil, err
		}

		Apply(c, UnsentBytes)
		return WithBackoff(c), nil
	}
}

// Listener applies the options to each connection that ln accepts. It must be the innermost wrapper.
func Listener(ln net.Listener, unsentBytes int) net.Listener { return listener{ln, unsentBytes} }

type listener struct {
	net.Listener
	unsentBytes int
}

// Accept implements net.Listener.
func (l listener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err == nil {
		Apply(c, l.unsentBytes)
	}
	return c, err
}
