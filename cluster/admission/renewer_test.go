package admission_test

import (
	"context"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"encoding/pem"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness/tier"
	"github.com/streamgate/streamgate/test/harness/wait"
)

// edge writes the files of an edge. If due is set, its certificates are to be renewed now.
func edge(t *testing.T, o *origin, due bool) admission.RenewerConfig {
	t.Helper()
	dir := t.TempDir()
	ca, err := tlsutil.LoadIssuer([]byte(read(t, o.files.CA)), []byte(read(t, o.files.CAKey)))
	if err != nil {
		t.Fatal(err)
	}
	key, err := tlsutil.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	private, err := tlsutil.KeyPEM(key)
	if err != nil {
		t.Fatal(err)
	}
	node, err := ca.Node(key.Public(), "edge-1", []model.Role{model.EdgeRole}, time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	public, err := ca.Server(key.Public(), []string{"127.0.0.1"}, time.Hour)
	if err != nil {
		t.Fatal(err)
	}
	if due {
		node, public = aged(t, o, node), aged(t, o, public)
	}
	write(t, filepath.Join(dir, "node.pem"), string(node)+string(private))
	write(t, filepath.Join(dir, "public.pem"), string(public)+string(private))
	write(t, filepath.Join(dir, "ca.pem"), read(t, o.files.CA))
	write(t, filepath.Join(dir, "gossip.key"), "old\n")
	file := func(name string) string { return filepath.Join(dir, name) }
	return admission.RenewerConfig{Node: tlsutil.Files{Cert: file("node.pem"), Key: file("node.pem"), CA: file("ca.pem")},
		Public:     []tlsutil.Files{{Cert: file("public.pem"), Key: file("public.pem")}},
		GossipKeys: file("gossip.key"), ClusterSecrets: file("cluster.secret"), Memory: file("admission.json"),
		Origins: []string{o.addr}, PublicURL: "https://127.0.0.1:8443", Log: zap.NewNop()}
}

// aged signs a certificate again as if it were issued two hours ago, and expired in half an hour.
func aged(t *testing.T, o *origin, cert []byte) []byte {
	t.Helper()
	return validFor(t, o, leafOf(t, string(cert)), 2*time.Hour, 30*time.Minute)
}

// validFor signs a certificate again, with another age and remaining life.
func validFor(t *testing.T, o *origin, leaf *x509.Certificate, age, left time.Duration) []byte {
	t.Helper()
	ca, err := tls.LoadX509KeyPair(o.files.CA, o.files.CAKey)
	if err != nil {
		t.Fatal(err)
	}
	leaf.NotBefore, leaf.NotAfter = time.Now().Add(-age), time.Now().Add(left)
	der, err := x509.CreateCertificate(rand.Reader, leaf, ca.Leaf, leaf.PublicKey, ca.PrivateKey)
	if err != nil {
		t.Fatal(err)
	}
	return pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
}

func serial(t *testing.T, file string) string {
	t.Helper()
	pair, err := tls.LoadX509KeyPair(file, file)
	if err != nil {
		t.Fatal(err)
	}
	return pair.Leaf.SerialNumber.String()
}

func TestNodeGetsSecretsWhenItStarts(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	cfg := edge(t, o, false)
	before := serial(t, cfg.Node.Cert)
	k := admission.NewRenewer(cfg)
	if err := k.Fetch(t.Context(), true); err != nil {
		t.Fatal(err)
	}
	for file, want := range map[string]string{cfg.GossipKeys: "gossip\n", cfg.ClusterSecrets: "secret\n"} {
		if got := read(t, file); got != want {
			t.Errorf("%s has %q, want %q", file, got, want)
		}
	}
	if serial(t, cfg.Node.Cert) != before {
		t.Error("the certificate was renewed before it was due")
	}
	if got := k.Seeds(); len(got) != 1 || got[0] != o.addr {
		t.Errorf("seeds %q", got)
	}
	if strings.Contains(read(t, cfg.Memory), "secret") {
		t.Error("the memory has a secret")
	}
}

func TestDueCertificatesAreRenewed(t *testing.T) {
	tier.Slow(t)
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	_, code := invite(t, o, admission.Invite{})
	if _, err := admission.Enter(t.Context(), code, machine(t)); err != nil { // as edge-1
		t.Fatal(err)
	}
	cfg := edge(t, o, true)
	node, public := serial(t, cfg.Node.Cert), serial(t, cfg.Public[0].Cert)
	certs, err := tlsutil.Load(cfg.Node)
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	ended := make(chan error, 2)
	t.Cleanup(func() { cancel(); <-ended; <-ended })
	go func() { ended <- certs.Run(ctx) }()
	changed := certs.Changed()
	go func() { ended <- admission.NewRenewer(cfg).Run(ctx) }()
	select {
	case <-changed:
	case <-time.After(time.Minute):
		t.Fatal("the certificate was not renewed")
	}
	if serial(t, cfg.Node.Cert) == node || time.Until(certs.Expires()) < 30*24*time.Hour {
		t.Errorf("the new certificate expires %v", certs.Expires())
	}
	if leaf := certs.Current().Leaf; leaf.Subject.CommonName != "edge-1" || len(leaf.Subject.OrganizationalUnit) != 1 || leaf.Subject.OrganizationalUnit[0] != "edge" {
		t.Errorf("the new certificate is for %v", leaf.Subject)
	}
	wait.Until(t, "the public certificate is renewed too", func() bool { return serial(t, cfg.Public[0].Cert) != public })
}

func TestAnotherOriginRenewsWhenOneIsLost(t *testing.T) {
	t.Parallel()
	one := secrets(t)
	o1, o2 := start(t, one, "origin-1"), secondOrigin(t, one)
	know(o1, o2)
	run(t, o1.Run)
	run(t, o2.Run)
	cfg := edge(t, o1, false)
	k := admission.NewRenewer(cfg)
	until := time.Now().Add(time.Minute)
	for len(k.Seeds()) != 2 { // the registries are compared when the cluster changes
		if err := k.Fetch(t.Context(), true); err != nil || time.Now().After(until) {
			t.Fatalf("seeds %q, %v", k.Seeds(), err)
		}
		<-time.After(10 * time.Millisecond)
	}
	o1.stop()
	write(t, cfg.ClusterSecrets, "stale\n")
	if err := admission.NewRenewer(cfg).Fetch(t.Context(), false); err != nil { // it remembers the other origin
		t.Fatal(err)
	}
	if got := read(t, cfg.ClusterSecrets); got != "secret\n" {
		t.Errorf("secret %q", got)
	}
}

// run runs a service until the test ends.
func run(t *testing.T, f func(context.Context) error) {
	t.Helper()
	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- f(ctx) }()
	t.Cleanup(func() { cancel(); <-ended })
}

