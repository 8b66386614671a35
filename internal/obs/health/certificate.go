package health

import (
	"fmt"
	"time"
)

// RenewBefore returns how long before its end a certificate with this lifetime should have been renewed.
// Certificates of nodes are renewed when a third of their lifetime is left.
func RenewBefore(lifetime time.Duration) time.Duration { return min(14*24*time.Hour, lifetime*3/10) }

// Cert is a certificate that is reloaded from its files. *tlsutil.Certs implements it.
type Cert interface {
	Expires() time.Time
	Lifetime() time.Duration
	WriteError() error // why the current files cannot be used
}

// CertCheck reports a certificate that has expired, will expire soon, or whose files cannot be
// used. What names it.
func CertCheck(what string, c Cert) Check {
	return func() []Reason {
		var out []Reason
		until := c.Expires()
		switch left := time.Until(until); {
		case left <= 0:
			out = append(out, Reason{Code: "certificate-expired", Says: fmt.Sprintf("the %s expired on %s", what, until.Format(time.DateTime)),
				Fix: "Replace the certificate and key files; they are reloaded without a restart"})
		case left < RenewBefore(c.Lifetime()):
			out = append(out, Reason{Code: "certificate-ends", Says: fmt.Sprintf("the %s expires in %d days", what, int(left/(24*time.Hour))),
				Fix: "Replace the certificate and key files; they are reloaded without a restart", Warning: true})
		}
		if err := c.WriteError(); err != nil {
			out = append(out, Reason{Code: "certificate-files", Says: fmt.Sprintf("the files of the %s cannot be used, so the old certificate stays in use: %v", what, err),
				Fix: "Correct the files", Warning: true})
		}
		return out
	}
}
