package listener

import (
	"net"

	"golang.org/x/sys/unix"
)

// manyPackets is the receive buffer that an edge asks for. While its machine stands still for a moment, thousands
// of packets wait there. Lost ones would be sent again, which takes more time than the edge has.
const manyPackets = 32 << 20

// tune enlarges a socket's buffers as far as the kernel allows, and reports the result.
func tune(c *net.UDPConn, noGSO bool) (UDP, error) {
	var u UDP
	raw, err := c.SyscallConn()
	if err != nil {
		return u, err
	}
	var failed error
	err = raw.Control(func(fd uintptr) {
		s := int(fd)
		u.ReceiveBytes, failed = enlarge(s, unix.SO_RCVBUF, unix.SO_RCVBUFFORCE, manyPackets)
		if failed == nil {
			u.SendBytes, failed = enlarge(s, unix.SO_SNDBUF, unix.SO_SNDBUFFORCE, WantedUDPBuffer)
		}
		_, gso := unix.GetsockoptInt(s, unix.IPPROTO_UDP, unix.UDP_SEGMENT)
		u.GSO = gso == nil && !noGSO
	})
	if err == nil {
		err = failed
	}
	return u, err
}

// enlarge sets a buffer's size, or the largest one that the kernel allows. With CAP_NET_ADMIN, the force
// option can exceed the sysctl limit.
// Linux reports twice the size that was set, because it includes its own overhead.
func enlarge(fd, option, force, size int) (int, error) {
	_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, option, size)
	got, err := unix.GetsockoptInt(fd, unix.SOL_SOCKET, option)
	if err == nil && got < size {
		_ = unix.SetsockoptInt(fd, unix.SOL_SOCKET, force, size)
		got, err = unix.GetsockoptInt(fd, unix.SOL_SOCKET, option)
	}
	return got, err
}
