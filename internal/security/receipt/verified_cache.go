package receipt

import (
	"crypto/sha256"
	"crypto/x509"
	"encoding/json"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// cacheSize is how many verified receipts are cached, one for each session, at about 200 bytes each.
const cacheSize = 32_768

// maxSigners is as many nodes as a cluster can have.
const maxSigners = 4096

// Verifier verifies receipts and caches the valid ones. A session sends the same receipt for each
// content key, and verifying its two signatures is most of the work for a key. Safe for concurrent
// use.
type Verifier struct {
	pool func() *x509.CertPool
	good *lru.Cache[[sha256.Size]byte, verified] // by the hash of the receipt with its signature
	// signers spares half of the work for each new receipt, which is what a premiere brings for every viewer.
	signers *lru.Cache[string, certified] // by Receipt.Certificate
}

// verified is the certificate that signed a valid receipt, and the CAs at that time.
type verified struct {
	by   *x509.CertPool
	cert *x509.Certificate
}

// NewVerifier makes a Verifier that trusts the CAs that pool returns. If they change, cached
// receipts are verified again.
func NewVerifier(pool func() *x509.CertPool) *Verifier {
	good, _ := lru.New[[sha256.Size]byte, verified](cacheSize) // only fails for a size below 1
	signers, _ := lru.New[string, certified](maxSigners)
	return &Verifier{pool, good, signers}
}

// Signer verifies a receipt and returns the certificate of the node that signed it.
func (v *Verifier) Signer(r model.Receipt) (*x509.Certificate, error) {
	b, err := json.Marshal(r)
	if err != nil {
		return nil, fault.As("internal/security/receipt.Verifier", fault.Invalid, err)
	}
	sum, pool := sha256.Sum256(b), v.pool()
	if known, ok := v.good.Get(sum); ok && known.by == pool {
		return known.cert, nil
	}
	cert, err := signedBy(r, pool, v.certificateOf)
	if err != nil {
		return nil, err
	}
	v.good.Add(sum, verified{pool, cert})
	return cert, nil
}

func (v *Verifier) certificateOf(r model.Receipt, cas *x509.CertPool) (certified, error) {
	if known, ok := v.signers.Get(r.Certificate); ok && known.holds(cas, r.DecidedAt) {
		return known, nil
	}

	signer, err := certificateOf(r, cas)
	if err == nil {
		v.signers.Add(r.Certificate, signer)
	}
	return signer, err
}
