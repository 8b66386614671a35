package tlsutil

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"math/big"
	"net"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// backdated is how much earlier than now a certificate becomes valid, for machines whose clocks are
// slow. Issued returns the real date.
const backdated = time.Hour

// Issuer is a CA's certificate with its key. It signs certificates for keys that other machines
// have made. Safe for concurrent use.
type Issuer struct {
	cert *x509.Certificate
	key  crypto.Signer
}

// NewIssuer makes a CA.
func NewIssuer(name string, life time.Duration) (*Issuer, error) {
	key, err := NewKey()
	if err != nil {
		return nil, err
	}
	tmpl := template(pkix.Name{CommonName: name}, life)
	tmpl.IsCA, tmpl.BasicConstraintsValid = true, true
	tmpl.KeyUsage = x509.KeyUsageCertSign | x509.KeyUsageCRLSign
	issued, err := admittedAt(time.Now())
	if err != nil {
		return nil, err
	}
	tmpl.ExtraExtensions = append(tmpl.ExtraExtensions, issued)
	der, err := x509.CreateCertificate(rand.Reader, tmpl, tmpl, &key.PublicKey, key)
	if err != nil {
		return nil, fmt.Errorf("make CA certificate: %w", err)
	}
	cert, err := x509.ParseCertificate(der)
	if err != nil {
		return nil, fmt.Errorf("read CA certificate back: %w", err)
	}
	return &Issuer{cert, key}, nil
}

// LoadIssuer finds the first key in keys, and its certificate in certs. Both are PEM, and may have
// several entries while a CA is replaced.
func LoadIssuer(certs, keys []byte) (*Issuer, error) {
	const op = "internal/security/tlsutil.LoadIssuer"
	for rest := certs; ; {
		var block *pem.Block
		if block, rest = pem.Decode(rest); block == nil {
			return nil, fault.New(op, fault.Invalid, "the CA's key has no certificate among the cluster's CAs")
		}
		pair, err := tls.X509KeyPair(pem.EncodeToMemory(block), keys)
		if err != nil {
			continue
		}
		key, ok := pair.PrivateKey.(crypto.Signer)
		if !ok || !pair.Leaf.IsCA {
			return nil, fault.New(op, fault.Invalid, "certificate %q is not a CA certificate", pair.Leaf.Subject.CommonName)
		}
		return &Issuer{pair.Leaf, key}, nil
	}
}

// NewKey makes a key for a certificate.
func NewKey() (*ecdsa.PrivateKey, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("make key: %w", err)
	}
	return key, nil
}

// KeyPEM encodes a private key.
func KeyPEM(key crypto.Signer) ([]byte, error) {
	der, err := x509.MarshalPKCS8PrivateKey(key)
	if err != nil {
		return nil, fmt.Errorf("encode key: %w", err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: der}), nil
}

