package passive

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/tls"
	"net"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// answerWithin bounds a probe, and so the delay of a start while the old address drops packets.
const answerWithin = 3 * time.Second

// Original is where the origin ran whose backup was restored.
type Original struct {
	Host string `json:"host,omitempty"` // of its public URL, perhaps with a port
	// Public has host:port of its server for creators. The firewall of a site on one server opens nothing else.
	Public []string `json:"public,omitempty"`
	// Peer is host:port of its server for nodes, where release 0.5 can be recognized too.
	Peer string `json:"peer,omitempty"`
}

// OriginalOf returns the addresses in the configuration of a backup.
func OriginalOf(c conf.Config) Original {
	o := Original{Peer: c.Cluster.Advertised(c.Cluster.PeerAddr)}
	_, listener, _ := net.SplitHostPort(c.Origin.Addr) // validated
	ports := []string{listener}

	// The name finds an original behind NAT or a proxy, until its records are changed.
	if u, err := url.Parse(c.Origin.PublicURL); err == nil && u.Host != "" {
		port := cmp.Or(u.Port(), "443")
		o.Host = u.Host
		o.Public = append(o.Public, net.JoinHostPort(u.Hostname(), port))
		ports = append(ports, port)
	}

	advertised, _, _ := net.SplitHostPort(o.Peer)
	for _, host := range append([]string{advertised}, c.Node.PublicAddresses...) {
		for _, port := range ports {
			if addr := net.JoinHostPort(host, port); !slices.Contains(o.Public, addr) {
				o.Public = append(o.Public, addr)
			}
		}
	}
	return o
}

// FindOriginal returns an address at which another copy of the node answers; empty if there is none.
func (s State) FindOriginal(ctx context.Context, c conf.Config) (string, error) {
	key, err := newProver(c)
	if err != nil {
		return "", err
	}
	ctx, cancel := context.WithTimeout(ctx, answerWithin)
	defer cancel()

	p := probe{key: key, host: s.Original.Host, sent: message{Copy: s.ID, Nonce: rand.Text(),
		From: c.Cluster.AdvertiseHost, SentAt: time.Now().Unix(), WasActive: s.WasActive}}
	found := make(chan string, len(s.Original.Public)+1)
	var all sync.WaitGroup
	try := func(addr string, answers func() bool) {
		all.Go(func() {
			if answers() {
				found <- addr
				cancel()
			}
		})
	}

	for _, addr := range s.Original.Public {
		try(addr, func() bool { return p.askPublic(ctx, addr) })
	}
	if addr := s.Original.Peer; addr != "" && addr != c.Cluster.Advertised(c.Cluster.PeerAddr) {
		try(addr, func() bool { return p.askPeer(ctx, addr, c) })
	}

	all.Wait()
	close(found)
	return <-found, nil
}

// probe is one search for the original.
type probe struct {
	key  prover
	host string
	sent message
}

func (p probe) askPublic(ctx context.Context, addr string) bool {
	// The reply proves who answers. A certificate would not: it may have expired, or be a proxy's.
	response, err := p.get(ctx, addr, &tls.Config{InsecureSkipVerify: true})
	if err != nil {
		return false
	}

	reply, isSigned := p.key.open(response.Header.Get(header))
	return isSigned && reply.IsReply && reply.Nonce == p.sent.Nonce && p.isFromOriginal(reply)
}

func (p probe) askPeer(ctx context.Context, addr string, c conf.Config) bool {
	certs, err := tlsutil.Load(tlsutil.Files(c.Cluster.TLS))
	if err != nil {
		return false
	}
	response, err := p.get(ctx, addr, certs.ClientOf(model.OriginRole))
	if err != nil {
		return false
	}

	reply, _ := p.key.open(response.Header.Get(header)) // none from release 0.5, whose backups can be restored
	hasSameName := response.TLS.PeerCertificates[0].Subject.CommonName == string(c.Node.Name)
	return hasSameName && p.isFromOriginal(reply)
}

// isFromOriginal leaves out the copy itself, to which the old name may lead by now, and others that do no harm.
func (p probe) isFromOriginal(reply message) bool {
	return reply.Copy != p.sent.Copy && !reply.IsPassive
}

// get returns a response whose body is closed. It follows no redirect, and uses no proxy.
func (p probe) get(ctx context.Context, addr string, config *tls.Config) (*http.Response, error) {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, "https://"+cmp.Or(p.host, addr)+"/healthz", nil)
	if err != nil {
		return nil, err
	}
	request.Header.Set(header, p.key.sign(p.sent))

	dial := func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, addr)
	}
	via := &http.Transport{TLSClientConfig: config, DialContext: dial, DisableKeepAlives: true,
		TLSHandshakeTimeout: answerWithin, MaxResponseHeaderBytes: 16 << 10}
	response, err := via.RoundTrip(request)
	if err != nil {
		return nil, err
	}
	return response, response.Body.Close()
}
