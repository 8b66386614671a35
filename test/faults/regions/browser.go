package main

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"sync"
	"time"

	"github.com/miekg/dns"
	"github.com/quic-go/quic-go"
	"github.com/quic-go/quic-go/http3"
)

const (
	// nextAddressAfter is how long a browser waits for an address before it tries the next one as
	// well (RFC 8305). Browsers wait 250 to 300 ms; this machine is busy.
	nextAddressAfter = 500 * time.Millisecond
	// deadAfter is how long the watch page waits for the first byte of a segment.
	deadAfter = 4 * time.Second
)

// browser connects over HTTP/3 as browsers do: it finds servers through the resolver, keeps answers
// for their TTL, and tries one address after another.
type browser struct {
	host     host
	resolver netip.Addr
	byHTTPS  bool // reads HTTPS records; otherwise only A records
	http     *http.Client
	h3       *http3.Transport
	udp      *quic.Transport

	mu      sync.Mutex // guards the rest
	answers map[string]answer
	conns   map[string]*quic.Conn // by host:port
}

// answer is a cached DNS answer.
type answer struct {
	addrs []netip.Addr
	until time.Time
}

func newBrowser(h host, resolver netip.Addr, byHTTPS bool, trust *tls.Config) (*browser, error) {
	pc, err := h.ListenUDP()
	if err != nil {
		return nil, err
	}
	b := &browser{host: h, resolver: resolver, byHTTPS: byHTTPS, udp: &quic.Transport{Conn: pc},
		answers: map[string]answer{}, conns: map[string]*quic.Conn{}}
	b.h3 = &http3.Transport{TLSClientConfig: trust, Dial: b.connect,
		QUICConfig: &quic.Config{KeepAlivePeriod: deadAfter / 4, MaxIdleTimeout: deadAfter}}
	b.http = &http.Client{Transport: b.h3}
	return b, nil
}

func (b *browser) close() {
	_ = b.h3.Close()
	_ = b.udp.Close()
	_ = b.udp.Conn.Close()
}

// find returns the addresses of a name.
func (b *browser) find(ctx context.Context, name string) ([]netip.Addr, error) {
	b.mu.Lock()
	known := b.answers[name]
	b.mu.Unlock()
	if time.Now().Before(known.until) {
		return known.addrs, nil
	}
	kinds := []uint16{dns.TypeA}
	if b.byHTTPS {
		kinds = []uint16{dns.TypeHTTPS, dns.TypeA}
	}
	var err error
	for _, kind := range kinds {
		var m *dns.Msg
		if m, err = b.host.ask(ctx, b.resolver, question{name: name, kind: kind}); err != nil {
			continue
		}
		if addrs, ttl := addresses(m); len(addrs) > 0 {
			b.mu.Lock()
			b.answers[name] = answer{addrs, time.Now().Add(ttl)}
			b.mu.Unlock()
			return addrs, nil
		}
		err = fmt.Errorf("%s has no address", name)
	}
	if len(known.addrs) > 0 {
		return known.addrs, nil // better an old answer than none
	}
	return nil, err
}

// connect connects to the first address that answers.
func (b *browser) connect(ctx context.Context, addr string, trust *tls.Config, cfg *quic.Config) (*quic.Conn, error) {
	name, port, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, err
	}
	addrs, err := b.find(ctx, name)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(ctx, deadAfter)
	defer cancel()
	type result struct {
		conn *quic.Conn
		err  error
	}
	results := make(chan result, len(addrs))
	try := func(a netip.Addr) {
		to, err := net.ResolveUDPAddr("udp4", net.JoinHostPort(a.String(), port))
		if err != nil {
			results <- result{nil, err}
			return
		}
		c, err := b.udp.Dial(ctx, to, trust, cfg)
		results <- result{c, err}
	}
	go try(addrs[0])
	next := time.NewTicker(nextAddressAfter)
	defer next.Stop()
	for tried, failed := 1, 0; ; {
		select {
		case <-next.C:
			if tried < len(addrs) {
				go try(addrs[tried])
				tried++
			}
		case r := <-results:
			if r.err == nil {
				go func(open int) { // ends soon, because ctx ends
					for range open {
						if late := <-results; late.err == nil {
							_ = late.conn.CloseWithError(0, "")
						}
					}
				}(tried - failed - 1)
				b.mu.Lock()
				b.conns[addr] = r.conn
				b.mu.Unlock()
				return r.conn, nil
			}
			err = errors.Join(err, r.err)
			if failed++; failed == len(addrs) {
				return nil, err
			}
			if failed == tried {
				go try(addrs[tried])
				tried++
			}
		}
	}
}

// server returns the region that a host name's connection leads to.
func (b *browser) server(hostname string) string {
	b.mu.Lock()
	defer b.mu.Unlock()
	if c := b.conns[net.JoinHostPort(hostname, "443")]; c != nil {
		if u, ok := c.RemoteAddr().(*net.UDPAddr); ok {
			return regionOf(u.AddrPort().Addr().Unmap())
		}
	}
	return ""
}
