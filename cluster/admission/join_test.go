package admission_test

import (
	"bytes"
	"crypto/rand"
	"crypto/rsa"
	"crypto/x509"
	"encoding/asn1"
	"encoding/json"
	"io"
	"math/big"
	"net/http"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// machine makes the request of a new machine.
func machine(t *testing.T) admission.Request {
	t.Helper()
	request := func() []byte {
		key, err := tlsutil.NewKey()
		if err != nil {
			t.Fatal(err)
		}
		der, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{}, key)
		if err != nil {
			t.Fatal(err)
		}
		return der
	}
	return admission.Request{Certificate: request(), PublicCertificate: request(), Join: &admission.Join{EdgePort: 8443}}
}

func invite(t *testing.T, o *origin, v admission.Invite) (admission.Invitation, admission.Code) {
	t.Helper()
	if v.Roles == nil {
		v.Roles = []model.Role{model.EdgeRole}
	}
	i, code, err := o.Invite(t.Context(), v)
	if err != nil {
		t.Fatal(err)
	}
	code, err = admission.ParseCode(code.String())
	if err != nil {
		t.Fatal(err)
	}
	return i, code
}

func leafOf(t *testing.T, pem string) *x509.Certificate {
	t.Helper()
	all, err := tlsutil.SplitPEM([]byte(pem))
	if err != nil {
		t.Fatal(err)
	}
	return all[0]
}

func TestInvitedMachineJoins(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	_, code := invite(t, o, admission.Invite{Region: "eu-west"})
	b, err := admission.Enter(t.Context(), code, machine(t))
	if err != nil {
		t.Fatal(err)
	}
	leaf := leafOf(t, b.Certificate)
	if leaf.Subject.CommonName != "edge-1" || !slices.Equal(leaf.Subject.OrganizationalUnit, []string{"edge"}) || time.Since(tlsutil.Issued(leaf)) > time.Minute {
		t.Errorf("certificate for %v, issued %v", leaf.Subject, tlsutil.Issued(leaf))
	}
	if w := b.Welcome; w.Name != "edge-1" || w.Region != "eu-west" || w.PublicURL != "https://127.0.0.1:8443" || w.Address != "127.0.0.1" {
		t.Errorf("welcome %+v", w)
	}
	if err := leafOf(t, b.PublicCertificate).VerifyHostname("127.0.0.1"); err != nil {
		t.Error(err)
	}
	if b.GossipKeys != "gossip\n" || b.ClusterSecrets != "secret\n" || !slices.Equal(b.Origins, []string{o.addr}) || !slices.Contains(b.Domains, "127.0.0.1:8443") {
		t.Errorf("bundle %+v", b)
	}
	if b.CAKey != "" || b.Welcome.AdminToken != "" {
		t.Error("an edge got the secrets of origins")
	}
}

func TestCodeWorksOnce(t *testing.T) {
	t.Parallel()
	dir := secrets(t)
	o := start(t, dir, "origin-1")
	i, code := invite(t, o, admission.Invite{})
	first := machine(t)
	got, err := admission.Enter(t.Context(), code, first)
	if err != nil {
		t.Fatal(err)
	}
	// The answer may have been lost, so the same keys get it again.
	again, err := admission.Enter(t.Context(), code, first)
	if err != nil || again.Welcome.Name != got.Welcome.Name {
		t.Fatalf("repeated: %+v, %v", again.Welcome, err)
	}
	o.stop() // it remembers after a restart
	o = start(t, dir, "origin-1")
	code.Origins = []string{o.addr}
	if _, err := admission.Enter(t.Context(), code, machine(t)); fault.KindOf(err) != fault.Forbidden || !strings.Contains(err.Error(), "already used, by edge-1") {
		t.Errorf("another machine: %v", err)
	}
	if all := o.Invitations(); len(all) != 1 || all[0].ID != i.ID || all[0].State(time.Now()) != "used" || all[0].Node != "edge-1" {
		t.Errorf("invitations %+v", all)
	}
}

func TestCodeWorksOnceAtSeveralOrigins(t *testing.T) {
	t.Parallel()
	one := secrets(t)
	o1, o2 := start(t, one, "origin-1"), secondOrigin(t, one)
	know(o1, o2)
	_, code := invite(t, o1, admission.Invite{})
	var wg sync.WaitGroup
	var mu sync.Mutex // guards joined
	joined := 0
	for i := range 8 {
		in, c := machine(t), code
		c.Origins = []string{[]string{o1.addr, o2.addr}[i%2]}
		wg.Go(func() {
			if _, err := admission.Enter(t.Context(), c, in); err == nil {
				mu.Lock()
				defer mu.Unlock()
				joined++
			} else if fault.KindOf(err) != fault.Forbidden {
				t.Error(err)
			}
		})
	}
	wg.Wait()
	if joined != 1 {
		t.Errorf("%d machines joined", joined)
	}
	// The other origin continues alone.
	o1.stop()
	know(o2)
	_, code = invite(t, o2, admission.Invite{})
	code.Origins = []string{o2.addr}
	if b, err := admission.Enter(t.Context(), code, machine(t)); err != nil || b.Welcome.Name != "edge-2" {
		t.Errorf("%+v, %v", b.Welcome, err)
	}
}

