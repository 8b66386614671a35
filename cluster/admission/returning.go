package admission

import (
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"path/filepath"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/textfile"
)

// ReturnServerName is the TLS server name of nodes that were away while the CA was replaced. They share
// only the old one with the origins, and its key may be compromised. So a node proves that it has the
// key that the registry knows, and gets no further than its bundle.
const ReturnServerName = "return.streamgate.internal"

// wakeServerName is ReturnServerName for edges whose certificate has expired. They know the current CA.
const wakeServerName = "wake.streamgate.internal"

// isReturning reports whether a TLS server name is that of nodes without a valid certificate.
func isReturning(serverName string) bool {
	return serverName == ReturnServerName || serverName == wakeServerName
}

// maxKeys is how many keys of a node the registry remembers. The answer with its newest certificate may
// have been lost.
const maxKeys = 3

// FormerFile has an origin's last certificate of the CA that was replaced, with its key.
func FormerFile(cert string) string { return filepath.Join(filepath.Dir(cert), "node-former.pem") }

// keepFormer saves a certificate before one of another CA replaces it.
func keepFormer(node tlsutil.Files, next []byte) error {
	was, err := readPair(node)
	if err != nil {
		return err
	}
	now, err := tlsutil.SplitPEM(next)
	if err != nil || len(now) == 0 || string(now[0].AuthorityKeyId) == string(was.Leaf.AuthorityKeyId) {
		return err
	}
	cert, err := textfile.ReadFile(node.Cert)
	if err != nil {
		return fault.As("cluster/admission.keepFormer", fault.Unavailable, err)
	}
	if node.Key != node.Cert {
		key, err := textfile.ReadFile(node.Key)
		if err != nil {
			return fault.As("cluster/admission.keepFormer", fault.Unavailable, err)
		}
		cert = append(cert, key...)
	}
	return conf.WriteSecret(FormerFile(node.Cert), cert)
}

// returning is the configuration for connections to ReturnServerName or wakeServerName.
func (s *Service) returning(serverName string) (*tls.Config, error) {
	pair := *s.Certs.Current()
	if serverName == ReturnServerName {
		var err error
		if pair, err = tls.LoadX509KeyPair(s.Files.Former, s.Files.Former); err != nil {
			return nil, fault.As("cluster/admission.returning", fault.Unavailable, err)
		}
	}
	return &tls.Config{MinVersion: tls.VersionTLS13, Certificates: []tls.Certificate{pair}, NextProtos: []string{"http/1.1"}, SessionTicketsDisabled: true,
		ClientAuth: tls.RequireAnyClientCert, VerifyConnection: func(c tls.ConnectionState) error {
			_, err := s.owner(c.PeerCertificates[0])
			return err
		}}, nil
}

// owner returns the admitted node that has the key of a certificate. Everything else in the certificate
// proves nothing.
func (s *Service) owner(leaf *x509.Certificate) (Node, error) {
	const op = "cluster/admission.owner"
	n, ok := s.registry.Node(model.NodeName(leaf.Subject.CommonName))
	key := keyID(leaf)
	if !ok || s.removed(n) || n.Claimed.Key != key && !slices.Contains(n.Keys, key) {
		return Node{}, fault.New(op, fault.Forbidden, "no node %.80q of this cluster has this key: it needs a new invitation", leaf.Subject.CommonName)
	}
	if time.Now().UnixMilli() >= n.ExpiresAt && !s.mayWake(n, s.edgeCodes()) {
		return Node{}, fault.New(op, fault.Forbidden, "the certificate of %s has expired, and no reusable code for edges covers it: it needs a new invitation", n.Name)
	}
	return n, nil
}

// readmit answers a node that was offline while the CA was replaced or its certificate expired.
func (s *Service) readmit(r *http.Request, in Request) (Bundle, error) {
	n, err := s.owner(r.TLS.PeerCertificates[0])
	if err != nil {
		return Bundle{}, err
	}
	b, err := s.issue(&n, time.UnixMilli(n.Claimed.At), remote(r), in)
	if aerr := s.Audit(r.Context(), "node.renew", n.Name, err); err == nil {
		err = aerr
	}
	return b, err
}
