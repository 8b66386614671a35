package listener

import (
	"bytes"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// testTimeout is far longer than anything that a test waits for.
const testTimeout = 20 * time.Second

// harness is a Listener with a small handler. /healthz responds at once. /slow signals that it was
// called, and responds when the test allows it.
type harness struct {
	t       testing.TB
	host    string
	pool    *x509.CertPool
	reg     *prometheus.Registry
	stop    context.CancelFunc
	called  chan struct{}
	proceed chan struct{}
}

// listen opens the port, but does not serve it.
func listen(t testing.TB, configure func(*Config)) (*harness, *Listener) {
	t.Helper()
	h := &harness{t: t, pool: x509.NewCertPool(), reg: prometheus.NewRegistry(), called: make(chan struct{}, 1), proceed: make(chan struct{})}
	ca, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	files, err := ca.Public("edge", "localhost", "127.0.0.1", "::1")
	if err != nil {
		t.Fatal(err)
	}
	certs, err := tlsutil.Load(files)
	if err != nil {
		t.Fatal(err)
	}
	pem, err := os.ReadFile(ca.CAFile())
	if err != nil {
		t.Fatal(err)
	}
	h.pool.AppendCertsFromPEM(pem)
	cfg := Config{Addr: "127.0.0.1:0", TLS: certs.Public(), Requests: NewRequests(), Stopping: func() {}, Metrics: NewMetrics(h.reg), Log: zap.NewNop()}
	if configure != nil {
		configure(&cfg)
	}
	l, err := New(cfg)
	if err != nil {
		t.Fatal(err)
	}
	h.host = l.Address()
	return h, l
}

func serve(t testing.TB, configure func(*Config)) *harness {
	t.Helper()
	h, l := listen(t, configure)
	mux := http.NewServeMux()
	mux.HandleFunc("/healthz", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "ok") })
	mux.HandleFunc("/megabyte", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(make([]byte, 1e6)) })
	mux.HandleFunc("/slow", func(w http.ResponseWriter, _ *http.Request) {
		h.called <- struct{}{}
		<-h.proceed
		_, _ = io.WriteString(w, "finished")
	})
	ctx, cancel := context.WithCancel(context.Background())
	h.stop = cancel
	done := make(chan error, 1)
	go func() {
		done <- l.Serve(ctx, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			l.Requests.Enter()
			defer l.Requests.Leave()
			mux.ServeHTTP(w, r)
		}))
	}()
	t.Cleanup(func() {
		cancel()
		if err := <-done; err != nil {
			t.Error(err)
		}
	})
	return h
}

func (h *harness) tls(protocols ...string) *tls.Config {
	return &tls.Config{RootCAs: h.pool, ServerName: "localhost", NextProtos: protocols}
}

func (h *harness) request(path string) *http.Request {
	h.t.Helper()
	r, err := http.NewRequestWithContext(h.t.Context(), http.MethodGet, "https://"+h.host+path, nil)
	if err != nil {
		h.t.Fatal(err)
	}
	return r
}

// dialQUIC opens a connection that closes with the test.
func (h *harness) dialQUIC() *quic.Conn {
	h.t.Helper()
	q, err := quic.DialAddr(h.t.Context(), h.host, h.tls("h3"), nil)
	if err != nil {
		h.t.Fatal(err)
	}
	h.t.Cleanup(func() { q.CloseWithError(0, "") })
	return q
}

// transports are clients by protocol. Each has one connection.
func (h *harness) transports() map[string]http.RoundTripper {
	h1 := &http.Transport{TLSClientConfig: h.tls(), TLSNextProto: map[string]func(string, *tls.Conn) http.RoundTripper{}}
	h2 := &http.Transport{TLSClientConfig: h.tls(), ForceAttemptHTTP2: true}
	h3 := &http3.Transport{TLSClientConfig: h.tls()}
	h.t.Cleanup(func() { h1.CloseIdleConnections(); h2.CloseIdleConnections(); h3.Close() })
	return map[string]http.RoundTripper{"h1": h1, "h2": h2, "h3": h3}
}

// read returns the body of a successful response.
func read(resp *http.Response, err error) (string, error) {
	if err != nil {
		return "", err
	}
	defer resp.Body.Close()
	if resp.StatusCode != http.StatusOK {
		return "", fmt.Errorf("status %d", resp.StatusCode)
	}
	var b bytes.Buffer
	_, err = b.ReadFrom(resp.Body)
	return b.String(), err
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