// A certificate for a server name of nodes would let an edge pretend to be another node, or an origin that
// admits machines.
func TestNoPublicCertificateForServerNamesOfNodes(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	_, code := invite(t, o, admission.Invite{})
	in := machine(t)
	in.PublicURL, in.Hosts = "https://edge.example", []string{"more.example", "node.streamgate.internal", "join.streamgate.internal.", "streamgate.internal"}
	b, err := admission.Enter(t.Context(), code, in)
	if err != nil {
		t.Fatal(err)
	}
	if names := leafOf(t, b.PublicCertificate).DNSNames; !slices.Equal(names, []string{"edge.example", "more.example"}) {
		t.Errorf("certificate for %v", names)
	}
}

func TestJoiningIsRefused(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1", func(c *admission.Config) { c.Zone = "video.example" })
	o.cluster.set(func() { o.cluster.here["edge-7"] = true })
	other := start(t, secrets(t), "origin-1")
	revoked, revokedCode := invite(t, o, admission.Invite{})
	if _, err := o.Revoke(t.Context(), revoked.ID); err != nil {
		t.Fatal(err)
	}
	_, open := invite(t, o, admission.Invite{Region: "eu-west"})
	wrongSecret := open
	wrongSecret.Secret = bytes.Repeat([]byte{1}, len(open.Secret))
	elsewhere := open
	elsewhere.Origins = []string{other.addr}
	with := func(f func(*admission.Request)) admission.Request { in := machine(t); f(&in); return in }
	for name, tt := range map[string]struct {
		code admission.Code
		in   admission.Request
		says string
	}{
		"revoked":            {revokedCode, machine(t), "was revoked"},
		"wrong secret":       {wrongSecret, machine(t), "does not know this code"},
		"another cluster":    {elsewhere, machine(t), "not an origin of the cluster"},
		"name in use":        {open, with(func(r *admission.Request) { r.Join.Name = "edge-7" }), `named "edge-7" is in the cluster`},
		"name of the origin": {open, with(func(r *admission.Request) { r.Join.Name = "origin-1" }), `named "origin-1" is in the cluster`},
		"bad name":           {open, with(func(r *admission.Request) { r.Join.Name = "Edge 1" }), "want 1 to 63 characters"},
		"another region":     {open, with(func(r *admission.Request) { r.Join.Region = "us-east" }), `for the region "eu-west"`},
		"the origin's host":  {open, with(func(r *admission.Request) { r.PublicURL = "https://origin.example" }), "is the host of origin-1"},
		"name in the zone":   {open, with(func(r *admission.Request) { r.PublicURL = "https://origin-1.video.example" }), "in the zone"},
		"name of nodes":      {open, with(func(r *admission.Request) { r.PublicURL = "https://node.streamgate.internal" }), "reserved"},
		"reserved name":      {open, with(func(r *admission.Request) { r.PublicURL = "https://JOIN.streamgate.internal" }), "reserved"},
		"name of all edges":  {open, with(func(r *admission.Request) { r.Join.Name = "watch" }), "name of all edges"},
		"another build":      {open, with(func(r *admission.Request) { r.Join.Built = []model.Role{model.WatcherRole} }), "does not have"},
		"huge key":           {open, with(func(r *admission.Request) { r.Certificate = hugeRequest(t) }), "limit 8192"},
		"not HTTPS":          {open, with(func(r *admission.Request) { r.PublicURL = "http://edge.example" }), "want a URL"},
	} {
		if _, err := admission.Enter(t.Context(), tt.code, tt.in); err == nil || !strings.Contains(err.Error(), tt.says) {
			t.Errorf("%s: got %v, want %q", name, err, tt.says)
		}
	}
}

// hugeRequest is a certificate request with a key whose signatures take long to check.
func hugeRequest(t *testing.T) []byte {
	t.Helper()
	small, err := rsa.GenerateKey(rand.Reader, 2048)
	if err != nil {
		t.Fatal(err)
	}
	signed, err := x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{}, small)
	if err != nil {
		t.Fatal(err)
	}
	var csr struct {
		Info struct {
			Version    int
			Subject    asn1.RawValue
			Key        asn1.RawValue
			Attributes asn1.RawValue
		}
		Algorithm asn1.RawValue
		Signature asn1.BitString
	}
	if _, err := asn1.Unmarshal(signed, &csr); err != nil {
		t.Fatal(err)
	}
	n := new(big.Int).SetBit(big.NewInt(1), 60_000, 1)
	if csr.Info.Key.FullBytes, err = x509.MarshalPKIXPublicKey(&rsa.PublicKey{N: n, E: 65537}); err != nil {
		t.Fatal(err)
	}
	der, err := asn1.Marshal(csr)
	if err != nil {
		t.Fatal(err)
	}
	return der
}

