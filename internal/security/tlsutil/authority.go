package tlsutil

import (
	"crypto/x509"
	"fmt"
	"os"
	"path/filepath"
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Lifetimes of certificates in the demo and in tests, which do not renew them.
const (
	authorityLife = 365 * 24 * time.Hour
	leafLife      = 90 * 24 * time.Hour
)

// Authority is a certificate authority whose files ca.pem and ca.key are in a folder. It makes the
// keys of the certificates too, for the demo and for tests.
type Authority struct {
	*Issuer
	dir string
}

// NewAuthority creates a CA in dir, which must exist.
func NewAuthority(dir string) (*Authority, error) {
	i, err := NewIssuer("StreamGate demo CA", authorityLife)
	if err != nil {
		return nil, err
	}
	key, err := i.KeyPEM()
	if err != nil {
		return nil, err
	}
	return &Authority{i, dir}, writePair(filepath.Join(dir, "ca"), i.CertPEM(), key)
}

// CAFile returns the path of the CA's certificate.
func (a *Authority) CAFile() string { return filepath.Join(a.dir, "ca.pem") }

// Node creates a node's certificate for mutual TLS, as server and as client.
func (a *Authority) Node(name model.NodeName, roles []model.Role) (Files, error) {
	return a.leaf(string(name)+"-node", nodeTemplate(name, roles, leafLife))
}

// Public creates a certificate for a public listener. It is not valid for clients, so a stolen one
// does not give access as a node.
func (a *Authority) Public(name string, hosts ...string) (Files, error) {
	return a.leaf(name+"-public", serverTemplate(hosts, leafLife))
}

func (a *Authority) leaf(file string, tmpl *x509.Certificate) (Files, error) {
	key, err := NewKey()
	if err != nil {
		return Files{}, err
	}
	cert, err := a.sign(&key.PublicKey, tmpl)
	if err != nil {
		return Files{}, err
	}
	private, err := KeyPEM(key)
	if err != nil {
		return Files{}, fmt.Errorf("%q: %w", file, err)
	}
	base := filepath.Join(a.dir, file)
	return Files{Cert: base + ".pem", Key: base + ".key", CA: a.CAFile()}, writePair(base, cert, private)
}

func writePair(base string, cert, key []byte) error {
	if err := os.WriteFile(base+".key", key, 0o600); err != nil {
		return err
	}
	return os.WriteFile(base+".pem", cert, 0o644)
}
