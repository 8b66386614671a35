package edge

import (
	"crypto/x509"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
)

// previews implements edge/server.Previews: origins sign the grants.
type previews struct {
	signerOf func(model.Receipt) (*x509.Certificate, error)
}

func (r *role) previews() previews {
	return previews{receipt.TrustedSigner(receipt.NewVerifier(r.Certs.Pool), r.Trust.Trusted)}
}

// Grant checks the grant of a preview.
func (p previews) Grant(text string, id model.VideoID) (model.Receipt, error) {
	r, err := receipt.UnpackPreview(text)
	if err != nil {
		return r, err
	}
	by, err := p.signerOf(r)
	if err != nil {
		return r, err
	}
	return r, receipt.CheckPreview(r, by, id, time.Now())
}
