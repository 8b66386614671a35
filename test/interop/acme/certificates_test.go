package acme

import (
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/x509"
	"fmt"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/test/harness"
)

// life of a certificate. A sixth of it is left when a node renews at the latest.
const life = 3 * time.Minute

func TestEdgesGetRenewAndRevokeCertificatesWhileViewersWatch(t *testing.T) {
	program, authority := os.Getenv("STREAMGATE"), os.Getenv("PEBBLE")
	if program == "" || authority == "" {
		t.Skip("run it with make test-acme")
	}
	c := newCluster(t, program)
	p := newPebble(c)
	origin := c.add(p, "origin-1", "127.0.40.1", model.OriginRole, model.DNSRole)
	servers := []*harness.Node{origin, c.add(p, "ns-2", "127.0.40.2", model.DNSRole)}
	edges := []*harness.Node{c.add(p, "edge-1", "127.0.40.11", model.EdgeRole), c.add(p, "edge-2", "127.0.40.12", model.EdgeRole), c.add(p, "edge-3", "127.0.40.13", model.EdgeRole)}
	for _, n := range append(servers, edges...) {
		c.require(c.Launch(n))
	}
	var tr trust
	ca, err := os.ReadFile(c.CA)
	if err != nil {
		t.Fatal(err)
	}
	tr.add(ca)
	leaf := func(n *harness.Node) (*x509.Certificate, error) {
		_, cert, err := tr.get(t.Context(), n, n.Name+"."+zone, "h2", http.MethodGet, "/healthz", "")
		return cert, err
	}
	issued := func(n *harness.Node) (*x509.Certificate, error) {
		cert, err := leaf(n)
		if err == nil && !strings.Contains(cert.Issuer.CommonName, "Pebble") {
			err = fmt.Errorf("certificate is from %q; %s", cert.Issuer.CommonName, health(n))
		}
		return cert, err
	}

	// The authority is down.
	for _, n := range edges {
		c.await(n.Name+" serves with its files", func() error { _, err := leaf(n); return err })
		c.await(n.Name+" says what is wrong", func() error {
			if h := health(n); !strings.Contains(h, "certificate-not-issued: no certificate from the authority: the authority does not answer") {
				return fmt.Errorf("health: %s", h)
			}
			return nil
		})
	}
	t.Log(health(edges[0]))
	viewers := watch(&tr, edges...)

	p.start(authority, servers[0])
	c.await("Pebble's root", func() error {
		root, err := p.get(t.Context(), "/roots/0")
		tr.add(root)
		return err
	})
	first := map[string]*x509.Certificate{}
	begin := time.Now()
	for _, n := range append([]*harness.Node{origin}, edges...) {
		c.await("certificate of "+n.Name, func() (err error) { first[n.Name], err = issued(n); return err })
		t.Logf("%s has a certificate after %v", n.Name, time.Since(begin).Round(time.Second))
	}
	checkCertificates(t, first)
	var pinned trust // as commands on the origin's machine with --ca
	pinned.add(ca)
	if _, _, err := pinned.get(t.Context(), origin, "localhost", "h2", http.MethodGet, "/healthz", ""); err != nil {
		t.Errorf("https://localhost with the cluster's CA: %v", err)
	}

	for _, n := range edges {
		c.await("renewal by "+n.Name, func() error {
			cert, err := issued(n)
			if err == nil && cert.Equal(first[n.Name]) {
				err = fmt.Errorf("still the first certificate; %s", health(n))
			}
			return err
		})
		t.Logf("%s has renewed after %v", n.Name, time.Since(begin).Round(time.Second))
	}

	// The authority is slow: requests wait for some seconds.
	c.require(p.Freeze())
	time.AfterFunc(8*time.Second, func() { _ = p.Thaw() }) // the cleanup reports a crash
	for _, n := range edges {
		old, err := issued(n)
		if err != nil {
			t.Fatal(err)
		}
		at := time.Now()
		if _, _, err := tr.get(t.Context(), origin, "origin-1."+zone, "h2", http.MethodPost, "/v1/nodes/"+n.Name+":replaceCertificate", c.AdminToken); err != nil {
			t.Errorf("replace the certificate of %s: %v", n.Name, err)
		}
		t.Logf("%s has replaced its certificate in %v", n.Name, time.Since(at).Round(time.Millisecond))
		c.await("revocation", func() error { return p.isRevoked(t.Context(), old) })
		if now, err := issued(n); err != nil || now.Equal(old) {
			t.Errorf("%s still uses the revoked certificate (%v)", n.Name, err)
		}
	}
	viewers.end(t)

	// The other challenges prove only the node's own name, which Pebble finds in the zone.
	for i, challenge := range []string{"tls-alpn", "http"} {
		n := edges[i]
		c.require(n.Stop())
		n.Config.ACME.Challenge = challenge
		n.Config.Node.DataDir += "-" + challenge
		c.require(c.Launch(n))
		c.await("certificate by "+challenge, func() error {
			cert, err := issued(n)
			if err == nil && !slices.Equal(cert.DNSNames, []string{n.Name + "." + zone}) {
				err = fmt.Errorf("names %q", cert.DNSNames)
			}
			return err
		})
		t.Logf("%s has a certificate by %s", n.Name, challenge)
	}

	// A removed node gives up its certificate.
	last, err := issued(edges[2])
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := tr.get(t.Context(), origin, "origin-1."+zone, "h2", http.MethodDelete, "/v1/nodes/edge-3", c.AdminToken); err != nil {
		t.Error(err)
	}
	c.await("revocation after the removal", func() error { return p.isRevoked(t.Context(), last) })
}

// checkCertificates checks that each node has its own key, and a set of names that no other has.
func checkCertificates(t *testing.T, all map[string]*x509.Certificate) {
	t.Helper()
	keys := map[string]string{}
	for name, cert := range all {
		want := []string{name + "." + zone}
		if strings.HasPrefix(name, "edge") {
			want = append(want, "watch."+zone)
		}
		slices.Sort(cert.DNSNames)
		if !slices.Equal(cert.DNSNames, want) {
			t.Errorf("%s: names %q, want %q", name, cert.DNSNames, want)
		}
		key, ok := cert.PublicKey.(*ecdsa.PublicKey)
		if !ok || key.Curve != elliptic.P256() {
			t.Errorf("%s: key %T, want ECDSA P-256", name, cert.PublicKey)
			continue
		}
		if other := keys[string(cert.RawSubjectPublicKeyInfo)]; other != "" {
			t.Errorf("%s and %s have the same key", name, other)
		}
		keys[string(cert.RawSubjectPublicKeyInfo)] = name
	}
}
