package admission

import (
	"bytes"
	"crypto"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"os"
	"path/filepath"
	"slices"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/textfile"
)

// pending is a certificate that was requested and has not arrived yet.
type pending struct {
	file    tlsutil.Files
	key     crypto.Signer
	request []byte // PKCS #10, DER
}

// requestFor makes the request for a certificate in a file. If certificate and key are in one file,
// which can be replaced at once, the new certificate gets a new key.
func requestFor(f tlsutil.Files) (pending, error) {
	if f.Cert == f.Key {
		key, err := tlsutil.NewKey()
		if err != nil {
			return pending{}, err
		}
		return newPending(f, key)
	}

	key, err := keyOf(f)
	if err != nil {
		return pending{}, err
	}
	return newPending(f, key)
}

func keyOf(f tlsutil.Files) (crypto.Signer, error) {
	pair, err := readPair(f)
	if err != nil {
		return nil, err
	}
	key, ok := pair.PrivateKey.(crypto.Signer)
	if !ok {
		return nil, fault.New("cluster/admission.keyOf", fault.Unsupported, "the key in %q cannot sign", f.Key)
	}
	return key, nil
}

func newPending(f tlsutil.Files, key crypto.Signer) (pending, error) {
	der, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{}, key)
	return pending{f, key, der}, fault.As("cluster/admission.newPending", fault.Invalid, err)
}

// keep writes the certificate that an origin signed.
func (p pending) keep(cert string) error {
	key, err := tlsutil.KeyPEM(p.key)
	if err != nil {
		return err
	}
	if _, err := tls.X509KeyPair([]byte(cert), key); err != nil {
		return fault.As("cluster/admission.keep", fault.Corrupt, err)
	}
	if p.file.Cert == p.file.Key {
		return conf.WriteSecret(p.file.Cert, append([]byte(cert), key...))
	}
	return conf.WriteSecret(p.file.Cert, []byte(cert))
}

func readPair(f tlsutil.Files) (tls.Certificate, error) {
	const op = "cluster/admission.readPair"
	cert, err := textfile.ReadFile(f.Cert)
	if err != nil {
		return tls.Certificate{}, fault.As(op, fault.Invalid, err)
	}
	key, err := textfile.ReadFile(f.Key)
	if err != nil {
		return tls.Certificate{}, fault.As(op, fault.Invalid, err)
	}
	pair, err := tls.X509KeyPair(cert, key)
	return pair, fault.As(op, fault.Invalid, err)
}

// firstCertificate reads a certificate without its key; nil if the file has none.
func firstCertificate(path string) *x509.Certificate {
	raw, _ := textfile.ReadFile(path) // what cannot be read has none
	all, err := tlsutil.SplitPEM(raw)
	if err != nil {
		return nil
	}
	return all[0]
}

// isSignedBy reports whether one of the CAs in a file has signed a certificate.
func isSignedBy(leaf *x509.Certificate, caFile string) bool {
	raw, _ := textfile.ReadFile(caFile) // what cannot be read has none
	cas, err := tlsutil.SplitPEM(raw)
	return err == nil && slices.ContainsFunc(cas, func(ca *x509.Certificate) bool { return leaf.CheckSignatureFrom(ca) == nil })
}

// replace writes a file if its content changes, and reports whether it did.
func replace(path, content string) (bool, error) {
	if path == "" || content == "" {
		return false, nil
	}
	was, err := os.ReadFile(path)
	if err == nil && bytes.Equal(bytes.TrimSpace(was), bytes.TrimSpace([]byte(content))) {
		return false, nil
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o700); err != nil {
		return false, fault.As("cluster/admission.replace", fault.Unavailable, err)
	}
	return true, conf.WriteSecret(path, []byte(content))
}
