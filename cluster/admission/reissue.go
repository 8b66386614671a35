package admission

import (
	"crypto"
	"crypto/x509"
	"errors"
	"fmt"
	"io/fs"
	"path/filepath"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/textfile"
)

// Unusable is a certificate that its node cannot use, and can reissue with the CA's key. A Renewer cannot do that,
// because asking an origin takes a valid certificate.
type Unusable struct {
	// IsLost is true if the file has no certificate with its key, and false if only the dates are wrong.
	IsLost bool

	problem string
	conf    *conf.Config
	files   tlsutil.Files
	ca      *tlsutil.Issuer
	old     *x509.Certificate // nil if it cannot be read
}

// PublicFile returns where `setup`, `cluster init` and `join` put the public certificate that the cluster's CA signs.
func PublicFile(c *conf.Config) string {
	return filepath.Join(filepath.Dir(c.Cluster.TLS.CA), "public.pem")
}

// FindUnusable examines the node's certificate or a public one. It returns nil if that is in order, and also if the
// node must leave it alone: it lacks the CA's key, or the certificate is the operator's own.
func FindUnusable(c *conf.Config, f tlsutil.Files) *Unusable {
	if !canSign(c) || f.Cert == "" {
		return nil
	}

	u := &Unusable{conf: c, files: f}
	pair, err := readPair(f)
	switch now := time.Now(); {
	case errors.Is(err, fs.ErrNotExist):
		u.problem, u.IsLost = "is missing", true
	case errors.As(err, new(*fs.PathError)): // it may be intact, and belong to another user
		return nil
	case err != nil:
		u.problem, u.IsLost = "is damaged", true
	case now.After(pair.Leaf.NotAfter):
		u.problem = "expired on " + pair.Leaf.NotAfter.UTC().Format(time.DateOnly)
	case now.Before(pair.Leaf.NotBefore):
		u.problem = "begins only at " + pair.Leaf.NotBefore.UTC().Format(time.RFC3339) + ", so this machine's clock is or was wrong"
	default:
		return nil
	}

	if u.ca, err = issuerOf(c); err != nil {
		return nil
	}
	// Before its CA was made, it is certainly the clock that is wrong.
	if ca, now := u.ca.Cert(), time.Now(); now.Before(ca.NotBefore) || now.After(ca.NotAfter) {
		return nil
	}

	u.old = firstCertificate(f.Cert)
	if !u.isOurs() {
		return nil
	}
	return u
}

// isOurs reports whether replacing the certificate destroys nothing that the operator has put there.
func (u *Unusable) isOurs() bool {
	if u.IsLost && u.files.Cert != u.files.Key { // made by hand, and perhaps half replaced
		return false
	}
	if u.old == nil {
		return u.isForNodes() || u.files.Cert == PublicFile(u.conf)
	}
	return isSignedBy(u.old, u.conf.Cluster.TLS.CA)
}

func (u *Unusable) isForNodes() bool { return u.files.Cert == u.conf.Cluster.TLS.Cert }

// String names the file, and what is wrong with it.
func (u *Unusable) String() string { return fmt.Sprintf("%s %s", u.files.Cert, u.problem) }

// Reissue atomically replaces the certificate. A public one gets these hosts. The key stays if it is intact, because
// other origins know the node by it.
func (u *Unusable) Reissue(hosts []string) error {
	const op = "cluster/admission.Reissue"
	var key crypto.Signer
	var err error
	if u.IsLost {
		key, err = tlsutil.NewKey()
	} else {
		key, err = keyOf(u.files)
	}
	if err != nil {
		return fault.Wrap(op, err)
	}

	var signed []byte
	if u.isForNodes() {
		signed, err = u.signForNodes(key)
	} else {
		signed, err = u.ca.Server(key.Public(), hosts, CertificateLife)
	}
	if err != nil {
		return fault.Wrap(op, err)
	}
	return fault.Wrap(op, pending{file: u.files, key: key}.keep(string(signed)))
}

// signForNodes keeps the time of admission, so that a removed node stays removed. If that is lost, the CA's date takes
// its place: removing an origin replaces the CA.
func (u *Unusable) signForNodes(key crypto.Signer) ([]byte, error) {
	admitted, roles := tlsutil.Admitted(u.ca.Cert()), u.conf.Roles
	if u.old != nil {
		admitted, roles = tlsutil.Admitted(u.old), tlsutil.RolesOf(u.old)
	}
	if !hasRole(roles, model.OriginRole) { // a standby runs without it
		roles = append(slices.Clone(roles), model.OriginRole)
	}

	signed, err := u.ca.NodeSince(admitted, key.Public(), u.conf.Node.Name, roles, CertificateLife)
	if err == nil && !u.IsLost {
		err = keepFormer(u.files, signed)
	}
	return signed, err
}

// canSign reports whether a node is an origin or a standby with the CA's key.
func canSign(c *conf.Config) bool { return c.ServesCreators() && c.Cluster.CAKey != "" }

func issuerOf(c *conf.Config) (*tlsutil.Issuer, error) {
	return loadIssuer(c.Cluster.TLS.CA, c.Cluster.CAKey)
}

func loadIssuer(caFile, keyFile string) (*tlsutil.Issuer, error) {
	cas, err := textfile.ReadFile(caFile)
	if err != nil {
		return nil, fault.As("cluster.tls.ca", fault.Invalid, err)
	}
	key, err := textfile.ReadFile(keyFile)
	if err != nil {
		return nil, fault.As("cluster.ca_key_file", fault.Invalid, err)
	}
	return tlsutil.LoadIssuer(cas, key)
}
