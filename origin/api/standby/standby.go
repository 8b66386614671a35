// Package standby lets any of the origins that share a database accept creators' calls. One origin is the leader;
// the others proxy calls to it. One that becomes the leader passes the calls that it holds to its own new role.
package standby

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"net/http/httputil"
	"slices"
	"strings"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/net/forwarded"
	"github.com/streamgate/streamgate/internal/net/tcptune"
)

const (
	// prefix of the paths of calls that are passed on, on the port for nodes.
	prefix = "/creators"
	// clientHeader names the caller's address.
	clientHeader = "Streamgate-Client"
	// patience is how long a call waits for a leader. A new one takes over within some seconds.
	patience = 15 * time.Second
	// retryEvery is the pause before the leader is called again.
	retryEvery  = 100 * time.Millisecond
	dialTimeout = 2 * time.Second
)

// Proxy passes calls on. Make it with New. Safe for concurrent use.
type Proxy struct {
	// Trusted are the proxies in front of this node, which may name the client. Set it before Serve.
	Trusted forwarded.Proxies
	// PublicURL has the host that they may name in X-Forwarded-Host.
	PublicURL string

	log       *zap.Logger
	transport *http.Transport
	handler   http.Handler

	stopped context.Context // ends with Stop
	Stop    func()          // ends the calls under way

	mu      sync.Mutex      // guards all below
	leader  string          // address, empty until one is known
	missing bool            // the leader is not among the cluster's origins
	leading context.Context // ends when another node leads, or this one goes missing
	retire  func()          // ends leading
}

// link is a connection that ends when its leader is replaced or goes missing. A frozen or lost leader would never answer.
type link struct {
	net.Conn
	forget func() bool
}

// Close implements net.Conn.
func (l link) Close() error {
	l.forget()
	return l.Conn.Close()
}

// New makes a Proxy. Conf is for connections to origins.
func New(conf *tls.Config, log *zap.Logger) *Proxy {
	p := &Proxy{log: log}
	p.stopped, p.Stop = context.WithCancel(context.Background())
	p.leading, p.retire = context.WithCancel(p.stopped)
	p.transport = &http.Transport{TLSClientConfig: conf, DialTLSContext: p.dial, MaxIdleConnsPerHost: 32, IdleConnTimeout: time.Minute}
	p.handler = &httputil.ReverseProxy{
		Transport:     p.transport,
		FlushInterval: -1, // events are sent at once
		Rewrite: func(r *httputil.ProxyRequest) {
			r.Out.URL.Scheme, r.Out.URL.Host = "https", "leader" // dial knows its address
			r.Out.URL.Path = prefix + r.In.URL.Path
			if r.In.URL.RawPath != "" {
				r.Out.URL.RawPath = prefix + r.In.URL.RawPath
			}
			r.Out.Host = r.In.Host
			r.Out.Header.Set(clientHeader, r.In.RemoteAddr)
		},
		ErrorHandler: p.failed,
	}
	return p
}

// Lead sets the address of the node that leads, empty if none serves yet. Calls that were sent to another one fail.
func (p *Proxy) Lead(address string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.leader != address {
		p.leader, p.missing = address, false
		p.endLinks()
	}
}

// endLinks closes all connections to the leader. The caller holds mu.
func (p *Proxy) endLinks() {
	p.transport.CloseIdleConnections() // first, so that no call begins on one that retire closes
	p.retire()
	p.leading, p.retire = context.WithCancel(p.stopped)
}

// endLinksIfMissing ends the connections to a leader that has left the origins, because calls on them would hang until TCP
// gives up. New calls still try its address, since the cluster's view may be wrong.
func (p *Proxy) endLinksIfMissing(origins []string) (missing bool) {
	p.mu.Lock()
	defer p.mu.Unlock()

	missing = !slices.Contains(origins, p.leader)
	if missing && !p.missing {
		p.endLinks()
	}
	p.missing = missing
	return missing
}

