package harness

import (
	"context"
	"crypto/rand"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"testing"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/test/harness/netlab"
	"github.com/streamgate/streamgate/test/harness/ports"
)

// Deployment is a cluster whose credentials and configuration files the harness writes:
//
//	d := harness.Deploy(t)
//	origin, err := d.Add("origin-1", netlab.Loopback, model.OriginRole)
//	edge, err := d.Add("edge-1", netlab.Loopback, model.EdgeRole)
//	edge.Config.Edge.MaxPerWallet = 1
//	err = d.Start(ctx)
type Deployment struct {
	*Cluster // for clients; Origin is the first origin
	// Logs is the directory of the logs, by default Data. Like Bin and Chains, it applies to nodes added later.
	Logs      string
	Chains    []conf.Chain
	Authority *tlsutil.Authority
	Nodes     []*Node

	blocks []*ports.Block
	used   map[string]int // number of ports, by host address
}

// NewDeployment creates a CA and the cluster's secrets in a new temporary directory. The caller closes the result.
func NewDeployment() (*Deployment, error) {
	dir, err := os.MkdirTemp("", "streamgate-")
	if err != nil {
		return nil, err
	}
	d := &Deployment{Cluster: &Cluster{Bin: Binary(), Data: dir, ChainID: ChainID, Admin: map[string]string{}}, Logs: dir, used: map[string]int{}}
	if err := d.createCredentials(); err != nil {
		return nil, errors.Join(err, d.Close())
	}
	return d, nil
}

// Deploy is NewDeployment in a test. When the test ends, all nodes must stop cleanly.
func Deploy(t testing.TB) *Deployment {
	t.Helper()
	d, err := NewDeployment()
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		for _, n := range slices.Backward(d.Nodes) {
			if err := n.Stop(); err != nil {
				t.Error(err)
			}
		}
		for _, n := range d.Nodes {
			if t.Failed() {
				t.Logf("the log of %s ends:\n%s", n.Name, n.Tail())
			}
		}
		if err := d.Close(); err != nil {
			t.Error(err)
		}
	})
	return d
}

// Path returns the path of a file in the deployment's directory.
func (d *Deployment) Path(file string) string { return filepath.Join(d.Data, file) }

func (d *Deployment) createCredentials() (err error) {
	if d.Authority, err = tlsutil.NewAuthority(d.Data); err != nil {
		return err
	}
	random := func(size int) []byte {
		b := make([]byte, size)
		_, _ = rand.Read(b) // never fails
		return b
	}
	d.AdminToken = hex.EncodeToString(random(24))
	for file, text := range map[string]string{"admin.token": d.AdminToken, "master.key": hex.EncodeToString(random(32)),
		"cluster.secret": hex.EncodeToString(random(32)), "gossip.key": base64.StdEncoding.EncodeToString(random(32))} {
		if err := os.WriteFile(d.Path(file), []byte(text+"\n"), 0o600); err != nil {
			return err
		}
	}
	return d.Trust(d.Authority.CAFile())
}

// Addr reserves another port on a host. Hosts with different addresses get the same sequence of ports.
func (d *Deployment) Addr(host netlab.Host) (string, error) {
	i := d.used[host.Addr]
	if i/ports.Size == len(d.blocks) {
		b, err := ports.Reserve()
		if err != nil {
			return "", err
		}
		d.blocks = append(d.blocks, b)
	}
	d.used[host.Addr]++
	return net.JoinHostPort(host.Addr, strconv.Itoa(d.blocks[i/ports.Size].Base+i%ports.Size)), nil
}

