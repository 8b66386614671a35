package setup

import (
	"context"
	"fmt"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/cli"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/security/zonekey"
)

// caLife is the lifetime of a cluster's CA.
const caLife = 10 * 365 * 24 * time.Hour

// Init makes the CA, the secrets and the first node of a cluster.
func Init(_ context.Context, o cli.InitOptions) (cli.NewNode, error) {
	f, err := FilesIn(o.DataDir)
	if err != nil {
		return cli.NewNode{}, err
	}
	if err := f.checkFirst(); err != nil {
		return cli.NewNode{}, err
	}

	c, err := firstConfig(f, o)
	if err != nil {
		return cli.NewNode{}, err
	}
	stored := c
	if variablesRecur(o.NodeOptions) {
		o.Environ = nil
		if stored, err = firstConfig(f, o); err != nil {
			return cli.NewNode{}, err
		}
	}

	settings, err := conf.WriteChanged(stored)
	if err != nil {
		return cli.NewNode{}, err
	}
	secrets, err := firstSecrets(&c)
	if err != nil {
		return cli.NewNode{}, err
	}
	if err := f.createFirst(settings, secrets); err != nil {
		return cli.NewNode{}, err
	}
	return f.describe(c)
}

// firstConfig makes the configuration of the first node.
func firstConfig(f Files, o cli.InitOptions) (conf.Config, error) {
	const op = "node/setup.Init"
	// Without chains, the watcher decides gates that list wallets.
	roles := []model.Role{model.OriginRole, model.WatcherRole}
	chains, err := readChains(o.Chains)
	if err != nil {
		return conf.Config{}, err
	}
	zone := strings.ToLower(strings.Trim(o.Zone, "."))
	if zone != "" {
		roles = append(roles, model.DNSRole)
		if !conf.IsZone(zone) {
			return conf.Config{}, fault.At(op, fault.Invalid, "--domain", "%q: want a domain, such as video.example.org", o.Zone)
		}
	}
	address := o.Advertise
	if address == "" {
		a, err := machineAddress()
		if err != nil {
			return conf.Config{}, err
		}
		address = a.String()
	}
	if !model.ValidNodeName(model.NodeName(o.Name)) {
		return conf.Config{}, fault.At(op, fault.Invalid, "--name", "%.80q: want 1 to 63 characters of a-z, 0-9 and -, such as origin-1", o.Name)
	}
	p := portsFrom(o.Ports)
	c := f.base(model.NodeName(o.Name), o.Region, roles, address, p)
	c.Cluster.Bootstrap, c.Cluster.Zone, c.Chains = true, zone, chains
	c.Cluster.Origins = []string{c.Cluster.Advertised(c.Cluster.PeerAddr)}
	if c.Origin.PublicURL = strings.TrimSuffix(o.PublicURL, "/"); o.PublicURL == "" {
		host := address
		if zone != "" {
			host = admission.NodeHost(c.Node.Name, zone)
		}
		c.Origin.PublicURL = admission.HTTPS(host, p.origin)
	}
	_, domain, err := admission.PublicHost(c.Origin.PublicURL)
	if err != nil {
		return c, fault.At(op, fault.Invalid, "--public-url", "%s", fault.Detail(err))
	}
	c.Origin.LoginDomains, c.Origin.AuditKeep = domains(domain, zone), conf.DefaultAuditKeep
	if zone != "" {
		c.DNS.KeyFile = f.secret("zone.key")
	}
	return c, apply(&c, o.NodeOptions)
}

// domains are the hosts where viewers sign in, as far as the configuration has to name them. Nodes
// learn the hosts of the others when they are admitted.
func domains(own, zone string) []string {
	if zone == "" {
		return []string{own}
	}
	if pattern := "*." + zone; !strings.HasSuffix(strings.Split(own, ":")[0], pattern[1:]) {
		return []string{pattern, own}
	}
	return []string{"*." + zone}
}

// readChains reads the chains of a configuration file, none if path is empty.
func readChains(path string) ([]conf.Chain, error) {
	if path == "" {
		return nil, nil
	}
	b, err := os.ReadFile(path)
	if err != nil {
		return nil, fmt.Errorf("--chains: %w", err)
	}
	var c conf.Config
	if text := strings.TrimSpace(string(b)); strings.HasPrefix(text, "- ") || strings.HasPrefix(text, "[") { // the list alone
		b = append([]byte("chains:\n"), b...)
	}
	if err := conf.Parse(b, &c); err != nil {
		return nil, fmt.Errorf("--chains %s: %w", path, err)
	}
	if len(c.Chains) == 0 {
		return nil, fmt.Errorf("--chains %s: the file lists no chain; want for example\nchains:\n  - {id: 1, rpc: [https://eth.example.org/key]}", path)
	}
	return c.Chains, nil
}

// firstSecrets makes the CA, the cluster's secrets, and the certificates of the first node.
func firstSecrets(c *conf.Config) ([]secretFile, error) {
	ca, err := tlsutil.NewIssuer("StreamGate cluster CA", caLife)
	if err != nil {
		return nil, err
	}
	caKey, err := ca.KeyPEM()
	if err != nil {
		return nil, err
	}
	node, err := tlsutil.NewKey()
	if err != nil {
		return nil, err
	}
	nodeKey, err := tlsutil.KeyPEM(node)
	if err != nil {
		return nil, err
	}
	nodeCert, err := ca.Node(node.Public(), c.Node.Name, c.Roles, admission.CertificateLife)
	if err != nil {
		return nil, err
	}
	public, err := tlsutil.NewKey()
	if err != nil {
		return nil, err
	}
	publicKey, err := tlsutil.KeyPEM(public)
	if err != nil {
		return nil, err
	}
	host, _, err := admission.PublicHost(c.Origin.PublicURL)
	if err != nil {
		return nil, err
	}

	hosts := []string{host}
	if c.Has(model.EdgeRole) && c.Edge.Host() != host {
		hosts = append(hosts, c.Edge.Host())
	}
	for _, h := range append([]string{c.Cluster.AdvertiseHost, "localhost", "127.0.0.1", "::1"}, c.Node.PublicAddresses...) {
		if !slices.Contains(hosts, h) {
			hosts = append(hosts, h)
		}
	}
	publicCert, err := ca.Server(public.Public(), hosts, admission.CertificateLife)
	if err != nil {
		return nil, err
	}
	var zone []byte
	if c.DNS.KeyFile != "" {
		key, err := zonekey.New()
		if err != nil {
			return nil, err
		}
		zone = key.PEM()
	}
	return []secretFile{{"zone.key", zone}, {"ca.pem", ca.CertPEM()}, {"ca.key", caKey}, {"gossip.key", base64Key(32)}, {"cluster.secret", hexKey(32)},
		{"master.key", hexKey(32)}, {"admin.token", hexKey(24)}, {"node.pem", append(nodeCert, nodeKey...)}, {"public.pem", append(publicCert, publicKey...)}}, nil
}
