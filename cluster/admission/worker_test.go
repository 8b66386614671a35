package admission_test

import (
	"crypto/rand"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/storage/kv"
)

func workers() []model.Role { return []model.Role{model.WorkerRole} }

// noSecrets fails if a bundle has more than a node needs that only transcodes.
func noSecrets(t *testing.T, b admission.Bundle) {
	t.Helper()
	w := *b.Welcome
	allowed := admission.Bundle{Certificate: b.Certificate, CA: b.CA, Origins: b.Origins, SeenFrom: b.SeenFrom,
		Welcome: &admission.Welcome{Name: w.Name, Region: w.Region, Roles: w.Roles, Address: w.Address}}
	if !reflect.DeepEqual(b, allowed) {
		t.Errorf("the bundle has more than a worker needs: %+v, %+v", b, w)
	}
}

func TestWorkerGetsNoSecretsWhenItJoinsAndRenews(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	_, code := invite(t, o, admission.Invite{Roles: workers()})
	key, err := tlsutil.NewKey()
	if err != nil {
		t.Fatal(err)
	}
	in := machine(t)
	if in.Certificate, err = x509.CreateCertificateRequest(rand.Reader, &x509.CertificateRequest{}, key); err != nil {
		t.Fatal(err)
	}
	in.PublicURL = "https://origin.example" // a name that it must not get
	b, err := admission.Enter(t.Context(), code, in)
	if err != nil {
		t.Fatal(err)
	}
	noSecrets(t, b)
	leaf := leafOf(t, b.Certificate)
	if leaf.Subject.CommonName != "worker-1" || len(leaf.DNSNames) > 0 || !slices.Equal(leaf.ExtKeyUsage, []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth}) {
		t.Errorf("certificate for %v, names %q, uses %v", leaf.Subject, leaf.DNSNames, leaf.ExtKeyUsage)
	}

	private, err := tlsutil.KeyPEM(key)
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	file := func(name string) string { return filepath.Join(dir, name) }
	write(t, file("ca.pem"), b.CA)
	write(t, file("node.pem"), string(aged(t, o, []byte(b.Certificate)))+string(private))
	before := serial(t, file("node.pem"))
	k := admission.NewRenewer(admission.RenewerConfig{Node: tlsutil.Files{Cert: file("node.pem"), Key: file("node.pem"), CA: file("ca.pem")},
		GossipKeys: file("gossip.key"), ClusterSecrets: file("cluster.secret"), CAKey: file("ca.key"), Memory: file("admission.json"), Origins: []string{o.addr}, Log: zap.NewNop()})
	for _, starting := range []bool{true, false} {
		if err := k.Fetch(t.Context(), starting); err != nil {
			t.Fatal(err)
		}
	}
	if serial(t, file("node.pem")) == before {
		t.Error("the certificate was not renewed")
	}
	if got := k.OriginAddresses(); !slices.Equal(got, []string{o.addr}) {
		t.Errorf("origins %q", got)
	}
	all, err := os.ReadDir(dir)
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range all {
		if !slices.Contains([]string{"ca.pem", "node.pem", "admission.json"}, f.Name()) {
			t.Errorf("the renewal made %s", f.Name())
		}
	}
}

func TestReusableCodeAdmitsWorkersUntilItIsRevoked(t *testing.T) {
	t.Parallel()
	one := secrets(t)
	o, other := start(t, one, "origin-1"), secondOrigin(t, one)
	know(o, other)
	made, code := invite(t, o, admission.Invite{Roles: workers(), Reusable: true, TTL: 365 * 24 * time.Hour})
	first := machine(t)
	for i, in := range []admission.Request{first, machine(t), first} { // the last answer may have been lost
		code.Origins = []string{[]string{o.addr, other.addr}[i%2]}
		b, err := admission.Enter(t.Context(), code, in)
		if err != nil {
			t.Fatal(err)
		}
		if want := []model.NodeName{"worker-1", "worker-2", "worker-1"}[i]; b.Welcome.Name != want {
			t.Errorf("machine %d is %s, want %s", i, b.Welcome.Name, want)
		}
		noSecrets(t, b)
		if left := time.Until(leafOf(t, b.Certificate).NotAfter); left > 11*24*time.Hour {
			t.Errorf("the certificate of a temporary node is valid for %v", left)
		}
	}
	if !o.OnlyTranscodes("worker-2") || o.OnlyTranscodes("origin-1") {
		t.Error("the origin does not know who only transcodes")
	}
	o.cluster.set(func() { o.cluster.removed["worker-1"] = time.Now() })
	code.Origins = []string{o.addr}
	if _, err := admission.Enter(t.Context(), code, first); fault.KindOf(err) != fault.Forbidden || !strings.Contains(err.Error(), "was removed") {
		t.Errorf("a removed machine: %v", err)
	}
	if all := o.Invitations(); len(all) != 1 || all[0].State(time.Now()) != "open" {
		t.Errorf("invitations %+v", all)
	}
	if _, err := o.Revoke(t.Context(), made.ID); err != nil {
		t.Fatal(err)
	}
	if _, err := admission.Enter(t.Context(), code, machine(t)); fault.KindOf(err) != fault.Forbidden || !strings.Contains(err.Error(), "was revoked") {
		t.Errorf("after the code was revoked: %v", err)
	}
}

