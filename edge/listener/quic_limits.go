package listener

import (
	"context"
	"net"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/edge/listener/packets"
	"github.com/streamgate/streamgate/internal/net/fairshare"
)

// Limits on what viewers may send or open over QUIC.
const (
	// Above this rate of handshakes, clients must first prove that they own their source address
	// (RFC 9000, 8.1.2). Otherwise an attacker could spoof it to direct our responses at a victim.
	// The proof costs a round trip, so it is not always required.
	unverifiedHandshakes = 500 // a second
	unverifiedBurst      = 1000
	handshakeTimeout     = 5 * time.Second
	// maxUniStreams is more than the three that HTTP/3 uses, because clients may open others as
	// grease (RFC 9114, 6.2.3).
	maxUniStreams = 8
	// Viewers send only requests and small bodies, so the receive windows are small. A stream has
	// 32 KiB, the largest body that the API accepts, and a connection has 64 KiB.
	streamWindow     = 32 << 10
	connectionWindow = 64 << 10
	// http2Window is the receive window of an HTTP/2 stream. Clients may use HTTP/2's initial window
	// of 65,535 bytes before they have read our settings (RFC 9113, 6.9.2).
	http2Window = 64 << 10
	// After its first fullConnections, a client gets fewer streams and smaller windows on each
	// further connection, so that thousands of them cost little (docs/security.md). A player has
	// about six requests under way. If it has more than fewStreams, some wait for a moment.
	fullConnections = 64
	fewStreams      = 16
	smallWindow     = 8 << 10 // bytes, for a stream and the connection
)

// listenQUIC accepts QUIC connections on l.udp, and calls busy when many viewers watch, or no longer
// do. The transport must be closed last.
func (l *Listener) listenQUIC(busy func(bool)) (*quic.Transport, *acceptQueue, error) {
	open := newConnections("quic", l.limits().connections, l.PerClient, l.Metrics)
	tr := &quic.Transport{Conn: packets.Wrap(l.udp, &l.waits, busy), ConnectionIDLength: packets.ConnectionIDLength,
		// After a restart, this tells viewers at once that their old connection is gone (RFC 9000,
		// 10.3), so that they need not wait for a timeout.
		StatelessResetKey:   (*quic.StatelessResetKey)(l.ResetKey),
		VerifySourceAddress: l.verifyAddress(rate.NewLimiter(unverifiedHandshakes, unverifiedBurst), open.Slots),
		ConnContext: func(ctx context.Context, info *quic.ClientInfo) (context.Context, error) {
			client := fairshare.Client(info.RemoteAddr.String())
			if err := open.Enter(client); err != nil {
				return nil, err
			}
			context.AfterFunc(ctx, func() { open.Leave(client) })
			return ctx, nil
		},
	}
	full, small := quicConfig(maxStreams, streamWindow, connectionWindow), quicConfig(fewStreams, smallWindow, smallWindow)
	if window := uint64(l.limits().uploadWindow); window > 0 { // quic-go grows a window only while a handler reads quickly
		full.MaxStreamReceiveWindow, full.MaxConnectionReceiveWindow = window, window
	}

	l.chooseCongestionControl(full, small)
	conf := full.Clone()
	conf.GetConfigForClient = func(info *quic.ClientInfo) (*quic.Config, error) {
		if open.Of(fairshare.Client(info.RemoteAddr.String())) < fullConnections {
			return full, nil
		}
		return small, nil
	}
	ln, err := tr.ListenEarly(http3.ConfigureTLSConfig(l.TLS), conf)
	if err != nil {
		return nil, nil, err
	}
	return tr, newAcceptQueue(ln), nil
}

// quicConfig sets how many concurrent requests a connection may have, and the receive windows of a
// stream and of the connection, in bytes.
func quicConfig(streams int64, stream, connection uint64) *quic.Config {
	return &quic.Config{
		MaxIdleTimeout: idleTimeout, HandshakeIdleTimeout: handshakeTimeout,
		MaxIncomingStreams: streams, MaxIncomingUniStreams: maxUniStreams,
		InitialStreamReceiveWindow: stream, MaxStreamReceiveWindow: stream,
		InitialConnectionReceiveWindow: connection, MaxConnectionReceiveWindow: connection,
		Allow0RTT: false, // docs/edges.md
	}
}

// verifyAddress decides which clients must prove their address before the server keeps any state
// for them. While there are many handshakes, or half of the slots are taken, all of them must.
func (l *Listener) verifyAddress(handshakes *rate.Limiter, open *fairshare.Slots) func(net.Addr) bool {
	return func(net.Addr) bool {
		if handshakes.Allow() && !open.Crowded() {
			return false
		}
		l.Metrics.retries.Inc()
		return true
	}
}
