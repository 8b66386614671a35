package trialplay

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"slices"
	"sync"
	"time"

	"github.com/quic-go/quic-go"
	h3 "github.com/quic-go/quic-go/http3"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/trialvideo"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/forwarded"
	v1 "github.com/streamgate/streamgate/proto/streamgate/v1"
)

const (
	// headStart is how long an address may take before the next one is tried too (RFC 8305, 5).
	headStart = 250 * time.Millisecond
	// maxPublic is how many public addresses of an edge are tried.
	maxPublic = 2
	// maxAnswer is far above the largest file of the video, in bytes.
	maxAnswer = 64 << 10
	// userAgent gets the playlists that browsers get.
	userAgent = "Mozilla/5.0 (compatible; StreamGate trial)"
	// localHeader is the PROXY header of a connection that is not forwarded.
	localHeader = "PROXY UNKNOWN\r\n"
)

// protocol is a version of HTTP.
type protocol struct{ label, name string }

var (
	http2 = protocol{"h2", "HTTP/2"}
	http3 = protocol{"h3", "HTTP/3"}
)

// route is a way to an edge's port for viewers.
type route struct {
	address string
	// proxies are the networks from which a TCP connection must begin with a PROXY header.
	proxies forwarded.Proxies
}

// routesTo lists the ways to an edge, best first. The public address is what viewers use, but a balancer may pass each
// request for a shared one to another edge.
func routesTo(target model.Node, public *url.URL, nodes []model.Node, play *v1.BeginPlayReply) (routes []route) {
	var own route
	if listen, err := netip.ParseAddrPort(play.GetListenAddr()); err == nil {
		own.address = listen.String()
		if host, _, err := net.SplitHostPort(target.ActorAddr); err == nil && listen.Addr().IsUnspecified() {
			own.address = net.JoinHostPort(host, fmt.Sprint(listen.Port()))
		}
	}
	for _, text := range play.GetProxyNetworks() {
		if network, err := netip.ParsePrefix(text); err == nil {
			own.proxies = append(own.proxies, network)
		}
	}
	shared := slices.ContainsFunc(nodes, func(n model.Node) bool {
		return n.Name != target.Name && n.Has(model.EdgeRole) && n.PublicURL == target.PublicURL
	})
	var hosts []string
	for _, a := range target.Public[:min(len(target.Public), maxPublic)] {
		hosts = append(hosts, a.String())
	}
	if len(hosts) == 0 {
		hosts = []string{public.Hostname()}
	}
	for _, host := range hosts {
		if address := net.JoinHostPort(host, cmp.Or(public.Port(), "443")); !shared && address != own.address {
			routes = append(routes, route{address: address})
		}
	}
	if len(own.proxies) > 0 { // the public address may be this port too, which logs a warning if the header is missing
		return append([]route{own}, routes...)
	}
	return append(routes, own)
}

// connection sends the requests of one play along one route.
type connection struct {
	transport  http.RoundTripper
	close      func()
	host, pass string
}

// open returns a connection, which dials with its first request.
func (r route) open(over protocol, public *url.URL, pass string) *connection {
	// A pass opens nothing but the built-in video. Whether viewers trust the certificate is not known here: it may be
	// that of a private authority.
	config := &tls.Config{ServerName: public.Hostname(), InsecureSkipVerify: true}
	c := &connection{host: public.Host, pass: pass}
	if over == http3 {
		t := &h3.Transport{TLSClientConfig: config, Dial: func(ctx context.Context, _ string, c *tls.Config, q *quic.Config) (*quic.Conn, error) {
			return quic.DialAddr(ctx, r.address, c, q)
		}}
		c.transport, c.close = t, func() { _ = t.Close() }
		return c
	}
	// net/http closes only idle connections, and a handshake outlives its request.
	life, end := context.WithCancel(context.Background())
	c.transport = &http.Transport{TLSClientConfig: config, ForceAttemptHTTP2: true,
		DialContext: func(context.Context, string, string) (net.Conn, error) { return r.dialTCP(life) }}
	c.close = end
	return c
}

