package acme

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"fmt"
	"net"
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/test/harness"
	"github.com/streamgate/streamgate/test/harness/viewer"
)

const (
	// requestEvery is how often each viewer opens a new connection.
	requestEvery = 150 * time.Millisecond
	// requestTimeout is far longer than a request takes, even on a busy machine.
	requestTimeout = 20 * time.Second
)

// trust is a set of CAs that can grow while clients use it.
type trust struct {
	mu  sync.Mutex // guards all
	all *x509.CertPool
}

func (t *trust) add(pem []byte) {
	t.mu.Lock()
	defer t.mu.Unlock()
	next := x509.NewCertPool()
	if t.all != nil {
		next = t.all.Clone()
	}
	next.AppendCertsFromPEM(pem)
	t.all = next
}

func (t *trust) pool() *x509.CertPool {
	t.mu.Lock()
	defer t.mu.Unlock()
	return t.all
}

// get sends a request to a node on a new connection, as a viewer who reaches it by a name. It returns
// the body and the server's certificate.
func (t *trust) get(ctx context.Context, n *harness.Node, name, protocol, method, path, token string) ([]byte, *x509.Certificate, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	addr, cfg := n.Config.Edge.Addr, &tls.Config{RootCAs: t.pool(), ServerName: name}
	var via http.RoundTripper
	if protocol == "h3" {
		h3 := &http3.Transport{TLSClientConfig: cfg, Dial: func(ctx context.Context, _ string, c *tls.Config, q *quic.Config) (*quic.Conn, error) {
			return quic.DialAddr(ctx, addr, c, q)
		}}
		defer h3.Close()
		via = h3
	} else {
		h2 := &http.Transport{TLSClientConfig: cfg, ForceAttemptHTTP2: true, DialContext: func(ctx context.Context, network, _ string) (net.Conn, error) {
			return (&net.Dialer{}).DialContext(ctx, network, addr)
		}}
		defer h2.CloseIdleConnections()
		via = h2
	}
	req, err := viewer.NewRequest(ctx, method, fmt.Sprintf("https://%s:%d%s", name, port(addr), path), token, nil)
	if err != nil {
		return nil, nil, err
	}
	resp, err := via.RoundTrip(req)
	if err != nil {
		return nil, nil, err
	}
	a, err := viewer.ReadAnswer(resp)
	if err == nil {
		err = a.Expect(http.StatusOK)
	}
	return a.Body, resp.TLS.PeerCertificates[0], err
}

// viewers send requests to nodes over HTTP/2 and HTTP/3 until stop, each on a new connection.
type viewers struct {
	stop  context.CancelFunc
	all   sync.WaitGroup
	mu    sync.Mutex // guards the two below
	done  map[string]int
	fails []error
}

func watch(tr *trust, nodes ...*harness.Node) *viewers {
	ctx, stop := context.WithCancel(context.Background())
	v := &viewers{stop: stop, done: map[string]int{}}
	for _, n := range nodes {
		for _, protocol := range []string{"h2", "h3"} {
			v.all.Go(func() {
				tick := time.NewTicker(requestEvery)
				defer tick.Stop()
				for i := 0; ; i++ {
					select {
					case <-ctx.Done():
						return
					case <-tick.C:
					}
					name := []string{n.Name, "watch"}[i%2] + "." + zone
					_, _, err := tr.get(ctx, n, name, protocol, http.MethodGet, "/healthz", "")
					v.count(ctx, n.Name+" "+protocol, err)
				}
			})
		}
	}
	return v
}

func (v *viewers) count(ctx context.Context, what string, err error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if errors.Is(err, context.Canceled) && ctx.Err() != nil {
		return
	}
	v.done[what]++
	if err != nil {
		v.fails = append(v.fails, fmt.Errorf("%s %s: %w", time.Now().Format(time.TimeOnly), what, err))
	}
}

// end stops the viewers, and fails the test if a request failed.
func (v *viewers) end(t *testing.T) {
	t.Helper()
	v.stop()
	v.all.Wait()
	t.Logf("requests, each on a new connection: %v; failed: %d", v.done, len(v.fails))
	for _, err := range v.fails[:min(len(v.fails), 10)] {
		t.Error(err)
	}
	if len(v.done) == 0 {
		t.Error("no request was sent")
	}
}
