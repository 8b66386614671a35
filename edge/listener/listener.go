package listener

import (
	"cmp"
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"strconv"
	"sync"
	"time"

	"github.com/quic-go/quic-go/http3"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/edge/listener/packets"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/forwarded"
	"github.com/streamgate/streamgate/internal/process/handover"
	"github.com/streamgate/streamgate/internal/process/processors"
)

// Limits of a connection.
const (
	readHeaderTimeout = 5 * time.Second
	idleTimeout       = 60 * time.Second
	// http3IdleTimeout is for a connection without requests. Browsers forget theirs after 30 s without
	// notice. The edge closes it before, so that the next request opens a new one instead of getting a
	// stateless reset.
	http3IdleTimeout = 25 * time.Second
	pingAfter        = 30 * time.Second // of silence, on HTTP/2
	pingTimeout      = 15 * time.Second // without a response to that ping, or without progress of a write
	maxHeaderBytes   = 16 << 10
	maxStreams       = 256 // concurrent requests on one connection
	// maxFrame is the smallest limit that HTTP/2 allows. net/http allocates room for a whole
	// frame as soon as it has read its length.
	maxFrame = 16 << 10
)

// Config configures a Listener.
type Config struct {
	Addr string      // host:port, the same for TCP and UDP
	TLS  *tls.Config // certificate for both; cloned
	// Studio gets the requests for its name; nil if the edge has the port to itself.
	Studio *Studio
	// Former has earlier names of the site. It needs a Studio.
	Former Former
	// PerClient is how many connections an IPv4 address or IPv6 /64 may have, over TCP and over
	// QUIC each; 0 for a share of the free slots.
	PerClient int
	// Proxies may name the viewer in X-Forwarded-For. With ProxyProtocol, they must send a PROXY header.
	Proxies       forwarded.Proxies
	ProxyProtocol bool
	// OwnHost reports whether Proxies may name a host in X-Forwarded-Host. Nil allows none.
	OwnHost   func(host string) bool
	PublicURL string // for a hint about Proxies
	// NoHTTP3 leaves the UDP port closed.
	NoHTTP3 bool
	// Reno gives HTTP/3 quic-go's own congestion controller instead of BBR.
	Reno bool
	// ResetKey signs QUIC stateless resets. It must stay the same after a restart. If it is nil,
	// no resets are sent.
	ResetKey *[32]byte
	// NoGSO says that quic-go was told not to use UDP segmentation offload.
	NoGSO bool
	// FixedProcessors says that GOMAXPROCS must not change.
	FixedProcessors bool
	// Requests counts the requests under way. The handler must call its Enter and Leave.
	Requests *Requests
	// Open is told of each connection. It is optional.
	Open *OpenConnections
	// Reconnects asks clients to open new connections; nil if nobody does.
	Reconnects *Reconnects
	// Stopping is called when Serve begins to stop. It must end the requests that do not end
	// by themselves, such as push streams.
	Stopping func()
	Metrics  *Metrics
	Log      *zap.Logger

	HeaderTimeout    time.Duration // for the header of an HTTP/3 request; 0 for the default
	HTTP3IdleTimeout time.Duration // for a connection without requests; 0 for the default
	StopTimeout      time.Duration // for the requests under way when Serve stops; 0 for the default
}

// Listener holds the port. Make it with New, then call Serve once.
type Listener struct {
	Config
	tcp   net.Listener
	udp   *net.UDPConn // nil with NoHTTP3
	waits packets.Waits

	studioRequests *Requests // apart from those of viewers, for which a draining edge waits
}

// New opens the port, for TCP and UDP.
func New(cfg Config) (*Listener, error) {
	const op = "edge/listener.New"
	l := &Listener{Config: cfg, studioRequests: NewRequests()}
	if cfg.Studio != nil {
		l.TLS = cfg.Studio.withCertificate(cfg.TLS)
	}

	if err := l.bind(); err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	if cfg.NoHTTP3 {
		return l, nil
	}
	u, err := tune(l.udp, cfg.NoGSO)
	if err != nil {
		return nil, fault.As(op, fault.Unavailable, err)
	}
	cfg.Metrics.socket(u)
	if u.ReceiveBytes < WantedUDPBuffer || u.SendBytes < WantedUDPBuffer || !u.GSO {
		cfg.Log.Warn("UDP socket limits slow down HTTP/3: run streamgate doctor",
			zap.Int("receive_bytes", u.ReceiveBytes), zap.Int("send_bytes", u.SendBytes), zap.Bool("gso", u.GSO))
	}
	return l, nil
}

// bind opens both sockets. With port 0, the kernel picks a free TCP port, but the same UDP port
// may be taken, so bind tries several.
func (l *Listener) bind() error {
	host, port, err := net.SplitHostPort(l.Addr)
	if err != nil {
		return err
	}
	var tcp net.ListenConfig
	tcp.SetMultipathTCP(false) // older kernels cannot limit its unsent bytes
	for range 20 {
		if l.tcp, err = handover.Listen("edge tcp", tcp, net.JoinHostPort(host, port)); err != nil || l.NoHTTP3 {
			return err
		}
		l.udp, err = handover.ListenUDP("edge udp", net.ListenConfig{}, net.JoinHostPort(host, strconv.Itoa(l.tcp.Addr().(*net.TCPAddr).Port)))
		if err == nil {
			return nil
		}
		l.tcp.Close()
		if port != "0" {
			return err
		}
	}
	return err
}

