package tlsutil

import (
	"crypto/tls"
	"crypto/x509"
	"net"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// NodeServerName is the DNS name in the certificate of every node.
const NodeServerName = "node.streamgate.internal"

// Server returns the configuration of a listener for other nodes: TLS 1.3 with a client certificate
// of the CA. While Run runs, a connection is closed within a second after its certificate or CA
// becomes invalid.
func (c *Certs) Server() *tls.Config { return c.serve(c.addPeer) }

// MemberServer is Server without nodes that only transcode, which have no business with others than
// origins.
func (c *Certs) MemberServer() *tls.Config {
	return c.serve(func(conn net.Conn, s tls.ConnectionState) error {
		if len(s.PeerCertificates) > 0 && model.OnlyTranscodes(RolesOf(s.PeerCertificates[0])) {
			return fault.New("internal/security/tlsutil.MemberServer", fault.Forbidden, "node %q only transcodes", s.PeerCertificates[0].Subject.CommonName)
		}
		return c.addPeer(conn, s)
	})
}

func (c *Certs) serve(accept func(net.Conn, tls.ConnectionState) error) *tls.Config {
	cfg := serverConfig(c.now.Load())
	cfg.GetConfigForClient = func(hello *tls.ClientHelloInfo) (*tls.Config, error) {
		one := c.now.Load().server.Clone()
		one.VerifyConnection = func(s tls.ConnectionState) error { return accept(hello.Conn, s) }
		return one, nil
	}
	return cfg
}

// serverConfig returns the configuration for handshakes until the files change.
func serverConfig(l *loaded) *tls.Config {
	return &tls.Config{
		MinVersion:   tls.VersionTLS13,
		Certificates: []tls.Certificate{*l.cert},
		ClientAuth:   tls.RequireAndVerifyClientCert,
		ClientCAs:    l.pool,
		// net/http and gRPC cannot add these, because they do not see this configuration.
		NextProtos: []string{"h2", "http/1.1"},
		// Session tickets would bypass the check of the certificate.
		SessionTicketsDisabled: true,
	}
}

// Client returns the configuration for connections to other nodes.
func (c *Certs) Client() *tls.Config { return c.client("") }

// ClientOf is Client for nodes with a role. The handshake fails with other nodes of the cluster, so
// that a node does not gain a role by claiming it in gossip.
func (c *Certs) ClientOf(r model.Role) *tls.Config { return c.client(r) }

func (c *Certs) client(r model.Role) *tls.Config {
	return &tls.Config{
		MinVersion: tls.VersionTLS13,
		ServerName: NodeServerName,
		// crypto/tls cannot reload RootCAs, so VerifyConnection does the verification.
		InsecureSkipVerify:   true,
		VerifyConnection:     func(s tls.ConnectionState) error { return c.verify(s, r) },
		GetClientCertificate: func(*tls.CertificateRequestInfo) (*tls.Certificate, error) { return c.Current(), nil },
	}
}

// verify checks a server's certificate with the current CAs and trust, and its role.
func (c *Certs) verify(s tls.ConnectionState, r model.Role) error {
	const op = "internal/security/tlsutil.Client"
	if _, err := c.good(s.PeerCertificates, x509.ExtKeyUsageServerAuth); err != nil {
		return fault.Wrap(op, err)
	}
	if leaf := s.PeerCertificates[0]; r != "" && !certified(leaf, r) {
		return fault.New(op, fault.Unauthorized, "node %q is not certified as %s", leaf.Subject.CommonName, r)
	}
	return nil
}

// PeerName returns the name of the calling node, on a connection with Server's configuration; empty
// without a certificate.
func PeerName(s *tls.ConnectionState) model.NodeName {
	if s == nil || len(s.VerifiedChains) == 0 {
		return ""
	}
	return model.NodeName(s.VerifiedChains[0][0].Subject.CommonName)
}

// PeerHas reports whether the calling node is certified for a role.
func PeerHas(s *tls.ConnectionState, r model.Role) bool {
	return s != nil && len(s.VerifiedChains) > 0 && certified(s.VerifiedChains[0][0], r)
}

func certified(leaf *x509.Certificate, r model.Role) bool {
	return slices.Contains(leaf.Subject.OrganizationalUnit, string(r))
}

// IsEdge reports whether the calling node is certified as an edge.
func IsEdge(s *tls.ConnectionState) bool { return PeerHas(s, model.EdgeRole) }
