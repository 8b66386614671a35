package standby_test

import (
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httptrace"
	"net/netip"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/origin/api/standby"
	"github.com/streamgate/streamgate/test/harness/tier"
)

// leader serves the calls that are passed on and answers with what it got.
func leader(t *testing.T, name string, trusted bool) *httptest.Server {
	t.Helper()
	api := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		body, err := io.ReadAll(r.Body)
		if err != nil {
			t.Error(err)
		}
		host, _, _ := net.SplitHostPort(r.RemoteAddr)
		fmt.Fprintf(w, "%s %s %s %s %q %s %q", name, r.Method, r.URL.EscapedPath(), r.URL.RawQuery, body, host, r.Header.Get("Streamgate-Client"))
	})
	s := httptest.NewTLSServer(standby.Accept(api, func(*tls.ConnectionState) bool { return trusted }, http.NotFoundHandler()))
	t.Cleanup(s.Close)
	return s
}

// unreachable refuses connections: nothing can listen on port 0.
const unreachable = "127.0.0.1:0"

func address(s *httptest.Server) string { return s.Listener.Addr().String() }

func call(t *testing.T, to *httptest.Server, path, body string) (int, string) {
	t.Helper()
	resp, err := to.Client().Post(to.URL+path, "text/plain", strings.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	answer, err := io.ReadAll(resp.Body)
	if err != nil {
		t.Fatal(err)
	}
	return resp.StatusCode, string(answer)
}

func proxy(t *testing.T) (*standby.Proxy, *httptest.Server) {
	t.Helper()
	p := standby.New(&tls.Config{InsecureSkipVerify: true}, zap.NewNop()) //nolint:gosec // certificates are the caller's matter
	s := httptest.NewServer(p)
	t.Cleanup(s.Close)
	return p, s
}

func TestCallsReachTheLeaderAsTheyCame(t *testing.T) {
	p, front := proxy(t)
	first := leader(t, "first", true)
	p.Lead(address(first))
	if status, got := call(t, front, "/v1/a%2Fb?q=1", "body"); status != 200 || got != `first POST /v1/a%2Fb q=1 "body" 127.0.0.1 ""` {
		t.Errorf("%d %s", status, got)
	}
	second := leader(t, "second", true)
	p.Lead(address(second))
	if _, got := call(t, front, "/v1/x", "again"); !strings.HasPrefix(got, `second POST /v1/x  "again"`) {
		t.Errorf("after a change of the leader: %s", got)
	}
}

func TestCallWaitsForTheNextLeader(t *testing.T) {
	p, _ := proxy(t)
	retried := make(chan struct{})
	var refusals atomic.Int32
	trace := &httptrace.ClientTrace{ConnectDone: func(_, _ string, err error) {
		if err != nil && refusals.Add(1) == 2 {
			close(retried)
		}
	}}
	front := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		p.ServeHTTP(w, r.WithContext(httptrace.WithClientTrace(r.Context(), trace)))
	}))
	defer front.Close()
	next := leader(t, "next", true)
	p.Lead(unreachable)
	answered := make(chan string, 1)
	go func() {
		_, got := call(t, front, "/v1/x", "kept")
		answered <- got
	}()
	select {
	case got := <-answered:
		t.Fatalf("answered without a leader: %s", got)
	case <-retried:
	}
	p.Lead(address(next))
	if got := <-answered; !strings.HasPrefix(got, `next POST /v1/x  "kept"`) {
		t.Error(got)
	}
}

func TestLeaderIsFoundAmongOrigins(t *testing.T) {
	tier.Slow(t)
	p, front := proxy(t)
	alone := httptest.NewTLSServer(http.NotFoundHandler()) // an origin with a database of its own
	defer alone.Close()
	frozen, err := net.Listen("tcp", "127.0.0.1:0") // it accepts connections and never answers
	if err != nil {
		t.Fatal(err)
	}
	defer frozen.Close()
	p.Find(t.Context(), []string{unreachable, frozen.Addr().String(), address(alone), address(leader(t, "found", true))})
	if _, got := call(t, front, "/v1/x", "body"); !strings.HasPrefix(got, `found POST /v1/x  "body"`) {
		t.Error(got)
	}
}

// callSlowLeader makes a call, and returns once the leader has it. The leader answers only after thaw.
func callSlowLeader(t *testing.T, p *standby.Proxy, front *httptest.Server, beforeCall func()) (status <-chan int, thaw func()) {
	asked, thawed := make(chan struct{}), make(chan struct{})
	frozen := httptest.NewTLSServer(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {
		close(asked)
		<-thawed
	}))
	thaw = sync.OnceFunc(func() { close(thawed) })
	t.Cleanup(frozen.Close)
	t.Cleanup(thaw)

	p.Lead(address(frozen))
	beforeCall()

	answered := make(chan int, 1)
	go func() {
		status, _ := call(t, front, "/v1/x", "body")
		answered <- status
	}()
	<-asked
	return answered, thaw
}

