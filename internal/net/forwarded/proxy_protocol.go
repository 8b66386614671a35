package forwarded

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"sync"
	"time"

	"github.com/pires/go-proxyproto"
	"go.uber.org/zap"
)

const (
	// headerTimeout is how long a proxy may take to send its header, as for a TLS handshake.
	headerTimeout = 5 * time.Second
	// maxPending limits the connections whose header is awaited. Proxies send it at once.
	maxPending = 4096
	// headerBuffer holds any header of version 1; longer ones of version 2 are read in pieces.
	headerBuffer = 256
)

// Listen requires a PROXY protocol header, version 1 or 2, on connections from trusted proxies, and
// reports its source as their remote address. Other connections pass unchanged. Headers are read
// concurrently, so a slow one delays no other connection. The caller must close the result.
func (p Proxies) Listen(ln net.Listener, log *zap.Logger) net.Listener {
	l := &listener{Listener: ln, proxies: p, log: log, ready: make(chan accepted), pending: make(chan struct{}, maxPending)}
	l.open, l.stop = context.WithCancel(context.Background())
	l.tasks.Go(l.run)
	return l
}

type accepted struct {
	conn net.Conn
	err  error
}

type listener struct {
	net.Listener
	proxies Proxies
	log     *zap.Logger
	hint    sync.Once
	ready   chan accepted
	pending chan struct{} // one value for each header that is awaited
	open    context.Context
	stop    context.CancelFunc
	tasks   sync.WaitGroup
}

// run accepts connections until Close. Errors go to Accept, whose caller backs off or closes.
func (l *listener) run() {
	for l.open.Err() == nil {
		c, err := l.Listener.Accept()
		if err != nil || !l.proxies.Trusts(c.RemoteAddr().String()) {
			l.deliver(c, err)
			continue
		}
		select {
		case l.pending <- struct{}{}:
			l.tasks.Go(func() { l.admit(c); <-l.pending })
		default:
			_ = c.Close()
		}
	}
}

func (l *listener) admit(c net.Conn) {
	defer context.AfterFunc(l.open, func() { _ = c.Close() })()
	proxied, err := readHeader(c)
	if err == nil {
		l.deliver(proxied, nil)
		return
	}
	if !errors.Is(err, errSilent) {
		l.hint.Do(func() {
			l.log.Warn("closed a connection without a valid PROXY header: with edge.proxy_protocol, every trusted proxy must send one",
				zap.Stringer("peer", c.RemoteAddr()), zap.Error(err))
		})
	}
	_ = c.Close()
}

func (l *listener) deliver(c net.Conn, err error) {
	select {
	case l.ready <- accepted{c, err}:
	case <-l.open.Done():
		if c != nil {
			_ = c.Close()
		}
	}
}

// Accept implements net.Listener.
func (l *listener) Accept() (net.Conn, error) {
	select {
	case a := <-l.ready:
		return a.conn, a.err
	case <-l.open.Done():
		return nil, net.ErrClosed
	}
}

// Close also closes the connections whose header is awaited.
func (l *listener) Close() error {
	l.stop()
	defer l.tasks.Wait()
	return l.Listener.Close()
}

// errSilent is for a connection that sent nothing, such as a TCP health check.
var errSilent = errors.New("no data")

// readHeader consumes the header at the start of c.
func readHeader(c net.Conn) (net.Conn, error) {
	_ = c.SetReadDeadline(time.Now().Add(headerTimeout)) // fails only if c is closed, as the read then does
	in := bufio.NewReaderSize(c, headerBuffer)
	if _, err := in.Peek(1); err != nil {
		return nil, errSilent
	}
	h, err := proxyproto.Read(in)
	if err != nil {
		return nil, err
	}
	_ = c.SetReadDeadline(time.Time{})
	out := &proxiedConn{Conn: c, in: io.MultiReader(io.LimitReader(in, int64(in.Buffered())), c), remote: c.RemoteAddr()}
	if h.Command.IsLocal() { // the proxy's own connection, such as a health check
		return out, nil
	}
	source, ok := h.SourceAddr.(*net.TCPAddr)
	if !ok {
		return nil, fmt.Errorf("source %v is not a TCP address", h.SourceAddr)
	}
	out.remote = source
	return out, nil
}

// proxiedConn is a connection after its header.
type proxiedConn struct {
	net.Conn
	in     io.Reader // the bytes that arrived with the header, then Conn
	remote net.Addr
}

func (c *proxiedConn) Read(b []byte) (int, error) { return c.in.Read(b) }
func (c *proxiedConn) RemoteAddr() net.Addr       { return c.remote }

// WarnOfHeaders logs the first connection that begins with a PROXY header where TLS is expected.
// The failed handshake would otherwise leave no trace. Enabled is the value of edge.proxy_protocol.
func WarnOfHeaders(ln net.Listener, enabled bool, log *zap.Logger) net.Listener {
	message := "unexpected PROXY header: if it is from your balancer, set edge.proxy_protocol and add the address to edge.trusted_proxies"
	if enabled {
		message = "PROXY header from an untrusted peer: if it is your balancer, add its address to edge.trusted_proxies"
	}
	return &warningListener{Listener: ln, log: log, message: message}
}

type warningListener struct {
	net.Listener
	log     *zap.Logger
	message string
	hint    sync.Once
}

func (l *warningListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return &warningConn{Conn: c, from: l}, nil
}

type warningConn struct {
	net.Conn
	from  *warningListener
	begun bool // crypto/tls serializes reads
}

func (c *warningConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if !c.begun && (bytes.HasPrefix(b[:n], proxyproto.SIGV2) || bytes.HasPrefix(b[:n], proxyproto.SIGV1)) {
		c.from.hint.Do(func() {
			c.from.log.Warn(c.from.message, zap.Stringer("peer", c.RemoteAddr()))
		})
	}
	c.begun = true
	return n, err
}
