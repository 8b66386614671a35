package tlsutil

import (
	"crypto/rand"
	"crypto/x509"
	"fmt"
)

// SelfSigned writes a certificate that no CA has signed, and its key, to base.pem and base.key. A
// public listener can use it until it has a better one.
func SelfSigned(base string, names ...string) (Files, error) {
	key, err := NewKey()
	if err != nil {
		return Files{}, err
	}
	tmpl := serverTemplate(names, leafLife)
	tmpl.Subject.CommonName, tmpl.KeyUsage = "temporary", x509.KeyUsageDigitalSignature
	der, err := x509.CreateCertificate(rand.Reader, tmpl, tmpl, &key.PublicKey, key)
	if err != nil {
		return Files{}, fmt.Errorf("make certificate %q: %w", base, err)
	}
	pem, err := KeyPEM(key)
	if err != nil {
		return Files{}, err
	}
	return Files{Cert: base + ".pem", Key: base + ".key"}, writePair(base, certPEM(der), pem)
}