func TestCallsOfALostLeaderEndWithoutANextOne(t *testing.T) {
	p, front := proxy(t)
	answered, _ := callSlowLeader(t, p, front, func() {})

	p.Find(t.Context(), nil)
	if status := <-answered; status != http.StatusServiceUnavailable {
		t.Errorf("status %d, want 503", status)
	}
}

func TestLeaderThatIsOnlyMissingFromTheClusterGetsNewCalls(t *testing.T) {
	p, front := proxy(t)
	look := func() { p.Find(t.Context(), nil) }
	answered, thaw := callSlowLeader(t, p, front, look)

	look()
	thaw()
	if status := <-answered; status != http.StatusOK {
		t.Errorf("status %d, want 200", status)
	}
}

func TestCallsOfAFrozenLeaderEndWithTheNextOne(t *testing.T) {
	p, front := proxy(t)
	answered, _ := callSlowLeader(t, p, front, func() {})

	p.Lead(address(leader(t, "next", true)))
	if status := <-answered; status != http.StatusServiceUnavailable {
		t.Errorf("status %d, want 503", status)
	}
	if _, got := call(t, front, "/v1/x", "again"); !strings.HasPrefix(got, `next POST /v1/x  "again"`) {
		t.Error(got)
	}
}

func TestWaitingCallsEndWhenThisNodeStops(t *testing.T) {
	p, front := proxy(t)
	answered := make(chan int, 1)
	go func() {
		status, _ := call(t, front, "/v1/x", "")
		answered <- status
	}()
	p.Stop()
	if status := <-answered; status != http.StatusServiceUnavailable {
		t.Errorf("status %d, want 503", status)
	}
}

func TestCallOutlastsAHandshakeWithAFrozenLeader(t *testing.T) {
	p, front := proxy(t)
	frozen, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer frozen.Close()
	p.Lead(frozen.Addr().String())
	answered := make(chan string, 1)
	go func() {
		_, got := call(t, front, "/v1/x", "kept")
		answered <- got
	}()
	silent, err := frozen.Accept()
	if err != nil {
		t.Fatal(err)
	}
	defer silent.Close()
	p.Lead(address(leader(t, "next", true)))
	if got := <-answered; !strings.HasPrefix(got, `next POST /v1/x  "kept"`) {
		t.Error(got)
	}
}

func TestHeldCallsReachTheNewRoleOfTheirNode(t *testing.T) {
	own := leader(t, "own", true)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	file, err := ln.(*net.TCPListener).File()
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	next, err := net.FileListener(file) // of the new role
	if err != nil {
		t.Fatal(err)
	}
	role := &httptest.Server{Listener: next, Config: &http.Server{Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, "role") })}}
	defer role.Close()
	p := standby.New(&tls.Config{InsecureSkipVerify: true}, zap.NewNop()) //nolint:gosec // certificates are the caller's matter
	held := make(chan struct{})
	refused := sync.OnceFunc(func() { close(held) })
	ctx := httptrace.WithClientTrace(t.Context(), &httptrace.ClientTrace{ConnectDone: func(_, _ string, _ error) { refused() }})
	p.Lead(unreachable)
	server := p.Serve(ctx, ln, own.TLS)
	post := func() string {
		resp, err := own.Client().Post("https://"+ln.Addr().String()+"/v1/x", "text/plain", strings.NewReader("held"))
		if err != nil {
			return err.Error()
		}
		defer resp.Body.Close()
		body, _ := io.ReadAll(resp.Body) // the test compares it
		return string(body)
	}
	answered := make(chan string, 1)
	go func() { answered <- post() }()
	<-held
	if err := server.HandOver(t.Context(), address(own)); err != nil {
		t.Error(err)
	}
	if got := <-answered; !strings.HasPrefix(got, `own POST /v1/x  "held" 127.0.0.1`) {
		t.Error(got)
	}
	own.Client().CloseIdleConnections()
	role.StartTLS()
	if got := post(); got != "role" {
		t.Errorf("a call after the handover: %s", got)
	}
}

func TestOnlyOriginsPassOnCalls(t *testing.T) {
	p, front := proxy(t)
	p.Lead(address(leader(t, "leader", false)))
	if status, got := call(t, front, "/v1/x", ""); status != http.StatusForbidden {
		t.Errorf("%d %s", status, got)
	}
}

func TestLeaderLearnsTheClientBehindATrustedProxy(t *testing.T) {
	first := leader(t, "first", true)
	p := standby.New(&tls.Config{InsecureSkipVerify: true}, zap.NewNop()) //nolint:gosec // certificates are the caller's matter
	p.Trusted = []netip.Prefix{netip.MustParsePrefix("127.0.0.1/32")}
	p.Lead(address(first))
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer p.Serve(t.Context(), ln, first.TLS).Close()
	r := httptest.NewRequest("GET", "https://"+ln.Addr().String()+"/v1/videos", nil)
	r.Header.Set("X-Forwarded-For", "203.0.113.7")
	resp, err := first.Client().Transport.RoundTrip(r)
	if err != nil {
		t.Fatal(err)
	}
	defer resp.Body.Close()
	if got, err := io.ReadAll(resp.Body); err != nil || !strings.Contains(string(got), " 203.0.113.7 ") {
		t.Errorf("%s, %v", got, err)
	}
}
