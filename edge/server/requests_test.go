package server_test

import (
	"crypto/tls"
	"errors"
	"io"
	"net"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/test/harness/ports"
)

func TestHTTP3IsServedWhereAltSvcSays(t *testing.T) {
	addr := ports.Addr(t)
	h := start(t, func(c *server.Config) { c.Addr, c.PublicURL = addr, "https://"+addr })
	first := h.do(h.client("h2"), "GET", play("720p/0.m4s"), "")
	altSvc := regexp.MustCompile(`^h3=":(\d+)"; ma=\d+$`).FindStringSubmatch(first.header.Get("Alt-Svc"))
	if first.protocol != 2 || altSvc == nil {
		t.Fatalf("HTTP/%d, Alt-Svc %q", first.protocol, first.header.Get("Alt-Svc"))
	}
	// RFC 7838, 2.1: the alternative is at that port of the same host.
	tr := &http3.Transport{TLSClientConfig: &tls.Config{RootCAs: h.pool, ServerName: "localhost"}}
	defer tr.Close()
	resp, err := (&http.Client{Transport: tr}).Get("https://127.0.0.1:" + altSvc[1] + play("720p/0.m4s"))
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil || string(b) != first.body || resp.ProtoMajor != 3 {
		t.Fatalf("%q over HTTP/%d, %v", b, resp.ProtoMajor, err)
	}
}

// The public port differs from the port of the listener if the edge is behind a container's port
// mapping or a load balancer.
func TestAltSvcHasThePublicPort(t *testing.T) {
	for public, port := range map[string]string{"https://edge.example": "443", "https://edge.example:9443": "9443", "https://[2001:db8::1]:9443": "9443"} {
		h := start(t, func(c *server.Config) { c.PublicURL = public })
		if got := h.do(h.client("h2"), "GET", "/healthz", "").header.Get("Alt-Svc"); !strings.HasPrefix(got, `h3=":`+port+`"; ma=`) {
			t.Errorf("%s: Alt-Svc %q", public, got)
		}
	}
}

func TestNewCertificateIsUsedWithoutARestart(t *testing.T) {
	h := start(t)
	serial := func(protocol string) string {
		return h.open(h.client(protocol).Transport, "/healthz").TLS.PeerCertificates[0].SerialNumber.String()
	}
	before := serial("h2")
	if serial("h3") != before {
		t.Fatal("TCP and UDP use different certificates")
	}
	h.newCertificate()
	for protocol := range protocols {
		if serial(protocol) == before {
			t.Errorf("%s uses the old certificate", protocol)
		}
	}
}

func TestWrongMethodGetsTheAllowedOnes(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	for _, tc := range []struct {
		method, path string
		status       int
		allow        string
	}{
		{"POST", play("master.m3u8"), 405, "GET, HEAD"},
		{"OPTIONS", play("720p/0.m4s"), 405, "GET, HEAD"},
		{"PUT", "/v1/videos/v1", 405, "GET, HEAD"},
		{"GET", "/v1/auth/nonce", 405, "POST"},
		{"POST", "/v1/sessions/s1", 405, "GET, HEAD, DELETE"},
		{"DELETE", "/nothing", 404, ""},
	} {
		got := h.do(c, tc.method, tc.path, "")
		if got.status != tc.status || got.header.Get("Allow") != tc.allow || got.problem == "" {
			t.Errorf("%s %s: status %d, Allow %q, problem %q", tc.method, tc.path, got.status, got.header.Get("Allow"), got.problem)
		}
	}
}

func TestResponsesHaveSecurityHeadersAndAnID(t *testing.T) {
	h := start(t)
	c := h.client("h3")
	for _, path := range []string{"/watch/v1", "/healthz", "/readyz", play("master.m3u8"), "/nothing", "/v1/videos/v1", "/assets/a.js"} {
		got := h.do(c, "GET", path, "", "X-Request-Id", "from-the-page")
		for name, want := range map[string]string{"X-Content-Type-Options": "nosniff", "Referrer-Policy": "no-referrer", "X-Request-Id": "from-the-page"} {
			if got.header.Get(name) != want {
				t.Errorf("%s: %s %q", path, name, got.header.Get(name))
			}
		}
		if !strings.HasPrefix(got.header.Get("Strict-Transport-Security"), "max-age=") {
			t.Errorf("%s: no Strict-Transport-Security", path)
		}
	}
	if got := h.do(c, "GET", "/nothing", "", "X-Request-Id", "a b<script>"); strings.Contains(got.body, "script") || got.header.Get("X-Request-Id") == "" {
		t.Errorf("an invalid request id is repeated: %s", got.body)
	}
}

