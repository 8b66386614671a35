package tlsutil

import (
	"crypto/tls"
	"crypto/x509"
	"net"
	"sync"
	"syscall"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
)

// maxPeers limits the open connections from other nodes. It is far above what the largest cluster
// needs, because nodes open only a few connections to each other.
const maxPeers = 1 << 15

// Trust decides which certificates of the cluster's CAs are still trusted.
type Trust interface {
	Trusted(leaf *x509.Certificate) bool
	// Changed returns a channel that is closed when the answers of Trusted may have changed.
	Changed() <-chan struct{}
}

// trustAll is the default Trust.
type trustAll struct{}

func (trustAll) Trusted(*x509.Certificate) bool { return true }
func (trustAll) Changed() <-chan struct{}       { return nil }

// peers has the open connections from other nodes. They last for weeks, but TLS only checks
// certificates in the handshake. So the certificates are checked again when the CAs or the trust
// change, and connections are closed when a certificate or its CA expires.
type peers struct {
	mu  sync.Mutex // guards all; also held while certificates are checked, so that no change is missed
	all map[net.Conn]peer
}

type peer struct {
	chain []*x509.Certificate // as the peer sent it
	until time.Time           // when its certificate or CA expires
}

// addPeer checks the client of a handshake and registers its connection.
func (c *Certs) addPeer(conn net.Conn, s tls.ConnectionState) error {
	c.peers.mu.Lock()
	defer c.peers.mu.Unlock()
	until, err := c.good(s.PeerCertificates, x509.ExtKeyUsageClientAuth)
	if err != nil {
		return err
	}
	if len(c.peers.all) >= maxPeers {
		return fault.New("internal/security/tlsutil.Server", fault.Unavailable, "%d connections from other nodes are open, limit %d", len(c.peers.all), maxPeers)
	}
	c.peers.all[conn] = peer{s.PeerCertificates, until}
	return nil
}

// review closes connections with certificates that are not valid any longer. If full is false, it
// only checks their expiry, which is cheap.
func (c *Certs) review(full bool) {
	now := time.Now()
	c.peers.mu.Lock()
	defer c.peers.mu.Unlock()
	for conn, p := range c.peers.all {
		bad := now.After(p.until)
		if full && !bad {
			until, err := c.good(p.chain, x509.ExtKeyUsageClientAuth)
			c.peers.all[conn] = peer{p.chain, until}
			bad = err != nil
		}
		if bad {
			_ = conn.Close() // the HTTP server cleans up
		}
		if bad || closed(conn) {
			delete(c.peers.all, conn)
		}
	}
}

// closed reports whether this side has closed a connection. It only works for connections of the
// operating system; others stay registered until their certificate is invalid.
func closed(conn net.Conn) bool {
	s, ok := conn.(syscall.Conn)
	if !ok {
		return false
	}
	raw, err := s.SyscallConn()
	return err != nil || raw.Control(func(uintptr) {}) != nil
}

// good checks the certificate of another node, which is first in chain, with the current CAs and
// trust. It returns the time until which the certificate is valid.
func (c *Certs) good(chain []*x509.Certificate, use x509.ExtKeyUsage) (until time.Time, err error) {
	const op = "internal/security/tlsutil.good"
	if len(chain) == 0 {
		return until, fault.New(op, fault.Unauthorized, "no certificate")
	}
	leaf, intermediates := chain[0], x509.NewCertPool()
	for _, cert := range chain[1:] {
		intermediates.AddCert(cert)
	}
	opts := x509.VerifyOptions{Roots: c.Pool(), Intermediates: intermediates, KeyUsages: []x509.ExtKeyUsage{use}}
	if use == x509.ExtKeyUsageServerAuth {
		opts.DNSName = NodeServerName
	}
	verified, err := leaf.Verify(opts)
	if err != nil {
		return until, fault.As(op, fault.Unauthorized, err)
	}
	if !c.trust.Trusted(leaf) {
		return until, fault.New(op, fault.Unauthorized, "node %q was removed from the cluster, or its release is too old", leaf.Subject.CommonName)
	}
	for _, chain := range verified {
		if end := expiryOf(chain); end.After(until) {
			until = end
		}
	}
	return until, nil
}

// expiryOf returns when the first certificate of a chain expires.
func expiryOf(chain []*x509.Certificate) time.Time {
	end := chain[0].NotAfter
	for _, cert := range chain[1:] {
		if cert.NotAfter.Before(end) {
			end = cert.NotAfter
		}
	}
	return end
}
