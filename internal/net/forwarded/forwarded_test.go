package forwarded

import (
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"testing"

	"go.uber.org/zap"
	"go.uber.org/zap/zaptest/observer"
)

var trusted = Proxies{netip.MustParsePrefix("10.0.0.0/8"), netip.MustParsePrefix("fd00::1/128"), netip.MustParsePrefix("127.0.0.1/32")}

// Header lines are separated by a newline.
var chains = []struct{ name, peer, lines, want string }{
	{"one proxy", "10.0.0.1:9", "203.0.113.7", "203.0.113.7:0"},
	{"forged entry", "10.0.0.1:9", "198.51.100.9, 203.0.113.7, 10.0.0.2", "203.0.113.7:0"},
	{"several lines", "10.0.0.1:9", "198.51.100.9\n203.0.113.7\n10.0.0.2", "203.0.113.7:0"},
	{"port", "10.0.0.1:9", "203.0.113.7:4711", "203.0.113.7:0"},
	{"IPv6", "[fd00::1%eth0]:9", "2001:db8::7", "[2001:db8::7]:0"},
	{"IPv6 with a port", "10.0.0.1:9", "[2001:db8::7]:4711", "[2001:db8::7]:0"},
	{"IPv6 in brackets", "10.0.0.1:9", "[2001:db8::7]", "[2001:db8::7]:0"},
	{"mapped IPv4", "[::ffff:10.0.0.1]:9", "::ffff:203.0.113.7,::ffff:10.0.0.2", "203.0.113.7:0"},
	{"empty entries", "10.0.0.1:9", ",203.0.113.7,\t,\n", "203.0.113.7:0"},
	{"all trusted", "10.0.0.1:9", "10.0.0.3, 10.0.0.2", "10.0.0.3:0"},
	{"junk from the client", "10.0.0.1:9", "<b>, 203.0.113.7", "203.0.113.7:0"},
	{"junk from a proxy", "10.0.0.1:9", "203.0.113.7, unknown", "10.0.0.1:9"},
	{"unspecified", "10.0.0.1:9", "0.0.0.0", "10.0.0.1:9"},
	{"untrusted peer", "192.0.2.1:9", "203.0.113.7", "192.0.2.1:9"},
	{"neighbour of a proxy", "[fd00::2]:9", "203.0.113.7", "[fd00::2]:9"},
}

func TestClientIsTheRightmostUntrustedAddress(t *testing.T) {
	core, logs := observer.New(zap.WarnLevel)
	echo := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { _, _ = io.WriteString(w, r.RemoteAddr) })
	h := trusted.Handler(echo, echo, "edge.trusted_proxies", zap.New(core))
	for _, c := range chains {
		w, r := httptest.NewRecorder(), httptest.NewRequest("GET", "/", nil)
		r.RemoteAddr, r.Header[header] = c.peer, strings.Split(c.lines, "\n")
		if h.ServeHTTP(w, r); w.Body.String() != c.want {
			t.Errorf("%s: got %s, want %s", c.name, w.Body, c.want)
		}
	}
	if all := logs.All(); len(all) != 1 || all[0].ContextMap()["peer"] != "192.0.2.1:9" {
		t.Errorf("want one hint, about the first untrusted peer: %v", all)
	}
}

func FuzzClientCannotForgeItsAddress(f *testing.F) {
	for _, c := range chains {
		f.Add(c.lines)
	}
	f.Fuzz(func(t *testing.T, forged string) {
		trusted.client([]string{forged})
		if got := trusted.client([]string{forged + ", 192.0.2.9"}); got.String() != "192.0.2.9" {
			t.Errorf("got %v", got)
		}
	})
}

const signature = "\r\n\r\n\x00\r\nQUIT\n"

