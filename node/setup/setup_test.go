package setup

import (
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

func write(t *testing.T, name, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), name)
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

func TestInitMakesAWorkingConfiguration(t *testing.T) {
	dir := t.TempDir()
	o := cli.InitOptions{NodeOptions: cli.NodeOptions{DataDir: dir, Name: "origin-1", Region: "eu-west", Ports: 20000, Advertise: "203.0.113.7",
		Environ: []string{"STREAMGATE_LOG_LEVEL=debug", "STREAMGATE_SERVER=https://x"}},
		Zone: "Video.example.", Chains: write(t, "chains.yaml", "chains:\n  - {id: 1, rpc: [https://eth.example/key]}\n")}
	n, err := Init(t.Context(), o)
	if err != nil {
		t.Fatal(err)
	}
	if n.Server != "https://origin-1.video.example:20000" || !strings.HasPrefix(n.DS, "video.example. IN DS ") {
		t.Errorf("got %+v", n)
	}
	c, err := conf.Load(n.Config, nil, nil)
	if err != nil {
		t.Fatal(err)
	}
	if want := []model.Role{model.OriginRole, model.WatcherRole, model.DNSRole}; !slices.Equal(c.Roles, want) {
		t.Errorf("roles %v, want %v", c.Roles, want)
	}
	if c.Origin.AuditKeep != conf.DefaultAuditKeep {
		t.Errorf("origin.audit_keep is %q", c.Origin.AuditKeep)
	}
	if c.Log.Level != "debug" || c.DNS.Addr != ":20002" || c.Chains[0].RPC[0] != "https://eth.example/key" || !slices.Equal(c.Origin.LoginDomains, []string{"*.video.example"}) {
		t.Errorf("configuration %+v", c)
	}
	for _, f := range []tlsutil.Files{{Cert: c.Cluster.TLS.Cert, Key: c.Cluster.TLS.Key, CA: c.Cluster.TLS.CA}, {Cert: c.Origin.TLS.Cert, Key: c.Origin.TLS.Key}} {
		if _, err := tlsutil.Load(f); err != nil {
			t.Error(err)
		}
	}
	secret, err := os.ReadFile(c.Cluster.CAKey)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := Init(t.Context(), o); err == nil || !strings.Contains(err.Error(), "has a node already") {
		t.Errorf("a second cluster in the same place: %v", err)
	}
	if now, err := os.ReadFile(c.Cluster.CAKey); err != nil || string(now) != string(secret) {
		t.Error("the CA's key has changed")
	}
}

func TestInitRefusesBadInput(t *testing.T) {
	for says, set := range map[string]func(*cli.InitOptions){
		"want 1 to 63 characters": func(o *cli.InitOptions) { o.Name = "Origin 1" },
		"want a domain":           func(o *cli.InitOptions) { o.Zone = "no zone" },
		"want a URL":              func(o *cli.InitOptions) { o.PublicURL = "http://origin.example" },
		"lists no chain":          func(o *cli.InitOptions) { o.Chains = write(t, "empty.yaml", "") },
		"unknown setting":         func(o *cli.InitOptions) { o.Chains = write(t, "wrong.yaml", "chain: 1") },
		"--geoip":                 func(o *cli.InitOptions) { o.GeoIPFiles = []string{"/nowhere.mmdb"} },
		"node.location":           func(o *cli.InitOptions) { o.Location = "north" },
		"advertise_host":          func(o *cli.InitOptions) { o.Advertise = "0.0.0.0" },
	} {
		dir := t.TempDir()
		o := cli.InitOptions{NodeOptions: cli.NodeOptions{DataDir: dir, Name: "origin-1", Region: "eu-west", Advertise: "203.0.113.7"}}
		set(&o)
		if _, err := Init(t.Context(), o); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("got %v, want %q", err, says)
		}
		if left, err := os.ReadDir(dir); err != nil || len(left) > 0 {
			t.Errorf("%s: files were left behind: %v", says, left)
		}
	}
}

// The service sees no home folders, where people download databases.
func TestDatabaseMustBeWhereTheServiceReadsIt(t *testing.T) {
	f, err := os.CreateTemp("/tmp", "*.mmdb")
	if err != nil {
		t.Fatal(err)
	}
	f.Close()
	defer os.Remove(f.Name())
	c := conf.Default()
	if err := apply(&c, cli.NodeOptions{GeoIPFiles: []string{f.Name()}}); err == nil || !strings.Contains(err.Error(), "copy the file to /var/lib/streamgate") {
		t.Errorf("got %v", err)
	}
	if hiddenFromService("/var/lib/streamgate/places.mmdb") {
		t.Error("the service's own folder is refused")
	}
}

