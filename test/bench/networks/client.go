package main

import (
	"context"
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"slices"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/distant"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

// sender is a server with a protocol and a congestion controller.
type sender string

const (
	ours     sender = "HTTP/3, our BBR"
	reno     sender = "HTTP/3, Reno"
	nginx    sender = "HTTP/3, nginx"
	tcpBBR   sender = "HTTP/2, TCP BBR"
	tcpCubic sender = "HTTP/2, cubic"
)

// client is a viewer with one connection.
type client struct {
	viewer.Client
	session  viewer.Session
	segments []viewer.Segment
	close    func()
}

// connect returns a client that has completed its handshake and read a playlist.
func (s *servers) connect(ctx context.Context, from sender, home distant.Home) (*client, error) {
	c := &client{session: s.session, segments: s.renditions[0].segments}
	switch from {
	case tcpBBR:
		return c, s.overTCP(ctx, c, home, netlab.Cubic, "bbr")
	case tcpCubic:
		return c, s.overTCP(ctx, c, home, netlab.OnlyCubic, "cubic")
	case reno:
		c.session = s.session.At(s.SecondEdge.Base)
	case nginx:
		c.session = viewer.Session{HLS: "https://" + s.nginxAddr + "/" + viewer.Master}
	}
	return c, s.overQUIC(ctx, c, home)
}

// overTCP also checks that the edge's socket has the controller.
func (s *servers) overTCP(ctx context.Context, c *client, home distant.Home, allowed netlab.Congestion, controller string) error {
	s.routes.Lock()
	defer s.routes.Unlock()
	if err := s.EdgeHost.SetCongestion(allowed); err != nil {
		return err
	}
	conn, err := home.Dial(ctx, "tcp", s.Edge.Config.Edge.Addr)
	if err != nil {
		return err
	}

	transport := harness.BrowserTransport(s.TLS())
	transport.DialContext = func(context.Context, string, string) (net.Conn, error) { return conn, nil }
	c.HTTP = &http.Client{Transport: transport}
	c.close = func() { conn.Close() }
	if err := c.Served(ctx, c.session.HLS); err != nil {
		return err
	}

	sockets, err := s.EdgeHost.Sockets(ctx, home.Host)
	if err != nil {
		return err
	}
	isRight := func(s netlab.Socket) bool { return s.Remote == conn.LocalAddr().String() && s.Controller == controller }
	if !slices.ContainsFunc(sockets, isRight) {
		return fmt.Errorf("the edge has the sockets %+v, want one with %s", sockets, controller)
	}
	return nil
}

func (s *servers) overQUIC(ctx context.Context, c *client, home distant.Home) error {
	socket, err := home.ListenUDP()
	if err != nil {
		return err
	}

	transport := &http3.Transport{
		TLSClientConfig: s.TLS(),
		QUICConfig: &quic.Config{
			InitialStreamReceiveWindow: 6 << 20, InitialConnectionReceiveWindow: 15 << 20, // as in Chromium
			KeepAlivePeriod: 15 * time.Second,
		},
		Dial: func(ctx context.Context, addr string, trust *tls.Config, cfg *quic.Config) (*quic.Conn, error) {
			server, err := net.ResolveUDPAddr("udp", addr)
			if err != nil {
				return nil, err
			}
			return quic.Dial(ctx, socket, server, trust, cfg)
		},
	}
	c.HTTP = &http.Client{Transport: transport}
	c.close = func() { transport.Close(); socket.Close() }
	return c.Served(ctx, c.session.HLS)
}