// An empty source stands for the proxy's own address.
var headers = []struct{ name, header, source string }{
	{"IPv4", signature + "\x21\x11\x00\x0c\xcb\x00\x71\x07\x0a\x00\x00\x01\x00\x09\x01\xbb", "203.0.113.7:9"},
	{"long TLV", signature + "\x21\x11\x02\x0f\xcb\x00\x71\x07\x0a\x00\x00\x01\x00\x09\x01\xbb\x04\x02\x00" + strings.Repeat("\x00", 512), "203.0.113.7:9"},
	{"IPv6", signature + "\x21\x21\x00\x24" + strings.Repeat("\x20\x01\x0d\xb8"+strings.Repeat("\x00", 11)+"\x07", 2) + "\x00\x09\x01\xbb", "[2001:db8::7]:9"},
	{"version 1", "PROXY TCP4 203.0.113.7 10.0.0.1 9 443\r\n", "203.0.113.7:9"},
	{"LOCAL", signature + "\x20\x00\x00\x00", ""},
}

func listen(t *testing.T, wrap func(net.Listener, *zap.Logger) net.Listener) (net.Listener, *observer.ObservedLogs) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	core, logs := observer.New(zap.WarnLevel)
	ln = wrap(ln, zap.New(core))
	t.Cleanup(func() { ln.Close() })
	return ln, logs
}

func send(t *testing.T, ln net.Listener, data string) net.Conn {
	t.Helper()
	c, err := net.Dial("tcp", ln.Addr().String())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { c.Close() })
	if _, err := io.WriteString(c, data); err != nil {
		t.Fatal(err)
	}
	return c
}

// receive returns the remote address and all data of the next connection.
func receive(t *testing.T, ln net.Listener) (remote, data string) {
	t.Helper()
	c, err := ln.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer c.Close()
	b, err := io.ReadAll(c)
	if err != nil {
		t.Fatal(err)
	}
	return c.RemoteAddr().String(), string(b)
}

func TestHeaderNamesTheClientWhileAnotherIsIncomplete(t *testing.T) {
	ln, _ := listen(t, trusted.Listen)
	slow, payload := send(t, ln, signature), strings.Repeat("hello", 200)
	for _, h := range headers {
		c := send(t, ln, h.header+payload)
		if c.Close(); h.source == "" {
			h.source = c.LocalAddr().String()
		}
		if remote, data := receive(t, ln); remote != h.source || data != payload {
			t.Errorf("%s: %d bytes from %s", h.name, len(data), remote)
		}
	}
	ln.Close()
	if _, err := slow.Read(make([]byte, 1)); err == nil {
		t.Error("the incomplete connection is still open")
	}
	if _, err := ln.Accept(); !errors.Is(err, net.ErrClosed) {
		t.Errorf("Accept after Close: %v", err)
	}
}

func TestTrustedProxyMustSendAHeader(t *testing.T) {
	ln, logs := listen(t, trusted.Listen)
	for _, data := range []string{"\x16\x03\x01", signature + "\x7f\x11\x00\x00"} {
		if _, err := send(t, ln, data).Read(make([]byte, 1)); err == nil {
			t.Errorf("%q was accepted", data)
		}
	}
	if logs.Len() != 1 {
		t.Errorf("want one hint: %v", logs.All())
	}
}

func TestHeaderOfAStrangerIsNotInterpreted(t *testing.T) {
	ln, logs := listen(t, func(ln net.Listener, log *zap.Logger) net.Listener {
		return WarnOfHeaders(trusted[:1].Listen(ln, log), true, log)
	})
	for _, h := range headers {
		c := send(t, ln, h.header)
		c.Close()
		if remote, data := receive(t, ln); remote != c.LocalAddr().String() || data != h.header {
			t.Errorf("%s: %q from %s", h.name, data, remote)
		}
	}
	if logs.Len() != 1 {
		t.Errorf("want one hint: %v", logs.All())
	}
}

func TestHintNamesOnlyTheMissingSettings(t *testing.T) {
	for _, enabled := range []bool{false, true} {
		ln, logs := listen(t, func(ln net.Listener, log *zap.Logger) net.Listener { return WarnOfHeaders(ln, enabled, log) })
		send(t, ln, headers[0].header).Close()
		receive(t, ln)
		if logs.FilterMessageSnippet("edge.trusted_proxies").Len() != 1 || (logs.FilterMessageSnippet("edge.proxy_protocol").Len() == 0) != enabled {
			t.Errorf("proxy_protocol %v: %v", enabled, logs.All())
		}
	}
}