func TestOnlyCodesForWorkersAndEdgesAreReusable(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	for name, v := range map[string]admission.Invite{
		"watcher":              {Roles: []model.Role{model.WatcherRole}, Reusable: true},
		"edge with DNS":        {Roles: []model.Role{model.EdgeRole, model.DNSRole}, Reusable: true},
		"edge that transcodes": {Roles: []model.Role{model.EdgeRole, model.WorkerRole}, Reusable: true},
		"with a name":          {Roles: workers(), Name: "worker-7", Reusable: true},
		"for ever":             {Roles: workers(), TTL: 9000 * time.Hour, Reusable: true},
		"once, for a year":     {Roles: workers(), TTL: 8760 * time.Hour},
		"origin":               {Roles: []model.Role{model.OriginRole, model.WorkerRole}},
	} {
		if _, _, err := o.Invite(t.Context(), v); fault.KindOf(err) != fault.Invalid {
			t.Errorf("%s: %v, want Invalid", name, err)
		}
	}
}

func TestReusableCodeDoesNotGiveAnEdgeItsSecretsAgain(t *testing.T) {
	t.Parallel()
	o := start(t, secrets(t), "origin-1")
	in := machine(t)
	for _, v := range []admission.Invite{{Roles: []model.Role{model.EdgeRole}}, {Roles: []model.Role{model.EdgeRole}, Reusable: true}, {Roles: workers(), Reusable: true}} {
		_, code := invite(t, o, v)
		b, err := admission.Enter(t.Context(), code, in)
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(b.Welcome.Roles, v.Roles) {
			t.Errorf("a code for %v admits %s as %v", v.Roles, b.Welcome.Name, b.Welcome.Roles)
		}
		if model.OnlyTranscodes(v.Roles) {
			noSecrets(t, b)
		}
	}
}

func TestReusableCodesLeaveRoomForOtherNodes(t *testing.T) {
	t.Parallel()
	dir := secrets(t)
	db, err := kv.Open(kv.Config{Dir: filepath.Join(dir, "db")})
	if err != nil {
		t.Fatal(err)
	}
	var names, nodes [][]byte
	for i := range 3000 {
		n := admission.Node{Name: model.NodeName(fmt.Sprintf("worker-%d", i+1)), Roles: workers(), Temporary: true, ExpiresAt: time.Now().Add(time.Hour).UnixMilli()}
		row, err := json.Marshal(n)
		if err != nil {
			t.Fatal(err)
		}
		names, nodes = append(names, []byte("node/"+n.Name)), append(nodes, row)
	}
	if err := errors.Join(db.Bucket("admission").PutAll(names, nodes), db.Close()); err != nil {
		t.Fatal(err)
	}
	o := start(t, dir, "origin-1")
	_, code := invite(t, o, admission.Invite{Roles: workers(), Reusable: true})
	if _, err := admission.Enter(t.Context(), code, machine(t)); fault.KindOf(err) != fault.TooLarge {
		t.Errorf("one more worker: %v", err)
	}
	_, code = invite(t, o, admission.Invite{Roles: []model.Role{model.EdgeRole}})
	if _, err := admission.Enter(t.Context(), code, machine(t)); err != nil {
		t.Errorf("an edge: %v", err)
	}
}