func TestUsedCodeDoesNotReadmitARemovedMachine(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	_, code := invite(t, o, admission.Invite{})
	in := machine(t)
	if _, err := admission.Enter(t.Context(), code, in); err != nil {
		t.Fatal(err)
	}
	o.cluster.set(func() { o.cluster.removed["edge-1"] = time.Now() })
	for range 2 { // also once the name has a new owner
		if b, err := admission.Enter(t.Context(), code, in); fault.KindOf(err) != fault.Forbidden || !strings.Contains(err.Error(), "was removed") {
			t.Fatalf("got %+v, %v", b.Welcome, err)
		}
		_, other := invite(t, o, admission.Invite{})
		if _, err := admission.Enter(t.Context(), other, machine(t)); err != nil {
			t.Fatal(err)
		}
	}
}

func TestNameIsFreeAfterRemoval(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	_, code := invite(t, o, admission.Invite{Name: "edge-1"})
	if _, err := admission.Enter(t.Context(), code, machine(t)); err != nil {
		t.Fatal(err)
	}
	if _, _, err := o.Invite(t.Context(), admission.Invite{Roles: []model.Role{model.EdgeRole}, Name: "edge-1"}); fault.KindOf(err) != fault.Conflict {
		t.Fatalf("invited a second edge-1: %v", err)
	}
	removed := time.Now()
	o.cluster.set(func() { o.cluster.removed["edge-1"] = removed })
	_, code = invite(t, o, admission.Invite{Name: "edge-1"})
	b, err := admission.Enter(t.Context(), code, machine(t))
	if err != nil {
		t.Fatal(err)
	}
	if at := tlsutil.Admitted(leafOf(t, b.Certificate)); !at.After(removed) {
		t.Errorf("the new certificate is from %v, the removal from %v", at, removed)
	}
}

func TestOnlyWatchersGetProvidersAndOnlyOriginsGetTheCA(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1", func(c *admission.Config) {
		c.Chains = "chains:\n  - {id: 1, name: Ethereum, rpc: [https://rpc.example/key]}\n"
	})
	for role, want := range map[model.Role][2]bool{model.EdgeRole: {false, false}, model.WatcherRole: {true, false}, model.OriginRole: {false, true}} {
		_, code := invite(t, o, admission.Invite{Roles: []model.Role{role}})
		b, err := admission.Enter(t.Context(), code, machine(t))
		if err != nil {
			t.Fatalf("%s: %v", role, err)
		}
		if !strings.Contains(b.Welcome.Chains, "Ethereum") || strings.Contains(b.Welcome.Chains, "rpc.example") != want[0] {
			t.Errorf("%s got chains %q", role, b.Welcome.Chains)
		}
		if (b.CAKey != "") != want[1] || (b.Welcome.AdminToken != "") != want[1] {
			t.Errorf("%s got the CA's key: %v, the token: %v", role, b.CAKey != "", b.Welcome.AdminToken != "")
		}
	}
}

func TestStrangersOnlyReachJoin(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	c := clientWithout(admission.JoinServerName)
	for path, want := range map[string]int{"/admission/join": http.StatusBadRequest, "/admission/renew": http.StatusNotFound, "/admission/records": http.StatusNotFound, "/blobs/x": http.StatusNotFound} {
		resp, err := c.Post("https://"+o.addr+path, "application/json", strings.NewReader("{}"))
		if err != nil {
			t.Fatal(err)
		}
		resp.Body.Close()
		if resp.StatusCode != want || resp.ProtoMajor != 1 || !resp.Close {
			t.Errorf("%s: %s over %s", path, resp.Status, resp.Proto)
		}
	}
	big, err := json.Marshal(admission.Request{Certificate: make([]byte, 64<<10)})
	if err != nil {
		t.Fatal(err)
	}
	if resp, err := c.Post("https://"+o.addr+"/admission/join", "application/json", bytes.NewReader(big)); err == nil {
		body, _ := io.ReadAll(resp.Body)
		resp.Body.Close()
		if resp.StatusCode != http.StatusBadRequest {
			t.Errorf("large request: %s %s", resp.Status, body)
		}
	}
	if resp, err := clientWithout(tlsutil.NodeServerName).Get("https://" + o.addr + "/blobs/x"); err == nil {
		resp.Body.Close()
		t.Errorf("a client without certificate got %s", resp.Status)
	}
}

// secondOrigin starts an origin with a copy of the first one's secrets.
func secondOrigin(t *testing.T, one string) *origin {
	t.Helper()
	two := t.TempDir()
	for _, f := range []string{"ca.pem", "ca.key", "gossip.key", "cluster.secret", "admin.token"} {
		write(t, filepath.Join(two, f), read(t, filepath.Join(one, f)))
	}
	certify(t, two, "origin-2")
	return start(t, two, "origin-2")
}
