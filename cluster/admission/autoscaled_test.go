package admission_test

import (
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

func TestReusableCodeAdmitsEdgesUntilOneIsRemoved(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	_, code := invite(t, o, admission.Invite{Reusable: true})
	for _, want := range []model.NodeName{"edge-1", "edge-2"} {
		b, err := admission.Enter(t.Context(), code, machine(t))
		if err != nil || b.Welcome.Name != want || b.GossipKeys == "" || b.CAKey != "" {
			t.Fatalf("want %s with an edge's secrets, got %+v: %v", want, b.Welcome, err)
		}
	}
	o.cluster.set(func() { o.cluster.removed["edge-1"] = time.Now() })
	_, single := invite(t, o, admission.Invite{Name: "edge-1"}) // replaces the record of the removed node
	if _, err := admission.Enter(t.Context(), single, machine(t)); err != nil {
		t.Fatal(err)
	}
	if _, err := admission.Enter(t.Context(), code, machine(t)); err == nil || !strings.Contains(err.Error(), "was revoked") {
		t.Errorf("the removed machine with new keys: %v", err)
	}
}

// expired joins a node in eu-west whose certificate expires at once, and returns its files.
func expired(t *testing.T, o *origin, role model.Role) admission.RenewerConfig {
	t.Helper()
	_, code := invite(t, o, admission.Invite{Roles: []model.Role{role}, Region: "eu-west"})
	key, err := tlsutil.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	in := machine(t)
	if in.Certificate, err = x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{}, key); err != nil {
		t.Fatal(err)
	}
	o.Life = -time.Minute
	b, err := admission.Enter(t.Context(), code, in)
	if err != nil {
		t.Fatal(err)
	}
	o.Life = admission.CertificateLife
	private, err := tlsutil.KeyPEM(key)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	file := func(name string) string { return filepath.Join(dir, name) }
	write(t, file("ca.pem"), b.CA)
	write(t, file("node.pem"), b.Certificate+string(private))
	return admission.RenewerConfig{Node: tlsutil.Files{Cert: file("node.pem"), Key: file("node.pem"), CA: file("ca.pem")},
		GossipKeys: file("gossip.key"), Memory: file("admission.json"), Origins: []string{o.addr}, Log: zap.NewNop()}
}

func TestExpiredEdgeIsReadmittedWhileAReusableCodeIsOpen(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	watcher, sleeper := expired(t, o, model.WatcherRole), expired(t, o, model.EdgeRole)
	refused := func(why string, cfg admission.RenewerConfig) {
		t.Helper()
		if err := admission.NewRenewer(cfg).Fetch(t.Context(), true); err == nil {
			t.Fatalf("readmitted %s", why)
		}
	}
	refused("without a code", sleeper)
	invite(t, o, admission.Invite{Reusable: true, Region: "us-east"})
	invite(t, o, admission.Invite{Reusable: true, Roles: workers()})
	revoked, _ := invite(t, o, admission.Invite{Reusable: true})
	if _, err := o.Revoke(t.Context(), revoked.ID); err != nil {
		t.Fatal(err)
	}
	refused("with codes that are revoked or for others", sleeper)

	_, code := invite(t, o, admission.Invite{Reusable: true, Region: "eu-west"})
	if b, err := admission.Enter(t.Context(), code, machine(t)); err != nil || b.Welcome.Name != "edge-2" {
		t.Fatalf("a new machine must not take the name of the sleeping edge: %+v, %v", b.Welcome, err)
	}
	refused("a watcher", watcher)
	refused("another key under the edge's name", func() admission.RenewerConfig {
		other := start(t, secrets(t), "origin-1")
		cfg := expired(t, other, model.EdgeRole)
		write(t, cfg.Node.CA, read(t, cfg.Node.CA)+read(t, sleeper.Node.CA))
		cfg.Origins = sleeper.Origins
		return cfg
	}())
	o.cluster.set(func() { o.cluster.removed["edge-1"] = time.Now() })
	refused("a removed edge", sleeper)
	o.cluster.set(func() { delete(o.cluster.removed, "edge-1") })

	if err := admission.NewRenewer(sleeper).Fetch(t.Context(), true); err != nil {
		t.Fatal(err)
	}
	leaf := leafOf(t, read(t, sleeper.Node.Cert))
	if leaf.Subject.CommonName != "edge-1" || time.Until(leaf.NotAfter) < 24*time.Hour || read(t, sleeper.GossipKeys) != "gossip\n" {
		t.Errorf("certificate for %v until %v", leaf.Subject, leaf.NotAfter)
	}
}

func TestOriginGetsACertificateForItsNewPublicURL(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	cfg := edge(t, o, false)
	cfg.Node, cfg.CAKey, cfg.PublicURL = nodeFiles(o.dir, "origin-1-node"), o.files.CAKey, "https://studio.example"
	public := cfg.Public[0].Cert
	write(t, public, resigned(t, o, public))
	if err := admission.NewRenewer(cfg).Fetch(t.Context(), false); err != nil {
		t.Fatal(err)
	}
	if names := leafOf(t, read(t, public)).DNSNames; !slices.Contains(names, "studio.example") {
		t.Errorf("the certificate is for %q", names)
	}
}

// resigned returns a certificate with its key as if it were issued a minute ago, for a month.
func resigned(t *testing.T, o *origin, file string) string {
	t.Helper()
	pair, err := tls.LoadX509KeyPair(file, file)
	if err != nil {
		t.Fatal(err)
	}
	_, key, _ := strings.Cut(read(t, file), "-----END CERTIFICATE-----\n")
	return string(validFor(t, o, pair.Leaf, time.Minute, 30*24*time.Hour)) + key
}
