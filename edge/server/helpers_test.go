package server_test

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/quic-go/quic-go/http3"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/actors/admin/verdict"
	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/access/thumbnail"
	"github.com/streamgate/streamgate/edge/access/waiting"
	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/pages/gateinfo"
	"github.com/streamgate/streamgate/edge/server"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/internal/security/pairing"
	"github.com/streamgate/streamgate/internal/security/secret"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// testTimeout is far longer than anything that a test waits for.
const testTimeout = 20 * time.Second

// harness is a server with fake collaborators, and clients for it.
type harness struct {
	*fakes
	t      testing.TB
	url    string
	pool   *x509.CertPool
	reg    *prometheus.Registry
	tokens *signin.Tokens
	log    *logRecorder
	home   *listing
	blobs  *cache.Cache
	waits  atomic.Int32 // requests of screens that waited for a phone

	originLost atomic.Bool
	contracts  contracts

	standing       *standing
	waiting        *waiting.Registry
	newCertificate func()
	stop           context.CancelFunc
	stopped        chan struct{} // closed when Run has returned
}

// start starts a server with one video. It has three segments, the last of which is large.
func start(t testing.TB, configure ...func(*server.Config)) *harness {
	t.Helper()
	h := &harness{fakes: newFakes(t), t: t, pool: x509.NewCertPool(), reg: prometheus.NewRegistry(), log: newLogRecorder(t), waiting: waiting.New()}
	h.home = &listing{h: h}
	h.standing = &standing{Standing: verdict.NewStanding(model.TrialProven)}
	cfg := server.Config{Addr: "127.0.0.1:0", TLS: h.certificate(), Node: "edge-1", PublicURL: "https://edge.example",
		Domains: []string{"watch.example"}, Origins: []string{"https://page.example"}, PingEvery: 20 * time.Millisecond}
	for _, c := range configure {
		c(&cfg)
	}
	var err error
	h.blobs, err = cache.New(cache.Config{MemoryBytes: 1 << 30}, h.fakes, zap.NewNop(), cache.NewMetrics(h.reg))
	if err != nil {
		t.Fatal(err)
	}
	if h.tokens, err = signin.NewTokens(secret.Fixed(bytes.Repeat([]byte{1}, 32)), time.Hour, checkLogin); err != nil {
		t.Fatal(err)
	}
	names := gateinfo.New(&h.contracts)
	s, err := server.New(cfg, server.Parts{GateInfo: names, Sessions: h, Views: h, Facts: h, Keys: h, Blobs: h.blobs, Prefetcher: h, Login: h, Nonces: h, Vouchers: h, Tokens: h.tokens, Pairings: localPairings{pairing.New(), &h.waits}, Rights: h,
		Gate: func(b json.RawMessage) (model.Gate, error) {
			return gate.Parse(b, gate.Known{Chains: map[model.ChainID]uint64{1: 0}})
		},
		Words: gate.Describe, Ready: h.Ready, Siblings: &h.others, Drain: &h.drain, Load: &h.load, Home: h.home, Directory: directory{h},
		Page:    fstest.MapFS{"index.html": {Data: []byte("<html><title>StreamGate</title>")}, "assets/a.js": {Data: []byte("x")}, "embed.js": {Data: []byte("e")}, "frame.html": {Data: []byte("<html>")}, "home.html": {Data: []byte(homeHTML)}},
		Metrics: server.NewMetrics(h.reg), Log: zap.New(h.log), Refusals: h, Claims: h, Waiting: h.waiting, Previews: grants{}, Standing: h.standing,
		Thumbnails: thumbnail.NewDecisions(admitOnlyViewer), Promotions: promotions{},
		ReadyWithoutChains: h.readyWithoutChains, Warnings: h.warnings})
	if err != nil {
		t.Fatal(err)
	}
	h.url = "https://" + s.Addr()
	ctx, cancel := context.WithCancel(context.Background())
	serving, stop := context.WithCancel(ctx)
	h.stop, h.stopped = stop, make(chan struct{})
	done := make(chan error, 3)
	go func() { done <- names.Run(ctx) }()
	go func() { done <- h.blobs.Run(ctx) }()
	go func() { done <- s.Run(serving); close(h.stopped) }()
	t.Cleanup(func() {
		stop()
		<-h.stopped // the cache must outlive its readers
		cancel()
		for range 3 {
			if err := <-done; err != nil {
				t.Error(err)
			}
		}
	})
	return h
}

// certificate returns a certificate that newCertificate can replace.
func (h *harness) certificate() *tls.Config {
	t := h.t
	ca, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	pem, err := os.ReadFile(ca.CAFile())
	if err != nil {
		t.Fatal(err)
	}
	h.pool.AppendCertsFromPEM(pem)
	var current atomic.Pointer[tlsutil.Certs]
	h.newCertificate = func() {
		files, err := ca.Public("edge", "localhost", "127.0.0.1", "::1")
		if err != nil {
			t.Fatal(err)
		}
		certs, err := tlsutil.Load(files) // because tlsutil checks its files only from time to time
		if err != nil {
			t.Fatal(err)
		}
		current.Store(certs)
	}
	h.newCertificate()
	return &tls.Config{MinVersion: tls.VersionTLS12, GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return current.Load().Current(), nil }}
}

