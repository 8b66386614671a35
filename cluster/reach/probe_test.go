package reach

import (
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness/tier"
)

func TestPortForViewersIsChecked(t *testing.T) {
	tier.Slow(t)
	var answer atomic.Int32
	answer.Store(http.StatusOK)
	h := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.ProtoMajor < 2 || r.URL.Path != "/readyz" {
			t.Errorf("%s %s", r.Proto, r.URL)
		}
		w.WriteHeader(int(answer.Load()))
		_, _ = io.WriteString(w, "not ready: the clock is wrong")
	})
	s := httptest.NewUnstartedServer(h)
	s.EnableHTTP2 = true
	s.StartTLS()
	defer s.Close()
	edge := model.Node{Name: "edge", PublicURL: s.URL}
	if r := check(t.Context(), edge); r.fault != "" || !strings.HasPrefix(r.http3, "HTTP/3: ") {
		t.Errorf("without HTTP/3: %+v", r)
	}
	udp, err := net.ListenPacket("udp", s.Listener.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	defer udp.Close()
	three := &http3.Server{Handler: h, TLSConfig: http3.ConfigureTLSConfig(s.TLS)}
	go func() { _ = three.Serve(udp) }() // ends with Close
	defer three.Close()
	// The address counts, not the name, which the DNS servers themselves resolve.
	_, port, _ := net.SplitHostPort(s.Listener.Addr().String())
	edge.PublicURL, edge.Public = "https://edge.example:"+port, []netip.Addr{netip.MustParseAddr("127.0.0.1")}
	if r := check(t.Context(), edge); r != (result{}) {
		t.Errorf("with both: %+v", r)
	}
	answer.Store(http.StatusServiceUnavailable)
	if r := check(t.Context(), edge); r.fault != "not ready: the clock is wrong" {
		t.Errorf("not ready: %+v", r)
	}
	three.Close()
	s.Close()
	if r := check(t.Context(), edge); r.fault != "connection refused" {
		t.Errorf("closed: %+v", r)
	}
}

func TestEdgeWithoutHTTP3IsHealthyOverTCP(t *testing.T) {
	s := httptest.NewTLSServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}))
	defer s.Close()
	if r := check(t.Context(), model.Node{Name: "edge", PublicURL: s.URL, NoHTTP3: true}); r.http3 != "" {
		t.Errorf("got %+v", r)
	}
}
