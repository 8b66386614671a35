package tlsutil_test

import (
	"crypto/tls"
	"crypto/x509"
	"net"
	"os"
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

func authority(t *testing.T) *tlsutil.Authority {
	t.Helper()
	a, err := tlsutil.NewAuthority(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func node(t *testing.T, a *tlsutil.Authority, name model.NodeName, roles ...model.Role) *tlsutil.Certs {
	t.Helper()
	f, err := a.Node(name, roles)
	if err != nil {
		t.Fatal(err)
	}
	c, err := tlsutil.Load(f)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// handshake connects client and server over a pipe and returns the server's state.
func handshake(t *testing.T, server, client *tls.Config) (tls.ConnectionState, error) {
	t.Helper()
	a, b := net.Pipe()
	defer a.Close()
	defer b.Close()
	go func() {
		c := tls.Client(b, client)
		_ = c.Handshake()
		_, _ = c.Read(make([]byte, 1)) // reads the server's alert, which would block otherwise
	}()
	s := tls.Server(a, server)
	err := s.Handshake()
	return s.ConnectionState(), err
}

func TestServerSeesNameAndRolesOfTheClient(t *testing.T) {
	a := authority(t)
	state, err := handshake(t, node(t, a, "origin-1", model.OriginRole).Server(), node(t, a, "edge-1", model.EdgeRole).Client())
	if err != nil {
		t.Fatal(err)
	}
	if got := tlsutil.PeerName(&state); got != "edge-1" {
		t.Fatalf("peer %q", got)
	}
	if !tlsutil.PeerHas(&state, model.EdgeRole) || tlsutil.PeerHas(&state, model.OriginRole) {
		t.Fatal("roles are wrong")
	}
}

func TestClientsWithoutANodeCertificateAreRejected(t *testing.T) {
	a := authority(t)
	server := node(t, a, "origin-1", model.OriginRole).Server()
	public, err := a.Public("edge-1", "localhost")
	if err != nil {
		t.Fatal(err)
	}
	pair, err := tls.LoadX509KeyPair(public.Cert, public.Key)
	if err != nil {
		t.Fatal(err)
	}
	pem, err := os.ReadFile(a.CAFile())
	if err != nil {
		t.Fatal(err)
	}
	pool := x509.NewCertPool()
	pool.AppendCertsFromPEM(pem)
	cases := map[string]*tls.Config{
		"no certificate":     {RootCAs: pool, ServerName: tlsutil.NodeServerName},
		"another CA":         node(t, authority(t), "edge-1", model.EdgeRole).Client(),
		"public certificate": {RootCAs: pool, ServerName: tlsutil.NodeServerName, Certificates: []tls.Certificate{pair}},
	}
	for name, client := range cases {
		t.Run(name, func(t *testing.T) {
			client.InsecureSkipVerify, client.VerifyConnection = true, nil // only the server is tested
			if state, err := handshake(t, server, client); err == nil {
				t.Fatalf("accepted as %q", tlsutil.PeerName(&state))
			}
		})
	}
}

func TestClientOfRejectsNodesWithoutTheRole(t *testing.T) {
	a := authority(t)
	client := node(t, a, "edge-1", model.EdgeRole)
	for role, want := range map[model.Role]bool{model.OriginRole: true, model.EdgeRole: false} {
		server := node(t, a, "other-1", role)
		c, s := net.Pipe()
		defer c.Close()
		defer s.Close()
		go func() {
			srv := tls.Server(s, server.Server())
			_ = srv.Handshake()
			_, _ = srv.Read(make([]byte, 1))
		}()
		if err := tls.Client(c, client.ClientOf(model.OriginRole)).Handshake(); (err == nil) != want {
			t.Errorf("%s: %v", role, err)
		}
	}
}

func TestSecondCertificateIsForNamesThatTheFirstLacks(t *testing.T) {
	a := authority(t)
	load := func(name string, hosts ...string) *tlsutil.Certs {
		f, err := a.Public(name, hosts...)
		if err != nil {
			t.Fatal(err)
		}
		c, err := tlsutil.Load(f)
		if err != nil {
			t.Fatal(err)
		}
		return c
	}
	first, second := load("first", "origin.example", "both.example"), load("second", "localhost", "127.0.0.1", "both.example")
	l, err := tls.Listen("tcp", "127.0.0.1:0", first.PublicWith(second))
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			_ = c.(*tls.Conn).Handshake()
			c.Close()
		}
	}()
	for name, want := range map[string]*tlsutil.Certs{"origin.example": first, "both.example": first, "other.example": first, "localhost": second, "127.0.0.1": second} {
		c, err := tls.Dial("tcp", l.Addr().String(), &tls.Config{ServerName: name, InsecureSkipVerify: true})
		if err != nil {
			t.Fatal(err)
		}
		if !c.ConnectionState().PeerCertificates[0].Equal(want.Current().Leaf) {
			t.Errorf("%s: wrong certificate", name)
		}
		c.Close()
	}
}
