package main

import (
	"context"
	"crypto/tls"
	"net"
	"net/url"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/test/harness/fleet"
)

// perLine is the number of viewers that share a socket, and an address if the video is gated.
const perLine = 500

// perFastLine replaces perLine with real segments, whose packets would overflow a socket's buffer.
const perFastLine = 20

// idBytes is the length of the viewers' connection IDs. With quic-go's four, two viewers who share a socket may
// pick the same.
const idBytes = 8

// lines are the sockets of all viewers.
type lines struct {
	to   *net.UDPAddr
	tls  *tls.Config
	quic *quic.Config
	ways []*quic.Transport
	h3   *http3.Transport
}

func newLines(f *fleet.Fleet, o options) (*lines, error) {
	l := &lines{tls: http3.ConfigureTLSConfig(f.TLS()), h3: &http3.Transport{},
		// Requests are smaller than a packet, so the viewers need no path MTU discovery.
		quic: &quic.Config{MaxIncomingStreams: -1, DisablePathMTUDiscovery: true}}
	at, err := url.Parse(f.Edges()[0].Base)
	if err != nil {
		return l, err
	}
	l.tls.ServerName = at.Hostname()
	if l.to, err = net.ResolveUDPAddr("udp4", at.Host); err != nil {
		return l, err
	}
	share := perLine
	if o.bitrate > 0 {
		share = perFastLine
	}
	for i := range (o.viewers + share - 1) / share {
		from := net.IPv4(127, 1+byte(i/250), byte(i%250)+1, 2)
		if o.public {
			from = net.IPv4(127, 1, 1, 2)
		}
		pc, err := net.ListenUDP("udp4", &net.UDPAddr{IP: from})
		if err != nil {
			return l, err
		}
		l.ways = append(l.ways, &quic.Transport{Conn: pc, ConnectionIDLength: idBytes})
	}
	return l, nil
}

func (l *lines) close() {
	for _, t := range l.ways {
		_ = t.Close()
		_ = t.Conn.Close()
	}
}

// dial connects a viewer.
func (l *lines) dial(ctx context.Context, i int) (*line, error) {
	c, err := l.ways[i%len(l.ways)].Dial(ctx, l.to, l.tls, l.quic)
	if err != nil {
		return nil, err
	}
	return &line{l.h3.NewClientConn(c), c}, nil
}
