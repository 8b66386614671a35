package listener

import (
	"bufio"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"net/http/httptrace"
	"testing"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
)

func TestAllProtocolsWorkOverIPv4AndIPv6(t *testing.T) {
	for listen, hosts := range map[string][]string{"[::1]:0": {"[::1]"}, "[::]:0": {"[::1]", "127.0.0.1"}, ":0": {"[::1]", "127.0.0.1"}} {
		if probe, err := net.Listen("tcp", listen); err != nil {
			t.Skip("IPv6 is not available:", err)
		} else {
			probe.Close()
		}
		h := serve(t, func(c *Config) { c.Addr = listen })
		_, port, err := net.SplitHostPort(h.host)
		if err != nil {
			t.Fatal(err)
		}
		for _, host := range hosts {
			h.host = host + ":" + port
			for protocol, c := range h.transports() {
				if body, err := read(c.RoundTrip(h.request("/healthz"))); err != nil || body != "ok" {
					t.Errorf("%s at %s, %s: %q, %v", listen, host, protocol, body, err)
				}
			}
		}
	}
}

func TestWeakTLSIsRefused(t *testing.T) {
	h := serve(t, nil)
	for name, tc := range map[string]struct {
		cfg      *tls.Config
		accepted bool
	}{
		"1.1":             {&tls.Config{MinVersion: tls.VersionTLS10, MaxVersion: tls.VersionTLS11}, false},
		"1.2, CBC":        {&tls.Config{MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{tls.TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA, tls.TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA}}, false},
		"1.2, static RSA": {&tls.Config{MaxVersion: tls.VersionTLS12, CipherSuites: []uint16{tls.TLS_RSA_WITH_AES_128_GCM_SHA256}}, false},
		"1.2, AEAD":       {&tls.Config{MaxVersion: tls.VersionTLS12}, true},
		"1.3":             {&tls.Config{MinVersion: tls.VersionTLS13}, true},
	} {
		cfg := tc.cfg.Clone()
		cfg.RootCAs = h.pool
		c, err := tls.Dial("tcp", h.host, cfg)
		if (err == nil) != tc.accepted {
			t.Errorf("%s: %v", name, err)
		}
		if err == nil {
			c.Close()
		}
	}
}

func TestEarlyDataIsNotAccepted(t *testing.T) {
	h := serve(t, nil)
	cfg := h.tls("h3")
	cfg.ClientSessionCache = tls.NewLRUClientSessionCache(1)
	store := quic.NewLRUTokenStore(1, 1)
	for i := range 2 {
		pc, err := net.ListenPacket("udp", "127.0.0.1:0")
		if err != nil {
			t.Fatal(err)
		}
		to, err := net.ResolveUDPAddr("udp", h.host)
		if err != nil {
			t.Fatal(err)
		}
		tr := &quic.Transport{Conn: pc}
		c, err := tr.DialEarly(t.Context(), to, cfg, &quic.Config{TokenStore: store})
		if err != nil {
			t.Fatal(err)
		}
		// When this response has arrived, so has the session ticket for the second connection.
		if _, err := read((&http3.Transport{}).NewClientConn(c).RoundTrip(h.request("/healthz"))); err != nil {
			t.Fatal(err)
		}
		if state := c.ConnectionState(); state.Used0RTT || i > 0 && !state.TLS.DidResume {
			t.Errorf("connection %d: resumed %v, early data %v", i, state.TLS.DidResume, state.Used0RTT)
		}
		_ = c.CloseWithError(0, "")
		_ = tr.Close()
		_ = pc.Close()
	}
}

// reusable reports whether a client's connection accepts another request. After GOAWAY, the client
// opens a new connection, or fails.
func (h *harness) reusable(c http.RoundTripper) bool {
	reused := true
	r := h.request("/healthz")
	r = r.WithContext(httptrace.WithClientTrace(r.Context(), &httptrace.ClientTrace{GotConn: func(i httptrace.GotConnInfo) { reused = i.Reused }}))
	_, err := read(c.RoundTrip(r))
	return err == nil && reused
}

func TestStoppingSendsGoAwayAndLetsRequestsFinish(t *testing.T) {
	for _, protocol := range []string{"h2", "h3"} {
		t.Run(protocol, func(t *testing.T) {
			h := serve(t, func(c *Config) { c.StopTimeout = time.Minute })
			c := h.transports()["h2"]
			if protocol == "h3" {
				c = (&http3.Transport{}).NewClientConn(h.dialQUIC())
			}
			finished := make(chan string, 1)
			go func() {
				body, err := read(c.RoundTrip(h.request("/slow")))
				if err != nil {
					body = err.Error()
				}
				finished <- body
			}()
			<-h.called
			h.stop()
			h.await(func() bool { return !h.reusable(c) })
			close(h.proceed)
			if got := <-finished; got != "finished" {
				t.Error(got)
			}
		})
	}
}

func TestStoppingAnswersAConnectionThatItHasAccepted(t *testing.T) {
	h := serve(t, func(c *Config) { c.StopTimeout = time.Minute })
	r := h.request("/slow")
	conn, err := tls.Dial("tcp", r.URL.Host, h.tls("http/1.1"))
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	h.stop()
	h.await(func() bool {
		other, err := net.Dial("tcp", r.URL.Host)
		return err != nil || other.Close() != nil
	})
	close(h.proceed)
	if err := r.Write(conn); err != nil {
		t.Fatal(err)
	}
	if body, err := read(http.ReadResponse(bufio.NewReader(conn), r)); body != "finished" {
		t.Errorf("got %q, %v", body, err)
	}
}

func TestUDPSocketIsTunedAndMeasured(t *testing.T) {
	u, err := ProbeUDP(false)
	if err != nil || u.ReceiveBytes <= 0 || u.SendBytes <= 0 {
		t.Fatal(u, err)
	}
	if u, err = ProbeUDP(true); err != nil || u.GSO {
		t.Errorf("with GSO turned off: %+v, %v", u, err)
	}
	h := serve(t, func(c *Config) { c.NoGSO = true })
	if h.metric(`streamgate_edge_udp_buffer_bytes{direction="receive"}`) != float64(u.ReceiveBytes) || h.metric("streamgate_edge_udp_gso") != 0 {
		t.Errorf("the metrics differ from %+v", u)
	}
}

// A client may leave its request unfinished after the response. Its stream must be freed anyway,
// or the connection runs out of streams.
func TestStreamOfAnUnfinishedRequestIsFreed(t *testing.T) {
	h := serve(t, nil)
	c := (&http3.Transport{}).NewClientConn(h.dialQUIC())
	for i := range 2 * maxStreams {
		str, err := c.OpenRequestStream(t.Context())
		if err != nil {
			t.Fatalf("request %d: %v", i, err)
		}
		if err := str.SendRequestHeader(h.request("/healthz")); err != nil {
			t.Fatal(err)
		}
		resp, err := str.ReadResponse()
		if err != nil {
			t.Fatal(err)
		}
		if _, err := io.Copy(io.Discard, resp.Body); err != nil {
			t.Fatalf("request %d: %v", i, err)
		}
		_ = str.Close() // fails if the server has announced that it reads no more
	}
}
