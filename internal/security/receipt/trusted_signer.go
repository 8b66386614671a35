package receipt

import (
	"crypto/x509"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// TrustedSigner returns a function that verifies receipts with v, and rejects them if trusted
// returns false for the signer's certificate because the node was removed from the cluster.
func TrustedSigner(v *Verifier, trusted func(*x509.Certificate) bool) func(model.Receipt) (*x509.Certificate, error) {
	return func(r model.Receipt) (*x509.Certificate, error) {
		cert, err := v.Signer(r)
		if err == nil && !trusted(cert) {
			err = fault.New("internal/security/receipt", fault.Forbidden, "node %q was removed from the cluster", r.Node)
		}
		return cert, err
	}
}