// Add adds a node without starting it. The caller may change its Config and Program. The first node founds the cluster.
func (d *Deployment) Add(name string, host netlab.Host, roles ...model.Role) (*Node, error) {
	var public, gossip, actors, peers, admin string
	for _, addr := range []*string{&public, &gossip, &actors, &peers, &admin} {
		var err error
		if *addr, err = d.Addr(host); err != nil {
			return nil, err
		}
	}
	own, err := d.Authority.Node(model.NodeName(name), roles)
	if err != nil {
		return nil, err
	}
	n := &Node{Name: name, Base: "https://" + public, AdminURL: "http://" + admin, Config: conf.Default(), Process: &Process{
		Program: Program{Path: d.Bin, Host: host}, Args: []string{"serve", "--config", d.Path(name + ".yaml")}, Log: filepath.Join(d.Logs, name+".log")}}
	c := &n.Config
	c.Node.Name, c.Node.Region, c.Node.DataDir = model.NodeName(name), "lab", d.Path(name)
	c.Roles, c.Chains, c.Admin.Addr = roles, slices.Clone(d.Chains), admin
	c.Cluster = conf.Cluster{GossipAddr: gossip, ActorAddr: actors, PeerAddr: peers, Profile: "local", Bootstrap: len(d.Nodes) == 0,
		GossipKey: d.Path("gossip.key"), Secret: d.Path("cluster.secret"), TLS: conf.TLS{Cert: own.Cert, Key: own.Key, CA: own.CA}}
	c.Origin.Addr, c.Origin.PublicURL, c.Origin.Preset, c.Origin.Workers = public, n.Base, "ultrafast", 1
	c.Origin.AdminTokenFile, c.Origin.MasterKeyFile = d.Path("admin.token"), d.Path("master.key")
	c.Edge.Addr, c.Edge.PublicURL, c.Edge.MemoryBytes, c.Edge.DiskBytes = public, n.Base, 32<<20, 1<<30
	if err := d.Certify(n, host.Addr); err != nil {
		return nil, err
	}
	d.Nodes, d.Admin[name] = append(d.Nodes, n), n.AdminURL
	if n.Is(model.OriginRole) && d.Origin == "" {
		d.Origin = n.Base
	}
	if n.Is(model.EdgeRole) {
		d.Edges = append(d.Edges, n.Base)
	}
	return n, nil
}

// Certify replaces the certificate of a node's public listener with one for these names and addresses.
func (d *Deployment) Certify(n *Node, hosts ...string) error {
	files, err := d.Authority.Public(n.Name, hosts...)
	pair := conf.KeyPair{Cert: files.Cert, Key: files.Key}
	n.Config.Origin.TLS, n.Config.Edge.TLS = pair, pair
	return err
}

// Node returns the node with this name, or nil.
func (d *Deployment) Node(name string) *Node {
	if i := slices.IndexFunc(d.Nodes, func(n *Node) bool { return n.Name == name }); i >= 0 {
		return d.Nodes[i]
	}
	return nil
}

// Start launches all nodes that are not running, and waits until all are ready.
func (d *Deployment) Start(ctx context.Context) error {
	for _, n := range d.Nodes {
		if err := d.Launch(n); err != nil {
			return err
		}
	}
	return d.AwaitReady(ctx)
}

// Launch writes a node's configuration file and starts the node, without waiting for it.
func (d *Deployment) Launch(n *Node) error {
	b, err := conf.Write(d.complete(n))
	if err != nil {
		return err
	}
	if err := errors.Join(os.WriteFile(d.Path(n.Name+".yaml"), b, 0o600), os.MkdirAll(filepath.Dir(n.Log), 0o755)); err != nil {
		return err
	}
	return n.Start()
}

// complete adds the settings that name other nodes, unless the caller has set them.
func (d *Deployment) complete(n *Node) conf.Config {
	var seeds, origins, domains []string
	for _, o := range d.Nodes {
		if o.Config.Cluster.Bootstrap || o.Is(model.OriginRole) || o.Is(model.WatcherRole) {
			seeds = append(seeds, o.Config.Cluster.GossipAddr)
		}
		if o.Is(model.OriginRole) {
			origins = append(origins, o.Config.Cluster.PeerAddr)
		}
		if o.Is(model.EdgeRole) {
			domains = append(domains, o.Config.Edge.Addr)
		}
	}
	c := n.Config
	if len(c.Cluster.Seeds) == 0 {
		c.Cluster.Seeds = seeds
	}
	if len(c.Edge.Domains) == 0 {
		c.Edge.Domains = domains
	}
	if slices.Equal(c.Roles, []model.Role{model.WorkerRole}) { // a worker has no secrets and opens no cluster ports
		c.Cluster = conf.Cluster{TLS: c.Cluster.TLS, Origins: origins}
	}
	return c
}

// AwaitReady waits until all nodes are ready.
func (d *Deployment) AwaitReady(ctx context.Context) error {
	for _, n := range d.Nodes {
		if err := n.AwaitReady(ctx); err != nil {
			return err
		}
	}
	return nil
}

// Died returns the names of the nodes that have crashed.
func (d *Deployment) Died() (names []string) {
	for _, n := range d.Nodes {
		if n.Crashed() != nil {
			names = append(names, n.Name)
		}
	}
	return names
}

// Close kills all nodes, releases their ports and deletes the deployment's directory.
func (d *Deployment) Close() error {
	for _, n := range d.Nodes {
		n.Kill()
	}
	for _, b := range d.blocks {
		b.Release()
	}
	return os.RemoveAll(d.Data)
}
