package admission_test

import (
	"crypto/tls"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const day = 24 * time.Hour

// loneOrigin has the files that `streamgate setup` makes.
type loneOrigin struct {
	t            *testing.T
	conf         conf.Config
	ca           *tlsutil.Issuer
	node, public tlsutil.Files
}

// at runs a function with the clock so far after the day on which the CA is made. Each bubble begins at the same time.
func at(t *testing.T, age time.Duration, run func()) {
	synctest.Test(t, func(*testing.T) {
		time.Sleep(100*day + age)
		run()
	})
}

func newLoneOrigin(t *testing.T) *loneOrigin {
	dir := t.TempDir()
	o := &loneOrigin{t: t, conf: conf.Default()}
	o.node = tlsutil.Files{Cert: filepath.Join(dir, "node.pem"), Key: filepath.Join(dir, "node.pem"), CA: filepath.Join(dir, "ca.pem")}
	o.public = tlsutil.Files{Cert: filepath.Join(dir, "public.pem"), Key: filepath.Join(dir, "public.pem")}
	o.conf.Node.Name, o.conf.Roles = "origin-1", []model.Role{model.OriginRole, model.EdgeRole}
	o.conf.Cluster.TLS, o.conf.Cluster.CAKey = conf.TLS(o.node), filepath.Join(dir, "ca.key")

	at(t, 0, func() { o.ca = o.newCA() })
	key, err := o.ca.KeyPEM()
	o.must(err)
	write(t, o.node.CA, string(o.ca.CertPEM()))
	write(t, o.conf.Cluster.CAKey, string(key))
	return o
}

func (o *loneOrigin) must(err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

func (o *loneOrigin) newCA() *tlsutil.Issuer {
	ca, err := tlsutil.NewIssuer("CA", 3650*day)
	o.must(err)
	return ca
}

func (o *loneOrigin) issue(ca *tlsutil.Issuer) {
	key, err := tlsutil.NewKey()
	o.must(err)
	private, keyErr := tlsutil.KeyPEM(key)
	node, nodeErr := ca.Node(key.Public(), "origin-1", o.conf.Roles, admission.CertificateLife)
	public, publicErr := ca.Server(key.Public(), []string{"films.example.org"}, admission.CertificateLife)
	o.must(errors.Join(keyErr, nodeErr, publicErr))

	write(o.t, o.node.Cert, string(node)+string(private))
	write(o.t, o.public.Cert, string(public)+string(private))
}

// mend reissues a certificate that must have this problem, and returns the new one.
func (o *loneOrigin) mend(f tlsutil.Files, problem string) *tls.Certificate {
	o.t.Helper()
	unusable := admission.FindUnusable(&o.conf, f)
	if unusable == nil || !strings.Contains(unusable.String(), f.Cert+" "+problem) {
		o.t.Fatalf("found %v, want that %s %s", unusable, f.Cert, problem)
	}
	o.must(unusable.Reissue([]string{"films.example.org"}))

	f.CA = o.node.CA
	certs, err := tlsutil.Load(f)
	o.must(err)
	if left := time.Until(certs.Expires()); left != admission.CertificateLife {
		o.t.Errorf("%s is valid for %v", f.Cert, left)
	}
	return certs.Current()
}

func TestWrongDatesAreMendedWithTheSameKeyAndAdmission(t *testing.T) {
	for problem, c := range map[string]struct{ issued, started time.Duration }{
		"expired on":     {day, 365 * day},
		"begins only at": {31 * day, day},
	} {
		o := newLoneOrigin(t)
		at(t, c.issued, func() { o.issue(o.ca) })
		old, err := tls.LoadX509KeyPair(o.node.Cert, o.node.Key)
		o.must(err)

		at(t, c.started, func() {
			leaf := o.mend(o.node, problem).Leaf
			hasSameKey := slices.Equal(leaf.RawSubjectPublicKeyInfo, old.Leaf.RawSubjectPublicKeyInfo)
			if !hasSameKey || !tlsutil.Admitted(leaf).Equal(tlsutil.Admitted(old.Leaf)) || leaf.Subject.String() != old.Leaf.Subject.String() {
				t.Errorf("%s: the new certificate is for %v, admitted at %v; same key: %v", problem, leaf.Subject, tlsutil.Admitted(leaf), hasSameKey)
			}
			o.must(o.mend(o.public, problem).Leaf.VerifyHostname("films.example.org"))
		})
	}
}

func TestLostCertificateDoesNotUndoARemoval(t *testing.T) {
	for name, c := range map[string]struct {
		lose    func(path string) error
		problem string
	}{
		"removed":     {os.Remove, "is missing"},
		"emptied":     {func(path string) error { return os.Truncate(path, 0) }, "is damaged"},
		"without key": {func(path string) error { return os.Truncate(path, int64(len(read(t, path))-100)) }, "is damaged"},
	} {
		o := newLoneOrigin(t)
		var removedAt time.Time
		at(t, day, func() { o.issue(o.ca) })
		at(t, 2*day, func() { removedAt = time.Now() })
		o.must(errors.Join(c.lose(o.node.Cert), c.lose(o.public.Cert)))

		at(t, 3*day, func() {
			leaf := o.mend(o.node, c.problem).Leaf
			if admitted := tlsutil.Admitted(leaf); admitted.After(removedAt) || admission.FindMissingRoles(&o.conf, leaf) != nil {
				t.Errorf("%s: %v was admitted at %v", name, leaf.Subject, admitted)
			}
			o.mend(o.public, c.problem)
		})
	}
}

func TestCertificatesThatAreNotTheNodesToReplaceAreLeftAlone(t *testing.T) {
	for name, c := range map[string]struct {
		started time.Duration
		change  func(*loneOrigin)
	}{
		"valid":                {44 * day, func(*loneOrigin) {}},
		"without the CA's key": {50 * day, func(o *loneOrigin) { o.conf.Cluster.CAKey = "" }},
		"a damaged CA's key":   {50 * day, func(o *loneOrigin) { write(t, o.conf.Cluster.CAKey, "") }},
		"of another CA":        {50 * day, func(o *loneOrigin) { o.issue(o.newCA()) }},
		"a clock before setup": {-10 * day, func(*loneOrigin) {}},
		"the operator's files": {day, func(o *loneOrigin) {
			o.node.Key += ".key"
			o.public.Cert += ".own"
			o.public.Key = o.public.Cert
		}},
	} {
		o := newLoneOrigin(t)
		at(t, 0, func() {
			o.issue(o.ca)
			c.change(o)
		})

		at(t, c.started, func() {
			for _, f := range []tlsutil.Files{o.node, o.public} {
				if found := admission.FindUnusable(&o.conf, f); found != nil {
					t.Errorf("%s: would replace what %v", name, found)
				}
			}
		})
	}
}