func TestMalformedRequestsAreRefused(t *testing.T) {
	h := start(t)
	for name, raw := range map[string]string{
		"header of 64 KiB":           "GET /healthz HTTP/1.1\r\nHost: x\r\nX: " + strings.Repeat("x", 64<<10) + "\r\n\r\n",
		"not HTTP":                   "\x16\x03\x01nonsense\r\n\r\n",
		"double slash":               "GET //play/x HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n",
		"path traversal":             "GET /play/../../etc/passwd HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n",
		"path traversal, encoded":    "GET /play/the-ticket/%2e%2e/%2e%2e/secret HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n",
		"NUL":                        "GET /play/the-ticket/720p/0%00.m4s HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n",
		"two lengths":                "POST /v1/auth/nonce HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nContent-Length: 2\r\n\r\nab",
		"length and chunks":          "POST /v1/auth/nonce HTTP/1.1\r\nHost: x\r\nContent-Length: 1\r\nTransfer-Encoding: gzip\r\n\r\nab",
		"absolute URL of other host": "GET https://evil.example/play/x/master.m3u8 HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n",
	} {
		t.Run(name, func(t *testing.T) {
			c, err := tls.Dial("tcp", h.host(), &tls.Config{RootCAs: h.pool, ServerName: "localhost"})
			if err != nil {
				t.Fatal(err)
			}
			defer c.Close()
			if err := c.SetDeadline(time.Now().Add(testTimeout)); err != nil {
				t.Fatal(err)
			}
			_, _ = io.WriteString(c, raw) // the server may close the connection first
			b, err := io.ReadAll(io.LimitReader(c, 64<<10))
			if timeout := net.Error(nil); errors.As(err, &timeout) && timeout.Timeout() {
				t.Fatal("the connection was not closed")
			}
			if s := string(b); strings.HasPrefix(s, "HTTP/1.1 2") || strings.Contains(s, "root:") {
				t.Fatalf("served: %.100s", s)
			}
		})
	}
}

func TestOnlyHarmlessRequestsAreServedInEarlyData(t *testing.T) {
	h := start(t)
	c := h.client("h2")
	for _, tc := range []struct {
		method, path string
		status       int
	}{
		{"GET", "/watch/v1", 200}, {"HEAD", "/assets/a.js", 200}, {"GET", "/v1/videos/v1", 200},
		{"GET", play("key/0"), 425}, {"GET", play("720p/0.m4s"), 425}, {"POST", "/v1/auth/nonce", 425},
		{"POST", "/v1/videos/v1/sessions", 425}, {"DELETE", "/v1/sessions/s1?ticket=" + ticket, 425}, {"GET", "/v1/sessions/s1?ticket=" + ticket, 425},
	} {
		if got := h.do(c, tc.method, tc.path, "", "Early-Data", "1"); got.status != tc.status {
			t.Errorf("%s %s: status %d, want %d", tc.method, tc.path, got.status, tc.status)
		}
	}
}

func TestPagesOfTheClusterAndConfiguredSitesMayCall(t *testing.T) {
	h := start(t)
	h.others.set(nil, nil, []string{otherEdge}) // the edge takes no viewers, but its pages are still open
	c := h.client("h2")
	for origin, allowed := range map[string]bool{otherEdge: true, "https://page.example": true, "https://evil.example": false} {
		get := h.do(c, "GET", play("master.m3u8"), "", "Origin", origin)
		preflight := h.do(c, "OPTIONS", play("720p/0.m4s"), "", "Origin", origin, "Access-Control-Request-Method", "GET", "Access-Control-Request-Headers", "range")
		for _, got := range []response{get, preflight} {
			if (got.header.Get("Access-Control-Allow-Origin") == origin) != allowed {
				t.Errorf("%s: %v", origin, got.header)
			}
		}
	}
}

// With a wildcard, the header of the response repeats the origin twice.
func TestOverlongOriginIsIgnored(t *testing.T) {
	h := start(t, func(c *server.Config) { c.Origins = []string{"https://*.example"} })
	c := h.client("h3")
	for range 2 { // from the origin, then from memory
		long := h.do(c, "GET", play("720p/0.m4s"), "", "Origin", "https://"+strings.Repeat("a", 10<<10)+".example")
		if long.status != 200 || long.header.Get("Access-Control-Allow-Origin") != "" {
			t.Errorf("status %d, Access-Control-Allow-Origin has %d bytes", long.status, len(long.header.Get("Access-Control-Allow-Origin")))
		}
		if short := h.do(c, "GET", play("720p/0.m4s"), "", "Origin", "https://a.example"); short.header.Get("Access-Control-Allow-Origin") != "https://a.example" {
			t.Errorf("matching origin: %d, allowed %q", short.status, short.header.Get("Access-Control-Allow-Origin"))
		}
	}
}
