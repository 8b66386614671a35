// Package receipt signs decisions, verifies them offline and stores them.
//
// A node signs the canonical JSON of a receipt with the key of its certificate: the fields in the
// order of model.Receipt, without the signature, then the members that this release does not know
// in their own order. A receipt is also valid if those members are not signed, because nothing
// here reads them.
package receipt

import (
	"crypto"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/sha256"
	"crypto/tls"
	"crypto/x509"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"sync/atomic"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/internal/storage/memo"
)

// Signer signs receipts for a node. Safe for concurrent use.
type Signer struct {
	node    model.NodeName
	current func() *tls.Certificate
	text    atomic.Pointer[certText] // cached, so that all receipts share one string
	digests *memo.Cache[string]      // of gates
}

type certText struct {
	of   *tls.Certificate
	text string
}

// NewSigner makes a Signer for node. It calls current for each receipt, so a renewed certificate
// needs no restart. The key must be ECDSA.
func NewSigner(node model.NodeName, current func() *tls.Certificate) (*Signer, error) {
	if _, ok := current().PrivateKey.(*ecdsa.PrivateKey); !ok {
		return nil, fault.New("internal/security/receipt.NewSigner", fault.Invalid, "key of the node certificate is %T, want ECDSA", current().PrivateKey)
	}
	return &Signer{node: node, current: current, digests: memo.New[string](maxDigestedBytes)}, nil
}

// Sign returns the receipt with node, certificate and signature.
func (s *Signer) Sign(r model.Receipt) (model.Receipt, error) {
	cert := s.current()
	r.Node = s.node
	r.DecidedAt = r.DecidedAt.UTC().Round(0) // canonical: in UTC, without monotonic reading
	r.Certificate = s.certificate(cert)
	sum, err := digest(r)
	if err != nil {
		return r, err
	}
	key, ok := cert.PrivateKey.(crypto.Signer)
	if !ok {
		return r, fault.New("internal/security/receipt.Sign", fault.Internal, "%T cannot sign", cert.PrivateKey)
	}
	sig, err := key.Sign(rand.Reader, sum, crypto.SHA256)
	if err != nil {
		return r, fault.Wrap("internal/security/receipt.Sign", err)
	}
	r.Signature = base64.StdEncoding.EncodeToString(sig)
	return r, nil
}

// certificate returns the certificate in base64. It is most of a receipt, and an edge keeps a
// receipt for each of up to a hundred thousand sessions.
func (s *Signer) certificate(cert *tls.Certificate) string {
	known := s.text.Load()
	if known == nil || known.of != cert {
		known = &certText{cert, base64.StdEncoding.EncodeToString(cert.Certificate[0])}
		s.text.Store(known)
	}
	return known.text
}

// Verify checks that the node that the receipt names has signed it, and that a CA in cas certified
// that node. The certificate must have been valid at the time of the decision, so old receipts
// stay valid.
func Verify(r model.Receipt, cas *x509.CertPool) error {
	_, err := signedBy(r, cas, certificateOf)
	return err
}

// signedBy verifies a receipt and returns the certificate of the node that signed it.
func signedBy(r model.Receipt, cas *x509.CertPool, certify func(model.Receipt, *x509.CertPool) (certified, error),
) (*x509.Certificate, error) {
	const op = "internal/security/receipt.Verify"
	if err := compat.Check("the receipt", r.Format, compat.First); err != nil {
		return nil, fault.At(op, fault.Unsupported, "/format", "%s", fault.Detail(err))
	}
	signer, err := certify(r, cas)
	if err != nil {
		return nil, err
	}

	cert := signer.cert
	if cert.Subject.CommonName != string(r.Node) {
		return nil, fault.At(op, fault.Corrupt, "/node", "certificate is for %q, but the receipt names %q", cert.Subject.CommonName, r.Node)
	}
	if model.OnlyTranscodes(tlsutil.RolesOf(cert)) {
		return nil, fault.At(op, fault.Corrupt, "/certificate", "node %q only transcodes, so it cannot sign decisions", r.Node)
	}
	sig, err := base64.StdEncoding.DecodeString(r.Signature)
	if err != nil {
		return nil, fault.At(op, fault.Corrupt, "/signature", "not base64: %w", err)
	}
	key, ok := cert.PublicKey.(*ecdsa.PublicKey)
	if !ok {
		return nil, fault.At(op, fault.Corrupt, "/certificate", "key is %T, want ECDSA", cert.PublicKey)
	}
	for {
		sum, err := digest(r)
		if err != nil {
			return nil, err
		}
		if ecdsa.VerifyASN1(key, sum, sig) {
			return cert, nil
		}
		if r.More == "" {
			return nil, fault.At(op, fault.Corrupt, "/signature", "does not match the receipt")
		}
		r.More = ""
	}
}

func digest(r model.Receipt) ([]byte, error) {
	r.Signature = ""
	b, err := json.Marshal(r)
	if err != nil {
		return nil, fault.As("internal/security/receipt.digest", fault.Invalid, fmt.Errorf("encode: %w", err))
	}
	sum := sha256.Sum256(b)
	return sum[:], nil
}
