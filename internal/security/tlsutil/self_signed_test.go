package tlsutil_test

import (
	"path/filepath"
	"testing"

	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

func TestBetterCertificateTakesOverWhenItAppears(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	temporary, err := tlsutil.SelfSigned(filepath.Join(dir, "temporary"), "edge-1.video.test")
	if err != nil {
		t.Fatal(err)
	}
	better, err := authority(t).Public("edge-1", "edge-1.video.test")
	if err != nil {
		t.Fatal(err)
	}
	one := filepath.Join(dir, "better.pem") // the certificate and its key in one file
	c, err := tlsutil.Load(tlsutil.Files{Cert: one, Key: one}, temporary)
	if err != nil {
		t.Fatal(err)
	}
	if leaf := c.Current().Leaf; leaf.Subject.CommonName != "temporary" || leaf.VerifyHostname("edge-1.video.test") != nil {
		t.Errorf("first certificate: %v for %v", leaf.Subject, leaf.DNSNames)
	}
	run(t, c)
	changed := c.Changed()
	put(t, one, better.Key, better.Cert)
	awaitReload(t, changed)
	if got := c.Current().Leaf.Issuer.CommonName; got == "temporary" {
		t.Errorf("still the certificate of %q", got)
	}
}