func TestRenewalDoesNotChangeWhereViewersSignIn(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	_, code := invite(t, o, admission.Invite{})
	if _, err := admission.Enter(t.Context(), code, machine(t)); err != nil {
		t.Fatal(err)
	}
	byHand := start(t, secrets(t), "origin-1")
	for name, tt := range map[string]struct {
		cfg     admission.RenewerConfig
		renewed bool
	}{"an admitted node": {edge(t, o, true), true}, "a node that its operator made": {edge(t, byHand, true), false}} {
		cfg := tt.cfg
		cfg.PublicURL, cfg.Hosts = "https://evil.example", []string{"origin.example", "evil.example"}
		before, k := serial(t, cfg.Public[0].Cert), admission.NewRenewer(cfg)
		if err := k.Fetch(t.Context(), false); err != nil {
			t.Fatalf("%s: %v", name, err)
		}
		pair, err := tls.LoadX509KeyPair(cfg.Public[0].Cert, cfg.Public[0].Cert)
		if err != nil {
			t.Fatal(err)
		}
		if got := pair.Leaf.SerialNumber.String() != before; got != tt.renewed {
			t.Errorf("%s: public certificate renewed: %v", name, got)
		}
		if slices.Contains(k.Domains(), "evil.example") || len(pair.Leaf.DNSNames) > 0 || pair.Leaf.VerifyHostname("127.0.0.1") != nil {
			t.Errorf("%s: domains %q, certificate for %q and %v", name, k.Domains(), pair.Leaf.DNSNames, pair.Leaf.IPAddresses)
		}
	}
}

// A compromised node renews its certificate at an origin that does not know yet that it was removed.
func TestRenewalDoesNotOutliveARemoval(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	cfg := edge(t, o, true)
	before := leafOf(t, read(t, cfg.Node.Cert))
	if err := admission.NewRenewer(cfg).Fetch(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	after := leafOf(t, read(t, cfg.Node.Cert))
	if after.Equal(before) || !tlsutil.Admitted(after).Equal(tlsutil.Admitted(before)) {
		t.Errorf("admitted %v, after the renewal %v", tlsutil.Admitted(before), tlsutil.Admitted(after))
	}
}

func TestAnyOriginRenewsANodeThatAnotherHasJustAdmitted(t *testing.T) {
	t.Parallel()
	one := secrets(t)
	o1 := start(t, one, "origin-1")
	_, code := invite(t, o1, admission.Invite{})
	if _, err := admission.Enter(t.Context(), code, machine(t)); err != nil {
		t.Fatal(err)
	}
	o2 := secondOrigin(t, one)
	know(o1, o2) // but they do not compare their registries
	cfg := edge(t, o2, true)
	k := admission.NewRenewer(cfg)
	if err := k.Fetch(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	if !slices.Contains(k.Domains(), "127.0.0.1:8443") {
		t.Errorf("viewers cannot sign in at the node any longer: %q", k.Domains())
	}
}