// dialTCP returns a connection that is closed when life ends.
func (r route) dialTCP(life context.Context) (net.Conn, error) {
	conn, err := new(net.Dialer).DialContext(life, "tcp", r.address)
	if err != nil {
		return nil, err
	}
	context.AfterFunc(life, func() { _ = conn.Close() })
	if r.proxies.Trusts(conn.LocalAddr().String()) {
		_, err = io.WriteString(conn, localHeader)
	}
	return conn, err
}

// connect returns a connection along the first route on which the edge accepts the pass.
func connect(ctx context.Context, routes []route, open func(route) *connection) (*connection, error) {
	type attempt struct {
		*connection
		err error
	}
	ctx, cancel := context.WithCancel(ctx)
	var (
		trying sync.WaitGroup
		opened []*connection
		last   attempt
	)
	ended := make(chan attempt, len(routes))
	for failed := 0; failed < len(routes); {
		var next <-chan time.Time // nil: never
		if len(opened) < len(routes) {
			c := open(routes[len(opened)])
			opened, next = append(opened, c), time.After(headStart)
			trying.Go(func() {
				_, err := c.expect(ctx, http.StatusOK, request{method: http.MethodGet, path: "/healthz"})
				ended <- attempt{c, err}
			})
		}
		select {
		case last = <-ended:
			if failed++; last.err == nil {
				failed = len(routes)
			}
		case <-next:
		}
	}
	cancel()
	trying.Wait()
	for _, c := range opened {
		if c != last.connection || last.err != nil {
			c.close()
		}
	}
	return last.connection, last.err
}

// request is a request of the viewer API.
type request struct {
	method, path string
	login        string // the bearer token; empty for none
	body         any    // sent as JSON; nil for none
}

// answer is a whole response of the edge.
type answer struct {
	status int
	body   []byte
}

// unexpected describes an answer with another status than it should have.
func (a answer) unexpected() error {
	var p fault.Problem
	if json.Unmarshal(a.body, &p) == nil && p.Detail != "" {
		return fmt.Errorf("%d %.120q", a.status, p.Detail)
	}
	return fmt.Errorf("%d", a.status)
}

// do sends a request. It fails if something else answers in place of the edge, such as a proxy.
func (c *connection) do(ctx context.Context, q request) (answer, error) {
	var body []byte
	if q.body != nil {
		body, _ = json.Marshal(q.body) // has only strings and numbers
	}
	r, err := http.NewRequestWithContext(ctx, q.method, "https://"+c.host+q.path, bytes.NewReader(body))
	if err != nil {
		return answer{}, errors.New("the edge named an invalid URL") // the error would have the ticket
	}
	r.Header.Set(trialvideo.Header, c.pass)
	r.Header.Set("User-Agent", userAgent)
	if q.body != nil {
		r.Header.Set("Content-Type", "application/json")
	}
	if q.login != "" {
		r.Header.Set("Authorization", "Bearer "+q.login)
	}
	response, err := c.transport.RoundTrip(r)
	if err != nil {
		return answer{}, err
	}
	defer response.Body.Close()
	a := answer{status: response.StatusCode}
	if a.body, err = io.ReadAll(io.LimitReader(response.Body, maxAnswer)); err != nil {
		return answer{}, err
	}
	if response.Header.Get(trialvideo.Header) == "" {
		return answer{}, fmt.Errorf("%w from a server that does not know this trial", a.unexpected())
	}
	return a, nil
}

// expect sends a request, and returns the body of an answer with the given status.
func (c *connection) expect(ctx context.Context, status int, q request) ([]byte, error) {
	a, err := c.do(ctx, q)
	if err == nil && a.status != status {
		err = a.unexpected()
	}
	return a.body, err
}
