package tlsutil_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// Certificates are backdated, but the real date decides whether a removed node has been reinstalled
// with a new certificate.
func TestIssuedIsTheRealDate(t *testing.T) {
	before := time.Now().Truncate(time.Second)
	leaf := node(t, authority(t), "edge-1", model.EdgeRole).Current().Leaf
	if got := tlsutil.Issued(leaf); got.Before(before) || got.After(time.Now()) {
		t.Errorf("issued at %v, want %v or a moment later", got, before)
	}
	leaf.Extensions = nil // as from a CA without the extension
	if got := tlsutil.Issued(leaf); !got.Equal(leaf.NotBefore) {
		t.Errorf("issued at %v, want the beginning of its validity, %v", got, leaf.NotBefore)
	}
}

func TestRenewedCertificateKeepsTheDateOfAdmission(t *testing.T) {
	ca, err := tlsutil.NewIssuer("test", 24*time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	key, err := tlsutil.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	now := time.Now().Truncate(time.Second)
	for _, admitted := range []time.Time{now.Add(-30 * 24 * time.Hour), now.Add(-time.Minute), now.Add(time.Second)} {
		pem, err := ca.NodeSince(admitted, key.Public(), "edge-1", []model.Role{model.EdgeRole}, time.Hour)
		if err != nil {
			t.Fatal(err)
		}
		all, err := tlsutil.SplitPEM(pem)
		if err != nil {
			t.Fatal(err)
		}
		if got := tlsutil.Admitted(all[0]); !got.Equal(admitted) {
			t.Errorf("admitted %v, want %v", got, admitted)
		}
		if got := tlsutil.Issued(all[0]); got.Before(now) || got.After(time.Now()) {
			t.Errorf("issued %v, want now", got)
		}
	}
}
