package dns

import (
	"errors"
	"net"
	"runtime"
	"strconv"
	"syscall"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sys/unix"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/process/handover"
)

// socketBuffer holds the queries of some milliseconds. The kernel may allow less.
const socketBuffer = 4 << 20

// listen opens the port for TCP, and for UDP once for each processor. The kernel spreads the clients
// over the sockets.
func (s *Server) listen() (err error) {
	const op = "edge/dns.listen"
	reuse := net.ListenConfig{Control: func(_, _ string, c syscall.RawConn) error {
		var err error
		cerr := c.Control(func(fd uintptr) { err = unix.SetsockoptInt(int(fd), unix.SOL_SOCKET, unix.SO_REUSEPORT, 1) })
		return errors.Join(cerr, err)
	}}
	defer func() {
		if err != nil {
			for _, conn := range s.udp {
				conn.Close()
			}
			if s.tcp != nil {
				s.tcp.Close()
			}
		}
	}()
	// The port for TCP is not shared, so a second server on it fails here.
	if s.tcp, err = handover.Listen("dns tcp", net.ListenConfig{}, s.Addr); err != nil {
		return fault.At(op, fault.Unavailable, "dns.addr", "%w", err)
	}
	for i := range runtime.GOMAXPROCS(0) {
		conn, err := handover.ListenUDP("dns udp "+strconv.Itoa(i), reuse, s.tcp.Addr().String())
		if err != nil {
			return fault.At(op, fault.Unavailable, "dns.addr", "%w", err)
		}
		s.udp = append(s.udp, conn)
		if err := s.prepare(conn); err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
	}
	return nil
}

// prepare sets the options of a socket.
func (s *Server) prepare(conn *net.UDPConn) error {
	_ = conn.SetReadBuffer(socketBuffer) // the default is enough for most
	if !s.everywhere() {
		return nil
	}
	raw, err := conn.SyscallConn()
	if err != nil {
		return err
	}
	var set error
	err = raw.Control(func(fd uintptr) {
		if set = unix.SetsockoptInt(int(fd), unix.IPPROTO_IPV6, unix.IPV6_RECVPKTINFO, 1); set != nil { // a socket for IPv4 alone
			set = unix.SetsockoptInt(int(fd), unix.IPPROTO_IP, unix.IP_PKTINFO, 1)
		}
	})
	return errors.Join(err, set)
}

// everywhere reports whether the server listens on all addresses of the machine.
func (s *Server) everywhere() bool {
	a, ok := s.tcp.Addr().(*net.TCPAddr)
	return ok && a.IP.IsUnspecified()
}

// Address is where the server listens.
func (s *Server) Address() net.Addr { return s.tcp.Addr() }

// serveUDP answers the queries of one socket until it is closed.
func (s *Server) serveUDP(conn *net.UDPConn, everywhere bool) {
	raw, err := conn.SyscallConn()
	if err != nil {
		return // closed
	}
	b, n := newBatch(everywhere), 0
	read := func(fd uintptr) bool {
		n, err = b.read(int(fd))
		return !errors.Is(err, unix.EAGAIN)
	}
	send := func(fd uintptr) bool { b.send(int(fd)); return true }
	for raw.Read(read) == nil {
		if err != nil {
			s.log.Debug("reading packets failed", zap.Error(err))
			continue
		}
		now := time.Now()
		for i := range n {
			query, from := b.query(i)
			if answer := s.respond(b.buffer(), query, from, false, now); len(answer) > 0 {
				b.reply(i, len(answer))
			}
		}
		if b.filled > 0 && raw.Write(send) != nil {
			return
		}
	}
}
