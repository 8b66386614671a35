//go:build !linux

package packets

import "net"

// Wrap returns the socket itself, because only Linux can send several packets in one call.
func Wrap(c *net.UDPConn, _ *Waits, _ func(bool)) net.PacketConn { return c }