func (h *harness) host() string { return strings.TrimPrefix(h.url, "https://") }

// protocols maps each protocol to its major version.
var protocols = map[string]int{"h1": 1, "h2": 2, "h3": 3}

// client is a client for one protocol.
func (h *harness) client(protocol string) *http.Client {
	cfg := &tls.Config{RootCAs: h.pool, MinVersion: tls.VersionTLS12}
	switch protocol {
	case "h3":
		tr := &http3.Transport{TLSClientConfig: cfg}
		h.t.Cleanup(func() { tr.Close() })
		return &http.Client{Transport: tr}
	case "h2":
		tr := &http.Transport{TLSClientConfig: cfg, ForceAttemptHTTP2: true}
		h.t.Cleanup(tr.CloseIdleConnections)
		return &http.Client{Transport: tr}
	default:
		tr := &http.Transport{TLSClientConfig: cfg, TLSNextProto: map[string]func(string, *tls.Conn) http.RoundTripper{}}
		h.t.Cleanup(tr.CloseIdleConnections)
		return &http.Client{Transport: tr}
	}
}

// noRedirects makes a client return redirects instead of following them.
func noRedirects(c *http.Client) *http.Client {
	c.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	return c
}

type response struct {
	status   int
	header   http.Header
	body     string
	problem  string // problem type, without its prefix
	protocol int
}

// play returns the path of a file of the session.
func play(path string) string { return "/play/" + ticket + "/" + path }

func (h *harness) do(c *http.Client, method, path string, body string, headers ...string) response {
	h.t.Helper()
	out, err := h.try(h.t.Context(), c, method, path, body, headers...)
	if err != nil {
		h.t.Fatal(err)
	}
	return out
}

// try is like do, for requests that may fail.
func (h *harness) try(ctx context.Context, c *http.Client, method, path string, body string, headers ...string) (response, error) {
	h.t.Helper()
	req, err := http.NewRequestWithContext(ctx, method, h.url+path, bytes.NewBufferString(body))
	if err != nil {
		h.t.Fatal(err)
	}
	for i := 0; i < len(headers); i += 2 {
		if headers[i] == "Host" {
			req.Host = headers[i+1]
		}
		req.Header.Set(headers[i], headers[i+1])
	}
	resp, err := c.Do(req)
	if err != nil {
		return response{}, err
	}
	defer resp.Body.Close()
	b, err := io.ReadAll(resp.Body)
	if err != nil {
		return response{}, err
	}
	if err := server.CheckAnswer(method, resp.Request.URL.Path, resp.StatusCode, resp.Header, b); err != nil {
		h.t.Error(err)
	}
	out := response{status: resp.StatusCode, header: resp.Header, body: string(b), protocol: resp.ProtoMajor}
	var p fault.Problem
	if resp.Header.Get("Content-Type") == "application/problem+json" && method != http.MethodHead {
		if err := json.Unmarshal(b, &p); err != nil {
			h.t.Fatal(err)
		}
		out.problem = strings.TrimPrefix(p.Type, fault.ProblemBase)
	}
	return out, nil
}

// open starts a GET whose body the test reads.
func (h *harness) open(c http.RoundTripper, path string) *http.Response {
	h.t.Helper()
	req, err := http.NewRequestWithContext(h.t.Context(), http.MethodGet, h.url+path, nil)
	if err != nil {
		h.t.Fatal(err)
	}
	resp, err := c.RoundTrip(req)
	if err != nil {
		h.t.Fatal(err)
	}
	h.t.Cleanup(func() { resp.Body.Close() })
	return resp
}

// warm requests a file until it comes from memory. The cache stores it only after the first viewer
// has the last byte.
func (h *harness) warm(c *http.Client, path string) (got response) {
	h.t.Helper()
	h.await(func() bool {
		got = h.do(c, "GET", play(path), "")
		return strings.HasSuffix(strings.Join(got.header.Values("Server-Timing"), ","), `"hit"`)
	})
	return got
}

// await polls until a condition holds.
func (h *harness) await(condition func() bool) {
	h.t.Helper()
	wait.Until(h.t, "await", condition)
}

// metric returns the value of a metric by name and labels, or the count of a histogram.
func (h *harness) metric(name string) float64 {
	h.t.Helper()
	families, err := h.reg.Gather()
	if err != nil {
		h.t.Fatal(err)
	}
	for _, f := range families {
		for _, m := range f.GetMetric() {
			var labels []string
			for _, l := range m.GetLabel() {
				labels = append(labels, fmt.Sprintf("%s=%q", l.GetName(), l.GetValue()))
			}
			full := f.GetName()
			if len(labels) > 0 {
				full += "{" + strings.Join(labels, ",") + "}"
			}
			if full == name {
				return m.GetCounter().GetValue() + m.GetGauge().GetValue() + float64(m.GetHistogram().GetSampleCount())
			}
		}
	}
	return 0
}
