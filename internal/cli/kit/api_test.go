package kit

import (
	"crypto/tls"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

// Commands on the origin's machine need no flags, even if its public name leads elsewhere.
func TestCommandsFindTheOriginOfThisMachine(t *testing.T) {
	dir := t.TempDir()
	ca, err := tlsutil.NewAuthority(dir)
	if err != nil {
		t.Fatal(err)
	}
	files, err := ca.Public("origin", "origin.invalid")
	if err != nil {
		t.Fatal(err)
	}
	pair, err := tls.LoadX509KeyPair(files.Cert, files.Key)
	if err != nil {
		t.Fatal(err)
	}
	srv := httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Host != "origin.invalid" || r.Header.Get("Authorization") != "Bearer secret" {
			http.Error(w, r.Host, http.StatusUnauthorized)
		}
	}))
	srv.TLS = &tls.Config{Certificates: []tls.Certificate{pair}}
	srv.StartTLS()
	defer srv.Close()
	token := filepath.Join(dir, "admin.token")
	if err := os.WriteFile(token, []byte("secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	c := conf.Default()
	c.Node.Name, c.Roles = "origin-1", []model.Role{model.OriginRole}
	c.Cluster.Bootstrap, c.Cluster.GossipKey, c.Cluster.Secret = true, "x", "x"
	c.Cluster.TLS = conf.TLS{Cert: "x", Key: "x", CA: ca.CAFile()}
	c.Origin.Addr, c.Origin.PublicURL, c.Origin.AdminTokenFile, c.Origin.MasterKeyFile = srv.Listener.Addr().String(), "https://origin.invalid", token, "x"
	c.Origin.TLS = conf.KeyPair{Cert: "x", Key: "x"}
	b, err := conf.WriteChanged(c)
	if err != nil {
		t.Fatal(err)
	}
	system := filepath.Join(dir, "streamgate.yaml")
	if err := os.WriteFile(system, b, 0o600); err != nil {
		t.Fatal(err)
	}
	cl, err := (&API{System: system}).client()
	if err != nil {
		t.Fatal(err)
	}
	defer cl.CloseIdle()
	if err := cl.Call(t.Context(), "GET", "/v1/nodes", nil, nil); err != nil {
		t.Error(err)
	}
}

func TestCommandsOnAnEdgeSayWhereToRunThem(t *testing.T) {
	c := conf.Default()
	c.Node.Name, c.Roles = "edge-1", []model.Role{model.EdgeRole}
	c.Cluster.Bootstrap, c.Cluster.GossipKey, c.Cluster.Secret = true, "x", "x"
	c.Cluster.TLS, c.Edge.TLS = conf.TLS{Cert: "x", Key: "x", CA: "x"}, conf.KeyPair{Cert: "x", Key: "x"}
	c.Edge.PublicURL = "https://edge.invalid"
	c.Edge.Domains, c.Cluster.Origins = []string{"edge.invalid"}, []string{"origin.invalid:7948"}
	if err := c.Validate(); err != nil {
		t.Fatal(err)
	}

	b, err := conf.WriteChanged(c)
	if err != nil {
		t.Fatal(err)
	}
	system := filepath.Join(t.TempDir(), "streamgate.yaml")
	if err := os.WriteFile(system, b, 0o600); err != nil {
		t.Fatal(err)
	}

	var errs strings.Builder
	(&API{System: system, Err: &errs}).explainDefaultServer()

	if !strings.Contains(errs.String(), "is not an origin") {
		t.Errorf("it says %q", errs.String())
	}
}