// Find looks for the leader among nodes with the role origin, by their addresses, and passes calls on to it. It is
// for a node that cannot read the lease.
func (p *Proxy) Find(ctx context.Context, origins []string) {
	if missing := p.endLinksIfMissing(origins); !missing {
		return
	}
	asked := &http.Client{Timeout: dialTimeout, Transport: &http.Transport{TLSClientConfig: p.transport.TLSClientConfig.Clone(), DisableKeepAlives: true}}
	for _, address := range origins {
		req, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+address+prefix+"/healthz", nil)
		if err != nil {
			continue
		}
		resp, err := asked.Do(req)
		if err != nil {
			continue
		}
		_ = resp.Body.Close()
		if resp.StatusCode == http.StatusOK { // an origin with a database of its own has no such path
			p.Lead(address)
			return
		}
	}
}

func (p *Proxy) current() (leader string, leading context.Context) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.leader, p.leading
}

// ServeHTTP implements http.Handler.
func (p *Proxy) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == "/healthz" {
		_, _ = w.Write([]byte("ok\n")) // the client may be gone
		return
	}
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(p.stopped, cancel)()
	p.handler.ServeHTTP(w, r.WithContext(ctx))
}

// dial connects to the leader, and waits for the next one if it does not answer. No part of the call was
// sent by then, so nothing can happen twice.
func (p *Proxy) dial(ctx context.Context, network, _ string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	last := errors.New("no origin is the leader")
	for {
		if leader, leading := p.current(); leader != "" {
			conn, err := p.connect(ctx, leading, network, leader)
			if err == nil {
				return link{conn, context.AfterFunc(leading, func() { _ = conn.Close() })}, nil
			}
			last = err
		}
		select {
		case <-time.After(retryEvery):
		case <-ctx.Done():
			return nil, last
		case <-p.stopped.Done():
			return nil, last
		}
	}
}

// connect makes one attempt, which ends when another node leads. It includes the handshake, because the kernel of a frozen
// leader still accepts connections.
func (p *Proxy) connect(ctx, leading context.Context, network, leader string) (net.Conn, error) {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	defer context.AfterFunc(leading, cancel)()

	c, err := (&tls.Dialer{Config: p.transport.TLSClientConfig}).DialContext(ctx, network, leader)
	if err == nil {
		tcptune.Apply(c, tcptune.UnsentBytes)
	}
	return c, err
}

func (p *Proxy) failed(w http.ResponseWriter, r *http.Request, err error) {
	if r.Context().Err() != nil && p.stopped.Err() == nil {
		return // the client is gone
	}
	leader, _ := p.current()
	p.log.Warn("call not forwarded to the leader", zap.String("path", r.URL.Path), zap.String("leader", leader), zap.Error(err))
	w.Header().Set("Retry-After", "2")
	if r.Header.Get("Sec-Fetch-Mode") == "navigate" {
		writeOutagePage(w)
		return
	}
	fault.WriteProblem(w, fault.ProblemOf(fault.New("origin/api/standby", fault.Unavailable,
		"the leading origin did not respond: try again. If its region is lost, an operator has to promote the standby region")))
}

// Accept serves the calls that other origins pass on with api, and all other requests with next. IsOrigin
// reports whether a verified connection comes from an origin.
func Accept(api http.Handler, isOrigin func(*tls.ConnectionState) bool, next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !strings.HasPrefix(r.URL.Path, prefix+"/") {
			next.ServeHTTP(w, r)
			return
		}
		if !isOrigin(r.TLS) {
			fault.WriteProblem(w, fault.ProblemOf(fault.New("origin/api/standby.Accept", fault.Forbidden, "only origins may forward calls")))
			return
		}
		client := r.Header.Get(clientHeader)
		http.StripPrefix(prefix, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			r.Header.Del(clientHeader)
			r.RemoteAddr = client
			api.ServeHTTP(w, r)
		})).ServeHTTP(w, r)
	})
}
