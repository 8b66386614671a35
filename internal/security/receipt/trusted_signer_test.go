package receipt_test

import (
	"crypto/x509"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

func TestReceiptOfARemovedNodeIsRefused(t *testing.T) {
	c := certs(t, "edge-1")
	r, removed := signed(t, c), false
	signer := receipt.TrustedSigner(receipt.NewVerifier(c.Pool), func(*x509.Certificate) bool { return !removed })
	if cert, err := signer(r); err != nil || cert == nil {
		t.Errorf("before the removal: %v, %v", cert, err)
	}
	removed = true
	if _, err := signer(r); fault.KindOf(err) != fault.Forbidden {
		t.Errorf("after the removal: %v, want Forbidden", err)
	}
}
