package tlsutil

import (
	"crypto/tls"
	"net"
	"net/netip"
)

// Public returns the configuration of a listener for viewers and creators.
func (c *Certs) Public() *tls.Config {
	return &tls.Config{
		MinVersion:     tls.VersionTLS12,
		GetCertificate: func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return c.Current(), nil },
	}
}

// PublicWith is Public, but clients who ask for a name that only the certificate in other has get that
// one.
func (c *Certs) PublicWith(other *Certs) *tls.Config {
	cfg := c.Public()
	cfg.GetCertificate = func(hello *tls.ClientHelloInfo) (*tls.Certificate, error) {
		first, second, name := c.Current(), other.Current(), askedName(hello)
		if name != "" && first.Leaf.VerifyHostname(name) != nil && second.Leaf.VerifyHostname(name) == nil {
			return second, nil
		}
		return first, nil
	}
	return cfg
}

// askedName returns the host that a client wants to reach, empty if unknown. Clients do not send
// addresses, but a loopback address is the one that they connected to.
func askedName(hello *tls.ClientHelloInfo) string {
	if hello.ServerName != "" || hello.Conn == nil {
		return hello.ServerName
	}
	host, _, err := net.SplitHostPort(hello.Conn.LocalAddr().String())
	if a, bad := netip.ParseAddr(host); err != nil || bad != nil || !a.IsLoopback() {
		return ""
	}
	return host
}
