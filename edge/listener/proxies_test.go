package listener

import (
	"crypto/tls"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"testing"

	"github.com/streamgate/streamgate/internal/net/forwarded"
)

var loopback = forwarded.Proxies{netip.MustParsePrefix("127.0.0.1/32")}

func TestConnectionLimitAppliesToTheViewerInTheProxyHeader(t *testing.T) {
	h := serve(t, func(c *Config) { c.PerClient, c.Proxies, c.ProxyProtocol, c.NoHTTP3 = 1, loopback, true, true })
	for i, viewer := range []string{"192.0.2.1", "192.0.2.2", "192.0.2.1"} {
		c, err := net.Dial("tcp", h.host)
		if err != nil {
			t.Fatal(err)
		}
		defer c.Close()
		fmt.Fprintf(c, "PROXY TCP4 %s 127.0.0.1 9 443\r\n", viewer)
		if err := tls.Client(c, h.tls()).Handshake(); (err == nil) != (i < 2) {
			t.Errorf("connection %d: %v", i, err)
		}
	}
}

func TestConnectionLimitAppliesToTheForwardedViewer(t *testing.T) {
	h := serve(t, func(c *Config) { c.PerClient, c.Proxies = 1, loopback })
	proxy := h.transports()["h1"]
	get := func(viewer, path string) error {
		r := h.request(path)
		r.Header.Set("X-Forwarded-For", viewer)
		_, err := read(proxy.RoundTrip(r))
		return err
	}
	first := make(chan error, 1)
	go func() { first <- get("192.0.2.1", "/slow") }()
	<-h.called
	if err := get("192.0.2.2", "/healthz"); err != nil {
		t.Errorf("another viewer: %v", err)
	}
	if err := get("192.0.2.1", "/healthz"); fmt.Sprint(err) != "status 429" {
		t.Errorf("the same viewer: %v", err)
	}
	close(h.proceed)
	if err := <-first; err != nil {
		t.Error(err)
	}
}

func TestViewersOfOneProxyShareNoWriteSlots(t *testing.T) {
	h, l := listen(t, func(c *Config) { c.Proxies, c.NoHTTP3 = loopback, true })
	defer l.tcp.Close()
	c, err := net.Dial("tcp", h.host)
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	r := &http.Request{ProtoMajor: 2}
	if WriteSlotsOf(r.WithContext(l.withWriteSlots(t.Context(), c))) != nil {
		t.Error("the proxy's connection has slots")
	}
	if l.udp != nil {
		t.Error("the UDP port is open without HTTP/3")
	}
}
