package dns

import (
	"context"
	"encoding/binary"
	"errors"
	"io"
	"net"
	"net/netip"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/net/fairshare"
)

const (
	// maxConnections is how many TCP connections are open at a time. One client gets a share.
	maxConnections = 1000
	// maxQuery is above any query that makes sense.
	maxQuery = 4096
	maxTCP   = 1<<16 - 1
	// idleTimeout is for the next query, and for reading and writing one (RFC 7766, 6.2.3).
	idleTimeout = 10 * time.Second
	// acceptPause follows an error, such as too many open files.
	acceptPause = 100 * time.Millisecond
)

func (s *Server) serveTCP(ctx context.Context) {
	var open sync.WaitGroup
	defer open.Wait()
	for {
		conn, err := s.tcp.Accept()
		switch {
		case errors.Is(err, net.ErrClosed):
			return
		case err != nil:
			s.log.Warn("accepting a connection failed", zap.Error(err))
			select {
			case <-ctx.Done():
				return
			case <-time.After(acceptPause):
			}
			continue
		}
		client := fairshare.Client(conn.RemoteAddr().String())
		if s.clients.Enter(client) != nil {
			conn.Close()
			continue
		}
		open.Go(func() {
			defer s.clients.Leave(client)
			defer conn.Close()
			stop := context.AfterFunc(ctx, func() { conn.Close() })
			defer stop()
			s.serveConn(conn)
		})
	}
}

// serveConn answers the queries of a connection in their order, until the client closes it, is idle
// or sends something else.
func (s *Server) serveConn(conn net.Conn) {
	remote, err := netip.ParseAddrPort(conn.RemoteAddr().String())
	if err != nil {
		return
	}
	from := remote.Addr().Unmap().WithZone("")
	in, out := make([]byte, maxQuery), make([]byte, 0, minUDP)
	for {
		if conn.SetDeadline(time.Now().Add(idleTimeout)) != nil {
			return
		}
		if _, err := io.ReadFull(conn, in[:2]); err != nil {
			return
		}
		n := int(binary.BigEndian.Uint16(in))
		if n > maxQuery {
			return
		}
		if _, err := io.ReadFull(conn, in[:n]); err != nil {
			return
		}
		out = s.respond(append(out[:0], 0, 0), in[:n], from, true, time.Now())
		if len(out) == 2 {
			return
		}
		binary.BigEndian.PutUint16(out, uint16(len(out)-2))
		if _, err := conn.Write(out); err != nil {
			return
		}
	}
}
