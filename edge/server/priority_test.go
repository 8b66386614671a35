package server_test

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/test/harness/tier"
)

const (
	linkQueue    = 64                     // datagrams
	linkInterval = 500 * time.Microsecond // between datagrams: about 20 Mbit/s
	linkMTU      = 2048
)

// slowLink is a UDP socket behind a link with a limited rate. Its queue drops datagrams when the
// server sends faster than that. It counts the bytes that arrive.
type slowLink struct {
	net.PacketConn
	queue    chan datagram
	received atomic.Int64
}

type datagram struct {
	b    []byte
	from net.Addr
}

func newSlowLink(t *testing.T) *slowLink {
	t.Helper()
	pc, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	l := &slowLink{PacketConn: pc, queue: make(chan datagram, linkQueue)}
	go func() {
		defer close(l.queue)
		for {
			b := make([]byte, linkMTU)
			n, from, err := pc.ReadFrom(b)
			if err != nil {
				return
			}
			select {
			case l.queue <- datagram{b[:n], from}:
			default: // dropped datagrams
			}
		}
	}()
	t.Cleanup(func() { pc.Close() })
	return l
}

func (l *slowLink) ReadFrom(p []byte) (int, net.Addr, error) {
	d, ok := <-l.queue
	if !ok {
		return 0, nil, net.ErrClosed
	}
	time.Sleep(linkInterval)
	l.received.Add(int64(len(d.b)))
	return copy(p, d.b), d.from, nil
}

// slowConn is the same for TCP, without drops.
type slowConn struct {
	net.Conn
	received *atomic.Int64
}

func (c *slowConn) Read(p []byte) (int, error) {
	n, err := c.Conn.Read(p[:min(len(p), 4*linkMTU)])
	time.Sleep(linkInterval)
	c.received.Add(int64(n))
	return n, err
}

// slowClient is a client behind a slow link. It counts the bytes that it has received.
func (h *harness) slowClient(t *testing.T, protocol string) (http.RoundTripper, func() int64) {
	t.Helper()
	cfg := &tls.Config{RootCAs: h.pool}
	if protocol == "h3" {
		l := newSlowLink(t)
		qt := &quic.Transport{Conn: l}
		tr := &http3.Transport{TLSClientConfig: cfg, Dial: func(ctx context.Context, addr string, c *tls.Config, q *quic.Config) (*quic.Conn, error) {
			to, err := net.ResolveUDPAddr("udp", addr)
			if err != nil {
				return nil, err
			}
			return qt.DialEarly(ctx, to, c, q)
		}}
		t.Cleanup(func() { tr.Close(); qt.Close() })
		return tr, l.received.Load
	}
	var received atomic.Int64
	tr := &http.Transport{TLSClientConfig: cfg, ForceAttemptHTTP2: true, DialContext: func(ctx context.Context, network, addr string) (net.Conn, error) {
		conn, err := (&net.Dialer{}).DialContext(ctx, network, addr)
		if err != nil {
			return nil, err
		}
		return &slowConn{conn, &received}, conn.(*net.TCPConn).SetReadBuffer(64 << 10)
	}}
	tr.HTTP2 = &http.HTTP2Config{MaxReadFrameSize: 16 << 10} // as in browsers
	t.Cleanup(tr.CloseIdleConnections)
	return tr, received.Load
}

const (
	downloads = 200
	// This many bytes of segments may arrive before a key that is requested later: what is already
	// on its way or in the kernel's buffer. If the key had to wait for its turn among so many
	// downloads, there would be 370 KB over HTTP/3 and 10 MB over HTTP/2.
	maxBeforeH3, maxBeforeH2 = 200 << 10, 3 << 20
)

func TestKeysAndPlaylistsOvertakeSegments(t *testing.T) {
	tier.Slow(t)
	for protocol, most := range map[string]int64{"h3": maxBeforeH3, "h2": maxBeforeH2} {
		t.Run(protocol, func(t *testing.T) {
			h := start(t)
			c, received := h.slowClient(t, protocol)
			get := func(ctx context.Context, path string) (*http.Response, error) {
				req, err := http.NewRequestWithContext(ctx, http.MethodGet, h.url+play(path), nil)
				if err != nil {
					return nil, err
				}
				if protocol == "h2" {
					req.Header.Set("Priority", "u=4") // the same for every request, and not incremental
				}
				return c.RoundTrip(req)
			}
			ctx, cancel := context.WithCancel(t.Context())
			begun, ended := make(chan error, downloads), make(chan struct{}, downloads)
			for range downloads {
				go func() {
					defer func() { ended <- struct{}{} }()
					resp, err := get(ctx, "720p/2.m4s")
					if err == nil {
						_, err = io.ReadFull(resp.Body, make([]byte, 1))
						defer resp.Body.Close()
					}
					begun <- err
					if err == nil {
						_, _ = io.Copy(io.Discard, resp.Body) // until it is cancelled
					}
				}()
			}
			for range downloads {
				if err := <-begun; err != nil {
					t.Fatal(err)
				}
			}
			var before []int64
			var took []time.Duration
			for _, path := range []string{"key/0", "key/1", "master.m3u8", "key/2", "720p/index.m3u8"} {
				was, at := received(), time.Now()
				resp, err := get(t.Context(), path)
				if err != nil {
					t.Fatal(err)
				}
				if _, err := io.ReadAll(resp.Body); err != nil || resp.StatusCode != http.StatusOK {
					t.Fatal(resp.StatusCode, err)
				}
				resp.Body.Close()
				before, took = append(before, received()-was), append(took, time.Since(at))
			}
			cancel()
			for range downloads {
				<-ended
			}
			slices.Sort(before)
			slices.Sort(took)
			t.Logf("bytes received first: %d to %d, median %d; time: %v to %v", before[0], before[4], before[2], took[0], took[4])
			if before[2] > most {
				t.Errorf("%d bytes of segments arrived before a key or playlist (median), limit %d", before[2], most)
			}
		})
	}
}
