package receipt

import (
	"crypto/x509"
	"encoding/base64"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// certified is a certificate that a CA of a pool has signed.
type certified struct {
	cert *x509.Certificate
	by   *x509.CertPool
	// The time in which it and its CA are both valid.
	notBefore, notAfter time.Time
}

// certificateOf verifies the certificate in a receipt, at the time of the decision.
func certificateOf(r model.Receipt, cas *x509.CertPool) (certified, error) {
	const op = "internal/security/receipt.Verify"
	der, err := base64.StdEncoding.DecodeString(r.Certificate)
	if err != nil {
		return certified{}, fault.At(op, fault.Corrupt, "/certificate", "not base64: %w", err)
	}
	cert, err := x509.ParseCertificate(der)
	if err != nil {
		return certified{}, fault.At(op, fault.Corrupt, "/certificate", "%w", err)
	}
	chains, err := cert.Verify(x509.VerifyOptions{Roots: cas, CurrentTime: r.DecidedAt, KeyUsages: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}})
	if err != nil {
		return certified{}, fault.At(op, fault.Corrupt, "/certificate", "%w", err)
	}

	out := certified{cert, cas, cert.NotBefore, cert.NotAfter}
	for _, link := range chains[0] {
		if link.NotBefore.After(out.notBefore) {
			out.notBefore = link.NotBefore
		}
		if link.NotAfter.Before(out.notAfter) {
			out.notAfter = link.NotAfter
		}
	}
	return out, nil
}

// holds reports whether certificateOf would succeed again.
func (c certified) holds(cas *x509.CertPool, at time.Time) bool {
	return c.by == cas && !at.Before(c.notBefore) && !at.After(c.notAfter)
}
