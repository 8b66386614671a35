package listener

import (
	"net"
	"os"
	"sync/atomic"
	"testing"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
)

const deliveryRates = "streamgate_edge_quic_delivery_rate_bits"

func needsHook(t *testing.T) {
	if os.Getenv("MAKELEVEL") == "" && CongestionControl() != "bbr" {
		t.Skip("needs make, or GOWORK=$(deploy/quic/workspace.sh)")
	}
}

// viewerSocket counts the large packets that arrive, and drops some.
type viewerSocket struct {
	net.PacketConn
	dropEvery int64
	arrived   atomic.Int64
}

func (s *viewerSocket) ReadFrom(p []byte) (int, net.Addr, error) {
	n, from, err := s.PacketConn.ReadFrom(p)
	if n > 1000 && s.arrived.Add(1)%s.dropEvery == 0 {
		return s.PacketConn.ReadFrom(p)
	}
	return n, from, err
}

func (h *harness) lossyTransport(ip string) (*quic.Transport, *viewerSocket) {
	udp, err := net.ListenPacket("udp", ip+":0")
	if err != nil {
		h.t.Fatal(err)
	}

	socket := &viewerSocket{PacketConn: udp, dropEvery: 50}
	transport := &quic.Transport{Conn: socket}
	h.t.Cleanup(func() { transport.Close(); udp.Close() })
	return transport, socket
}

// dialLossy returns a connection that loses 2 %, and a function that downloads a megabyte on it.
func (h *harness) dialLossy() (*quic.Conn, func()) {
	edge, err := net.ResolveUDPAddr("udp", h.host)
	if err != nil {
		h.t.Fatal(err)
	}
	transport, _ := h.lossyTransport("127.0.0.1")
	conn, err := transport.Dial(h.t.Context(), edge, h.tls("h3"), nil)
	if err != nil {
		h.t.Fatal(err)
	}

	client := (&http3.Transport{}).NewClientConn(conn)
	return conn, func() {
		if body, err := read(client.RoundTrip(h.request("/megabyte"))); err != nil || len(body) != 1e6 {
			h.t.Fatalf("%d bytes, %v", len(body), err)
		}
	}
}

func TestMetricsDescribeThePathWithEitherController(t *testing.T) {
	needsHook(t)
	for _, algorithm := range []string{"bbr", "reno"} {
		t.Run(algorithm, func(t *testing.T) {
			h := serve(t, func(c *Config) { c.Reno = algorithm == "reno" })
			conn, download := h.dialLossy()
			download()
			conn.CloseWithError(0, "")

			h.await(func() bool {
				return h.metric("streamgate_edge_quic_sent_packets_total") > 700 &&
					h.metric("streamgate_edge_quic_lost_packets_total") >= 10 && h.metric("streamgate_edge_quic_rtt_seconds") > 0
			})
			if h.metric(`streamgate_edge_quic_congestion_control{algorithm="`+algorithm+`"}`) != 1 {
				t.Error("the metric names another controller")
			}
			if n := h.metric(deliveryRates); (n > 0) != (algorithm == "bbr") {
				t.Errorf("%v delivery rates", n)
			}
		})
	}
}

func TestConnectionWithoutVideoIsNotSampled(t *testing.T) {
	open := &OpenConnections{}
	var metrics *Metrics
	h := serve(t, func(c *Config) { c.Open, metrics = open, c.Metrics })
	client := h.transports()["h3"]
	for range 50 {
		if _, err := read(client.RoundTrip(h.request("/healthz"))); err != nil {
			t.Fatal(err)
		}
	}

	sampled := 0
	for conn := range open.all.Range {
		(&sampledPath{conn: conn.(*quic.Conn)}).report(metrics)
		sampled++
	}
	trips, packets := h.metric("streamgate_edge_quic_rtt_seconds"), h.metric("streamgate_edge_quic_sent_packets_total")
	if sampled != 1 || trips != 0 || packets != 0 {
		t.Errorf("%d connections gave %v round trips and %v packets", sampled, trips, packets)
	}
}

func TestViewerWithANewAddressKeepsBBR(t *testing.T) {
	needsHook(t)
	h := serve(t, nil)
	conn, download := h.dialLossy()
	defer conn.CloseWithError(0, "")
	download()
	before := h.metric(deliveryRates)

	transport, socket := h.lossyTransport("127.0.0.2")
	path, err := conn.AddPath(transport)
	if err != nil {
		t.Fatal(err)
	}
	if err := path.Probe(t.Context()); err != nil {
		t.Fatal(err)
	}
	if err := path.Switch(); err != nil {
		t.Fatal(err)
	}

	h.await(func() bool {
		download()
		return socket.arrived.Load() > 500 && h.metric(deliveryRates) > before
	})
}
