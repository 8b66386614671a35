package listener

import (
	"crypto/tls"
	"math"
	"net"
	"net/netip"
	"sync/atomic"
	"testing"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/quic-go/quic-go"
	"golang.org/x/time/rate"

	"github.com/streamgate/streamgate/internal/net/fairshare"
)

var (
	school = netip.MustParsePrefix("192.0.2.1/32")
	home   = netip.MustParsePrefix("192.0.2.2/32")
)

func TestConnectionsPerAddressAreLimited(t *testing.T) {
	h := serve(t, func(c *Config) { c.PerClient = 2 })
	for i := range 3 {
		c, err := tls.Dial("tcp", h.host, h.tls("h2"))
		if (err == nil) != (i < 2) {
			t.Fatalf("TCP connection %d: %v", i, err)
		}
		if err == nil {
			defer c.Close()
		}
	}
	// QUIC has a limit of its own, because a page loads over TCP and continues over QUIC.
	for i := range 3 {
		if _, err := read(h.transports()["h3"].RoundTrip(h.request("/healthz"))); (err == nil) != (i < 2) {
			t.Fatalf("QUIC connection %d: %v", i, err)
		}
	}
	for _, transport := range []string{"tcp", "quic"} {
		if n := h.metric(`streamgate_edge_connections_refused_total{reason="client",transport="` + transport + `"}`); n < 1 {
			t.Errorf("%s: %v refused connections were counted", transport, n)
		}
	}
}

func TestClosedConnectionMakesRoom(t *testing.T) {
	h := serve(t, func(c *Config) { c.PerClient = 1 })
	for i := range 3 {
		c, err := tls.Dial("tcp", h.host, h.tls())
		if err != nil {
			t.Fatalf("TCP connection %d: %v", i, err)
		}
		_ = c.Close()
		h.await(func() bool { return h.metric(`streamgate_edge_connections{transport="tcp"}`) == 0 })
		q, err := quic.DialAddr(t.Context(), h.host, h.tls("h3"), nil)
		if err != nil {
			t.Fatalf("QUIC connection %d: %v", i, err)
		}
		_ = q.CloseWithError(0, "")
		h.await(func() bool { return h.metric(`streamgate_edge_connections{transport="quic"}`) == 0 })
	}
}

func TestWholeSchoolConnectsFromOneAddress(t *testing.T) {
	const pupils = 2000
	for _, transport := range []string{"tcp", "quic"} {
		open := newConnections(transport, maxConnections, 0, NewMetrics(prometheus.NewRegistry()))
		for i := range pupils {
			if err := open.Enter(school); err != nil {
				t.Fatalf("%s: connection %d of %d: %v", transport, i+1, pupils, err)
			}
		}
	}
}

func TestGreedyAddressesLeaveRoomForOthers(t *testing.T) {
	open := newConnections("quic", maxConnections, 0, NewMetrics(prometheus.NewRegistry()))
	taken := 0
	for i := range 15 {
		for greedy := netip.PrefixFrom(netip.AddrFrom4([4]byte{198, 51, 100, byte(i)}), 32); open.Enter(greedy) == nil; {
			taken++
		}
		if i == 0 && taken > maxConnections/4 {
			t.Errorf("one address took %d of %d slots", taken, maxConnections)
		}
	}
	for i := range 100 {
		if err := open.Enter(home); err != nil {
			t.Fatalf("connection %d of another address, with %d of %d slots taken: %v", i+1, taken, maxConnections, err)
		}
	}
}

// idRecorder remembers the length of the connection ID that the server has picked.
type idRecorder struct {
	net.PacketConn
	length atomic.Int32
}

func (c *idRecorder) ReadFrom(p []byte) (int, net.Addr, error) {
	n, from, err := c.PacketConn.ReadFrom(p)
	if n > 6 && p[0]&0x80 != 0 { // a long header, in which the server's ID follows the client's (RFC 8999, 5.1)
		c.length.Store(int32(p[6+p[5]]))
	}
	return n, from, err
}

// If two connections get the same ID, one of them hangs until it times out.
func TestConnectionIDsOfAFullEdgeDoNotCollide(t *testing.T) {
	h := serve(t, nil)
	udp, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer udp.Close()
	to, err := net.ResolveUDPAddr("udp", h.host)
	if err != nil {
		t.Fatal(err)
	}
	seen := &idRecorder{PacketConn: udp}
	q, err := quic.Dial(t.Context(), seen, to, h.tls("h3"), nil)
	if err != nil {
		t.Fatal(err)
	}
	defer q.CloseWithError(0, "")
	const inUse, aYear = 6 * maxConnections, 1e9 // IDs; 30 new ones a second
	if n := seen.length.Load(); aYear*inUse/math.Pow(256, float64(n)) > 0.01 || n >= 8 {
		t.Errorf("IDs have %d bytes: they collide, or look like a client's first ID", n)
	}
}

func TestManyHandshakesRequireProofOfAddress(t *testing.T) {
	l := &Listener{Config: Config{Metrics: NewMetrics(prometheus.NewRegistry())}}
	open := fairshare.New(4, 3)
	verify := l.verifyAddress(rate.NewLimiter(0, 2), open)
	for i, want := range []bool{false, false, true, true} {
		if verify(nil) != want {
			t.Errorf("handshake %d, after a burst of 2: proof required %v", i, !want)
		}
	}
	verify = l.verifyAddress(rate.NewLimiter(rate.Inf, 1), open)
	for i, want := range []bool{false, false, true} {
		if verify(nil) != want || open.Enter(home) != nil {
			t.Errorf("with %d of 4 slots taken: proof required %v", i, !want)
		}
	}
}