// Address returns the TCP address of the listener.
func (l *Listener) Address() string { return l.tcp.Addr().String() }

// LatePackets returns the share of the QUIC packets since the last call that had to wait because the edge was
// behind, from 0 to 1.
func (l *Listener) LatePackets() float64 { return l.waits.Late() }

// Backlog returns how many QUIC connections have packets that wait for the edge.
func (l *Listener) Backlog() int { return l.waits.Backlog() }

// Serve serves requests with h until ctx ends, then stops gracefully.
func (l *Listener) Serve(ctx context.Context, h http.Handler) error {
	const op = "edge/listener.Serve"
	// serving is the parent of all HTTP/1.1 and HTTP/2 requests. It outlives ctx, so that
	// requests under way can finish.
	serving, stop := context.WithCancel(context.Background())
	defer stop()

	h = l.routeByName(l.behindProxies(h))
	limits := l.limits()
	reconnects := cmp.Or(l.Reconnects, &Reconnects{})
	unused := &unusedConnections{count: NewRequests()}
	h12 := &http.Server{
		Handler: reconnects.overTCP(h), TLSConfig: secureTLS(l.TLS), ReadHeaderTimeout: readHeaderTimeout,
		IdleTimeout:    l.idleTimeout(),
		MaxHeaderBytes: limits.headerBytes, BaseContext: func(net.Listener) context.Context { return serving },
		ConnContext: l.withWriteSlots, ConnState: func(c net.Conn, s http.ConnState) { l.Open.noteTCP(c, s); unused.note(c, s) },
		ErrorLog: zap.NewStdLog(l.Log.WithOptions(zap.IncreaseLevel(zap.ErrorLevel))), // clients cause failed handshakes, so they are not logged as errors
		// A page gives keys the priority of segments, so they could wait for every earlier one.
		DisableClientPriority: true,
		// WriteByteTimeout drops a connection whose client takes no byte at all, because a reset
		// of its streams would not arrive.
		HTTP2: &http.HTTP2Config{MaxConcurrentStreams: maxStreams, SendPingTimeout: pingAfter, PingTimeout: pingTimeout, WriteByteTimeout: pingTimeout,
			MaxReadFrameSize: maxFrame, MaxReceiveBufferPerStream: max(http2Window, limits.uploadWindow),
			MaxReceiveBufferPerConnection: max(connectionWindow, limits.uploadWindow)},
	}

	ended := make(chan error, 2)
	var servers sync.WaitGroup
	all, stopAccepting, closeUDP := []server{h12}, func() {}, func() {}
	if !l.NoHTTP3 {
		threads := processors.NewFollower()
		transport, quicListener, err := l.listenQUIC(threads.Turn)
		if err != nil {
			return fault.As(op, fault.Unavailable, err)
		}
		idle := &idleCloser{timeout: cmp.Or(l.HTTP3IdleTimeout, http3IdleTimeout)}
		paths := &pathSampler{metrics: l.Metrics}
		onConnect := paths.watching(l.Open.notingQUIC(idle.connContext))
		h3 := reconnects.overQUIC(func() *http3.Server {
			return &http3.Server{
				Handler: noteActivity(h), ConnContext: onConnect,
				MaxHeaderBytes: limits.headerBytes, ReadHeaderTimeout: cmp.Or(l.HeaderTimeout, readHeaderTimeout),
			}
		})
		all = append(all, h3)
		stopAccepting = func() { _ = quicListener.Close() }
		closeUDP = func() { _, _ = transport.Close(), transport.Conn.Close() }
		servers.Go(func() { ended <- h3.ServeListener(quicListener) })
		servers.Go(func() { paths.run(serving) })
		if !l.FixedProcessors {
			servers.Go(func() { threads.Run(serving) })
		}
	}
	ln, accepted := l.acceptTCP(), make(chan struct{})
	servers.Go(func() {
		defer close(accepted)
		defer ln.Close() // ServeTLS leaves it open if it cannot start
		ended <- h12.ServeTLS(ln, "", "")
	})
	var err error
	select {
	case <-ctx.Done():
	case err = <-ended:
	}
	stopAccepting()
	_ = ln.Close() // ServeTLS may have done so
	<-accepted

	l.Stopping()
	if l.Studio != nil {
		l.Studio.Stopping()
	}
	unused.wait(cmp.Or(l.StopTimeout, firstRequestTime))
	l.shutDown(&servers, all, stop)
	closeUDP()
	servers.Wait()
	if ctx.Err() != nil {
		return nil
	}
	return fault.As(op, fault.Unavailable, err)
}

// secureTLS configures TLS for TCP: version 1.3, or 1.2 with forward secrecy and authenticated
// encryption, as HTTP/2 requires (RFC 9113, 9.2.2). QUIC always uses 1.3.
func secureTLS(cfg *tls.Config) *tls.Config {
	cfg = cfg.Clone()
	cfg.MinVersion = max(cfg.MinVersion, tls.VersionTLS12)
	cfg.CipherSuites = []uint16{ // of TLS 1.2
		tls.TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256, tls.TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256,
		tls.TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, tls.TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384,
		tls.TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256, tls.TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256,
	}
	return cfg
}

// Protocol returns the metric label of a request's protocol: h1, h2 or h3.
func Protocol(r *http.Request) string {
	switch r.ProtoMajor {
	case 3:
		return "h3"
	case 2:
		return "h2"
	}
	return "h1"
}
