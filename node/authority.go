package node

import (
	"crypto/tls"
	"crypto/x509"

	"github.com/streamgate/streamgate/actors/rotate/authority"
)

// openAuthorities lets origins replace the CAs that this node accepts.
func (b *Base) openAuthorities(*Parts) error {
	c := b.Conf.Cluster
	cfg := authority.Config{CA: c.TLS.CA, Keys: c.CAKey, Certificate: func() *tls.Certificate { return b.Certs.Current() },
		Reload: func() error {
			if b.Certs == nil { // the node is starting, and reads the files later
				return nil
			}
			return b.Certs.Reload()
		}}
	if len(c.Origins) > 0 {
		cfg.Renew = func() { b.Admission.Ask() }
		cfg.Follows = func(ca *x509.Certificate) bool { return b.Admission.Follows(ca) }
	}
	b.Authorities = authority.NewService(cfg, b.Log)
	return nil
}
