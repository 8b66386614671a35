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
	"syscall"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

// life of a certificate. A sixth of it is left when a node renews at the latest.
const life = 3 * time.Minute

func TestEdgesGetRenewAndRevokeCertificatesWhileViewersWatch(t *testing.T) {
	program, authority := os.Getenv("STREAMGATE"), os.Getenv("PEBBLE")
	if program == "" || authority == "" {
		t.Skip("run it with make test-acme")
	}
	c := newCluster(t, program, conf.ACME{Directory: directory, Email: "operator@video.test"})
	c.acme.CAFile = c.authority.CAFile()
	origin := c.add("origin-1", "127.0.40.1", model.OriginRole, model.DNSRole)
	servers := []*node{origin, c.add("ns-2", "127.0.40.2", model.DNSRole)}
	edges := []*node{c.add("edge-1", "127.0.40.11", model.EdgeRole), c.add("edge-2", "127.0.40.12", model.EdgeRole), c.add("edge-3", "127.0.40.13", model.EdgeRole)}
	for _, n := range append(servers, edges...) {
		c.start(n)
	}
	var tr trust
	ca, err := os.ReadFile(c.authority.CAFile())
	if err != nil {
		t.Fatal(err)
	}
	tr.add(ca)
	leaf := func(n *node) (*x509.Certificate, error) {
		_, cert, err := tr.get(t.Context(), n, n.name+"."+zone, "h2", http.MethodGet, "/healthz", "")
		return cert, err
	}
	issued := func(n *node) (*x509.Certificate, error) {
		cert, err := leaf(n)
		if err == nil && !strings.Contains(cert.Issuer.CommonName, "Pebble") {
			err = fmt.Errorf("certificate is from %q; %s", cert.Issuer.CommonName, n.health())
		}
		return cert, err
	}

	// The authority is down.
	for _, n := range edges {
		eventually(t, n.name+" serves with its files", func() error { _, err := leaf(n); return err })
		eventually(t, n.name+" says what is wrong", func() error {
			if h := n.health(); !strings.Contains(h, "certificate-not-issued: no certificate from the authority: the authority does not answer") {
				return fmt.Errorf("health: %s", h)
			}
			return nil
		})
	}
	t.Log(edges[0].health())
	viewers := watch(&tr, edges...)

	p := startPebble(t, c, authority, servers[0].ip+":"+dnsPort, life)
	eventually(t, "Pebble's root", func() error {
		root, err := p.get(t.Context(), "/roots/0")
		tr.add(root)
		return err
	})
	first := map[string]*x509.Certificate{}
	begin := time.Now()
	for _, n := range append([]*node{origin}, edges...) {
		eventually(t, "certificate of "+n.name, func() (err error) { first[n.name], err = issued(n); return err })
		t.Logf("%s has a certificate after %v", n.name, time.Since(begin).Round(time.Second))
	}
	checkCertificates(t, first)
	var pinned trust // as commands on the origin's machine with --ca
	pinned.add(ca)
	if _, _, err := pinned.get(t.Context(), origin, "localhost", "h2", http.MethodGet, "/healthz", ""); err != nil {
		t.Errorf("https://localhost with the cluster's CA: %v", err)
	}

	for _, n := range edges {
		eventually(t, "renewal by "+n.name, func() error {
			cert, err := issued(n)
			if err == nil && cert.Equal(first[n.name]) {
				err = fmt.Errorf("still the first certificate; %s", n.health())
			}
			return err
		})
		t.Logf("%s has renewed after %v", n.name, time.Since(begin).Round(time.Second))
	}

	// The authority is slow: requests wait for some seconds.
	p.signal(t, syscall.SIGSTOP)
	time.AfterFunc(8*time.Second, func() { _ = syscall.Kill(p.pid(), syscall.SIGCONT) }) // fails if the test has ended
	for _, n := range edges {
		old, err := issued(n)
		if err != nil {
			t.Fatal(err)
		}
		at := time.Now()
		if _, _, err := tr.get(t.Context(), origin, "origin-1."+zone, "h2", http.MethodPost, "/v1/nodes/"+n.name+":replaceCertificate", c.token()); err != nil {
			t.Errorf("replace the certificate of %s: %v", n.name, err)
		}
		t.Logf("%s has replaced its certificate in %v", n.name, time.Since(at).Round(time.Millisecond))
		eventually(t, "revocation", func() error { return p.isRevoked(t.Context(), old) })
		if now, err := issued(n); err != nil || now.Equal(old) {
			t.Errorf("%s still uses the revoked certificate (%v)", n.name, err)
		}
	}
	viewers.end(t)

	// The other challenges prove only the node's own name, which Pebble finds in the zone.
	for i, challenge := range []string{"tls-alpn", "http"} {
		n := edges[i]
		n.stop()
		n.conf.ACME.Challenge = challenge
		n.conf.Node.DataDir += "-" + challenge
		c.start(n)
		eventually(t, "certificate by "+challenge, func() error {
			cert, err := issued(n)
			if err == nil && !slices.Equal(cert.DNSNames, []string{n.name + "." + zone}) {
				err = fmt.Errorf("names %q", cert.DNSNames)
			}
			return err
		})
		t.Logf("%s has a certificate by %s", n.name, challenge)
	}

	// A removed node gives up its certificate.
	last, err := issued(edges[2])
	if err != nil {
		t.Fatal(err)
	}
	if _, _, err := tr.get(t.Context(), origin, "origin-1."+zone, "h2", http.MethodDelete, "/v1/nodes/edge-3", c.token()); err != nil {
		t.Error(err)
	}
	eventually(t, "revocation after the removal", func() error { return p.isRevoked(t.Context(), last) })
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