// Ubuntu's systemd-resolved uses port 53 at 127.0.0.53.
func TestDNSServerUsesItsOwnAddressIfThePortIsTaken(t *testing.T) {
	other, err := net.ListenPacket("udp", "127.0.0.53:0")
	if err != nil {
		t.Fatal(err)
	}
	defer other.Close()
	port := other.LocalAddr().(*net.UDPAddr).Port
	own := func(a string) func() (netip.Addr, error) {
		return func() (netip.Addr, error) { return netip.ParseAddr(a) }
	}
	if got := dnsHost(port, own("127.0.0.2")); got != "127.0.0.2" {
		t.Errorf("taken elsewhere: got %q", got)
	}
	if got := dnsHost(port, own("127.0.0.53")); got != "" {
		t.Errorf("taken at the machine's address: got %q", got)
	}
	other.Close()
	if got := dnsHost(port, own("127.0.0.2")); got != "" {
		t.Errorf("free: got %q", got)
	}
}

func TestJoiningOriginInheritsAuditRetention(t *testing.T) {
	f, err := FilesIn(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	for _, keep := range []conf.Retention{conf.DefaultAuditKeep, "forever", ""} {
		b := admission.Bundle{Seeds: []string{"127.0.0.1:7946"}, Origins: []string{"127.0.0.1:7948"}, Welcome: &admission.Welcome{Name: "origin-2", Region: "eu",
			Roles: []model.Role{model.OriginRole}, Address: "127.0.0.1", PublicURL: "https://localhost:20000", OriginURL: "https://localhost:20000", AuditKeep: string(keep)}}
		if c, err := f.joinedConfig(b, cli.JoinOptions{}, portsFrom(20000)); err != nil || c.Origin.AuditKeep != keep {
			t.Errorf("got %q, want %q: %v", c.Origin.AuditKeep, keep, err)
		}
	}
}

func TestPodDoesNotStoreItsVariables(t *testing.T) {
	n, err := Init(t.Context(), cli.InitOptions{NodeOptions: cli.NodeOptions{DataDir: t.TempDir(), Name: "origin-1", Region: "eu", Advertise: "203.0.113.7",
		Serve: true, Environ: []string{"KUBERNETES_SERVICE_HOST=10.96.0.1", "STREAMGATE_LOG_LEVEL=debug"}}})
	if err != nil {
		t.Fatal(err)
	}
	stored, err := conf.Load(n.Config, nil, nil)
	if err != nil || n.Conf.Log.Level != "debug" || stored.Log.Level != "info" {
		t.Errorf("runs with %q, stored %q: %v", n.Conf.Log.Level, stored.Log.Level, err)
	}
}

func TestJoinFindsMistakesBeforeItUsesTheCode(t *testing.T) {
	code := admission.Code{Invitation: "0102030405", Secret: make([]byte, 20), Origins: []string{"127.0.0.1:1"}}.String()
	for says, set := range map[string]func(*cli.JoinOptions){
		"--chains":               func(o *cli.JoinOptions) { o.Chains = write(t, "wrong.yaml", "chain: 1") },
		"--geoip":                func(o *cli.JoinOptions) { o.GeoIPFiles = []string{"/nowhere.mmdb"} },
		"--location":             func(o *cli.JoinOptions) { o.Location = "north" },
		"STREAMGATE_EDGE_WEIGHT": func(o *cli.JoinOptions) { o.Environ = []string{"STREAMGATE_EDGE_WEIGHT=heavy"} },
	} {
		o := cli.JoinOptions{NodeOptions: cli.NodeOptions{DataDir: t.TempDir()}, Code: code}
		set(&o)
		if _, err := Join(t.Context(), o); err == nil || !strings.Contains(err.Error(), says) {
			t.Errorf("got %v, want %q", err, says)
		}
	}
}

func TestJoinStoresTheChainsOfItsFlag(t *testing.T) {
	f, err := FilesIn(t.TempDir())
	if err != nil {
		t.Fatal(err)
	}
	b := admission.Bundle{Seeds: []string{"127.0.0.1:7946"}, Origins: []string{"127.0.0.1:7948"}, Welcome: &admission.Welcome{Name: "edge-1", Region: "eu",
		Roles: []model.Role{model.EdgeRole}, Address: "127.0.0.1", PublicURL: "https://localhost:20001"}}
	c, err := f.joinedConfig(b, cli.JoinOptions{Chains: write(t, "chains.yaml", "chains: [{id: 10}]")}, portsFrom(20000))
	if err != nil || len(c.Chains) != 1 || c.Chains[0].ID != 10 {
		t.Errorf("chains %+v: %v", c.Chains, err)
	}
}