func certPEM(der []byte) []byte {
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

// Cert returns the CA's certificate.
func (i *Issuer) Cert() *x509.Certificate { return i.cert }

// CertPEM returns the CA's certificate in PEM.
func (i *Issuer) CertPEM() []byte { return certPEM(i.cert.Raw) }

// KeyPEM returns the CA's key in PEM.
func (i *Issuer) KeyPEM() ([]byte, error) { return KeyPEM(i.key) }

// Node signs the certificate of a node for mutual TLS, as server and as client. It returns PEM.
func (i *Issuer) Node(key crypto.PublicKey, name model.NodeName, roles []model.Role, life time.Duration) ([]byte, error) {
	return i.sign(key, nodeTemplate(name, roles, life))
}

// NodeSince is Node for a node that was admitted at another time than now.
func (i *Issuer) NodeSince(admitted time.Time, key crypto.PublicKey, name model.NodeName, roles []model.Role, life time.Duration) ([]byte, error) {
	return i.signSince(admitted, key, nodeTemplate(name, roles, life))
}

// Server signs a certificate for a listener with these names and IP addresses. It is not valid for
// clients, so a stolen one does not give access as a node. It returns PEM.
func (i *Issuer) Server(key crypto.PublicKey, hosts []string, life time.Duration) ([]byte, error) {
	return i.sign(key, serverTemplate(hosts, life))
}

func (i *Issuer) sign(key crypto.PublicKey, tmpl *x509.Certificate) ([]byte, error) {
	return i.signSince(time.Now(), key, tmpl)
}

func (i *Issuer) signSince(admitted time.Time, key crypto.PublicKey, tmpl *x509.Certificate) ([]byte, error) {
	date, err := admittedAt(admitted)
	if err != nil {
		return nil, fmt.Errorf("certificate %q: %w", tmpl.Subject.CommonName, err)
	}
	tmpl.KeyUsage = x509.KeyUsageDigitalSignature
	tmpl.ExtraExtensions = append(tmpl.ExtraExtensions, date)
	if tmpl.NotAfter.After(i.cert.NotAfter) {
		tmpl.NotAfter = i.cert.NotAfter
	}
	der, err := x509.CreateCertificate(rand.Reader, tmpl, i.cert, key, i.key)
	if err != nil {
		return nil, fmt.Errorf("make certificate %q: %w", tmpl.Subject.CommonName, err)
	}
	return certPEM(der), nil
}

func nodeTemplate(name model.NodeName, roles []model.Role, life time.Duration) *x509.Certificate {
	subject := pkix.Name{CommonName: string(name)}
	for _, r := range roles {
		subject.OrganizationalUnit = append(subject.OrganizationalUnit, string(r))
	}
	tmpl := template(subject, life)
	tmpl.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}
	if !model.OnlyTranscodes(roles) { // which serves nobody, and must not pretend to be another node
		tmpl.DNSNames = []string{NodeServerName}
		tmpl.ExtKeyUsage = append(tmpl.ExtKeyUsage, x509.ExtKeyUsageServerAuth)
	}
	return tmpl
}

func serverTemplate(hosts []string, life time.Duration) *x509.Certificate {
	name := hosts[0]
	if len(name) > 64 { // the limit of a common name (RFC 5280, A.1)
		name = name[:64]
	}
	tmpl := template(pkix.Name{CommonName: name}, life)
	tmpl.ExtKeyUsage = []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth}
	for _, h := range hosts {
		if ip := net.ParseIP(h); ip != nil {
			tmpl.IPAddresses = append(tmpl.IPAddresses, ip)
		} else {
			tmpl.DNSNames = append(tmpl.DNSNames, h)
		}
	}
	return tmpl
}

func template(subject pkix.Name, life time.Duration) *x509.Certificate {
	serial, _ := rand.Int(rand.Reader, new(big.Int).Lsh(big.NewInt(1), 120)) // cannot fail
	return &x509.Certificate{
		SerialNumber: serial, Subject: subject,
		NotBefore: time.Now().Add(-backdated), NotAfter: time.Now().Add(life),
	}
}

// RolesOf returns the roles for which a node's certificate is valid.
func RolesOf(leaf *x509.Certificate) []model.Role {
	var out []model.Role
	for _, r := range leaf.Subject.OrganizationalUnit {
		out = append(out, model.Role(r))
	}
	return out
}

// SplitPEM returns the certificates of a PEM file.
func SplitPEM(b []byte) ([]*x509.Certificate, error) {
	var out []*x509.Certificate
	for {
		block, rest := pem.Decode(b)
		if block == nil {
			break
		}
		b = bytes.TrimSpace(rest)
		if block.Type != "CERTIFICATE" {
			continue
		}
		cert, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fault.As("internal/security/tlsutil.SplitPEM", fault.Invalid, err)
		}
		out = append(out, cert)
	}
	if len(out) == 0 {
		return nil, fault.New("internal/security/tlsutil.SplitPEM", fault.Invalid, "no certificate found")
	}
	return out, nil
}
