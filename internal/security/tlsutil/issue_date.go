package tlsutil

import (
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/asn1"
	"fmt"
	"time"
)

// keyPeriod is the extension "private key usage period" (RFC 3280, 4.2.1.4). An Issuer backdates
// certificates by an hour for nodes whose clocks are slow; this extension has the date that counts
// for removals.
var keyPeriod = asn1.ObjectIdentifier{2, 5, 29, 16}

type usagePeriod struct {
	NotBefore time.Time `asn1:"generalized,optional,tag:0"`
	NotAfter  time.Time `asn1:"generalized,optional,tag:1"`
}

// admittedAt returns the extension for a node that was admitted at t.
func admittedAt(t time.Time) (pkix.Extension, error) {
	der, err := asn1.Marshal(usagePeriod{NotBefore: t.UTC().Truncate(time.Second)})
	if err != nil {
		return pkix.Extension{}, fmt.Errorf("date certificate: %w", err)
	}
	return pkix.Extension{Id: keyPeriod, Value: der}, nil
}

// Admitted returns when a certificate's node was admitted, in whole seconds: the start of its private
// key usage period or, without one, of its validity. A renewed certificate has the date of the one that
// it replaces. So a removal also counts for renewals by an origin that does not know of it yet.
func Admitted(leaf *x509.Certificate) time.Time {
	if t, ok := keyPeriodOf(leaf); ok {
		return t
	}
	return leaf.NotBefore
}

// Issued returns when a certificate was issued, in whole seconds.
func Issued(leaf *x509.Certificate) time.Time {
	if _, ok := keyPeriodOf(leaf); ok { // an Issuer made it
		return leaf.NotBefore.Add(backdated)
	}
	return leaf.NotBefore
}

func keyPeriodOf(leaf *x509.Certificate) (time.Time, bool) {
	for _, e := range leaf.Extensions {
		if !e.Id.Equal(keyPeriod) {
			continue
		}
		var p usagePeriod
		if rest, err := asn1.Unmarshal(e.Value, &p); err == nil && len(rest) == 0 && !p.NotBefore.IsZero() {
			return p.NotBefore, true
		}
	}
	return time.Time{}, false
}
