package demo

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/client"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/process/supervise"
)

const (
	// pollEvery is how often the demo asks whether a part is ready.
	pollEvery = 100 * time.Millisecond
	// maxStarts is how often a node may be started until it is ready. If it ends each time,
	// waiting longer does not help.
	maxStarts = 3
)

// zone is what the demo's DNS server answers for. It has viewers in two regions.
const (
	zone            = "demo.test"
	loopbackNetwork = "127.0.0.0/8"
	americanNetwork = "198.51.100.0/24" // reserved for examples
)

// startNodes starts one process per node and waits until all are ready.
func (d *demo) startNodes(ctx context.Context) error {
	group, gctx := errgroup.WithContext(ctx)
	for _, n := range d.layout.nodes {
		d.say(fmt.Sprintf("starting %s (%s) on %s", n.name, n.region, n.url()))
		file, err := d.writeConfig(n)
		if err != nil {
			return err
		}
		var starts atomic.Int32
		d.spawn(supervise.Config{Name: string(n.name), Args: []string{"serve", "--config", file}, Restart: true}, &starts)
		group.Go(func() error { return d.waitReady(gctx, n, &starts) })
	}
	return group.Wait()
}

// spawn runs this program as a child until the demo ends, and counts its starts. A child
// that ends and is not to be restarted ends the demo.
func (d *demo) spawn(c supervise.Config, starts *atomic.Int32) {
	c.Path, c.Log, c.LogFile = d.program, d.Log, d.logFile(c.Name)
	d.procs.Go(func() {
		if err := supervise.Run(d.run, c, func(int) { starts.Add(1) }); err != nil {
			d.stop(fmt.Errorf("%s ended (%w)%s", c.Name, errors.Unwrap(err), d.lastLog(c.Name)))
		}
	})
}

func (d *demo) logFile(name string) string { return filepath.Join(d.dir, "logs", name+".log") }

// lastLog returns the last line of a process's log. Errors quote it, because the demo's folder may
// be gone when somebody reads them.
func (d *demo) lastLog(name string) string {
	b, _ := os.ReadFile(d.logFile(name)) // a log that cannot be read adds nothing
	lines := strings.Split(strings.TrimSpace(string(b)), "\n")
	if last := lines[len(lines)-1]; last != "" {
		return "; its last log line: " + last
	}
	return ""
}

func (d *demo) client(base string) (*client.Client, error) {
	return client.New(client.Config{Base: base, Token: d.secrets.token, CAFile: d.secrets.authority.CAFile()})
}

// waitReady polls a node until it is ready to serve.
func (d *demo) waitReady(ctx context.Context, p process, starts *atomic.Int32) error {
	c, err := d.client(p.url())
	if err != nil {
		return err
	}
	defer c.CloseIdle()
	err = poll(ctx, func() (bool, error) {
		if starts.Load() > maxStarts {
			return false, fmt.Errorf("it ended %d times", maxStarts)
		}
		return c.Call(ctx, "GET", "/readyz", nil, nil) == nil, nil
	})
	if err != nil {
		return fmt.Errorf("%s is not ready: %w%s", p.name, err, d.lastLog(string(p.name)))
	}
	return nil
}

// poll asks until the answer is yes or an error, or ctx ends.
func poll(ctx context.Context, ask func() (bool, error)) error {
	tick := time.NewTicker(pollEvery)
	defer tick.Stop()
	for {
		if ok, err := ask(); ok || err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return context.Cause(ctx)
		case <-tick.C:
		}
	}
}

// writeConfig writes the certificates and the configuration of a node. It returns the
// path of the configuration.
func (d *demo) writeConfig(p process) (string, error) {
	s := d.secrets
	node, err := s.authority.Node(p.name, p.roles)
	if err != nil {
		return "", err
	}
	public, err := s.authority.Public(string(p.name), "localhost", "127.0.0.1", string(p.name)+"."+zone, conf.WatchLabel+"."+zone)
	if err != nil {
		return "", err
	}
	gossipKey, err := s.copyFor(p.name, "gossip.key")
	if err != nil {
		return "", err
	}
	secret, err := s.copyFor(p.name, "cluster.secret")
	if err != nil {
		return "", err
	}
	c := conf.Default()
	c.Node = conf.Node{Name: p.name, Region: p.region, DataDir: filepath.Join(d.dir, string(p.name)), PublicAddresses: []string{"127.0.0.1"}}
	c.Roles = p.roles
	c.Cluster = conf.Cluster{GossipAddr: p.addr(0), ActorAddr: p.addr(1), PeerAddr: p.addr(2), Profile: "edge", Zone: zone,
		Seeds: []string{d.layout.origin().addr(0)}, Bootstrap: p.name == d.layout.origin().name,
		GossipKey: gossipKey, Secret: secret,
		TLS: conf.TLS{Cert: node.Cert, Key: node.Key, CA: node.CA}}
	c.Admin.Addr = p.addr(3)
	if c.Has(model.DNSRole) { // edges take all viewers for near, so that each can be tried
		c.DNS.Addr, c.DNS.KeyFile, c.DNS.Networks = d.layout.dnsAddr(), s.path("zone.key"), []string{loopbackNetwork + " eu-west", americanNetwork + " us-east"}
	}
	c.Log.Level = d.LogLevel
	c.Trace.File = filepath.Join(d.dir, "logs", string(p.name)+".spans.jsonl")
	c.Chains = []conf.Chain{{ID: chainID, Name: "dev chain", RPC: []string{d.layout.rpcURL()}, BlockTime: time.Second, Window: 96}}
	publicTLS := conf.KeyPair{Cert: public.Cert, Key: public.Key}
	c.Origin.Addr, c.Origin.PublicURL, c.Origin.TLS = loopback(p.port), p.url(), publicTLS
	c.Origin.AdminTokenFile, c.Origin.MasterKeyFile = s.path("admin.token"), s.path("master.key")
	c.Origin.Claims = conf.Claims{KeyFile: s.path("claims.key"), DailyLimits: []string{strconv.Itoa(chainID) + " 1"}, PerWallet: 2, PerAddress: 1000}
	c.Origin.WebhookNetworks = []string{"127.0.0.0/8", "::1/128"} // to try webhooks with a server on this machine
	c.Origin.Preset = "ultrafast"                                 // encodes in seconds; the sample has no detail to lose
	c.Edge.Addr, c.Edge.PublicURL, c.Edge.TLS = loopback(p.port), p.url(), publicTLS
	c.Edge.PerClient = 1 << 15 // all viewers have the same address
	c.Edge.MemoryBytes, c.Edge.DiskBytes = 128<<20, 1<<30
	for _, e := range d.layout.nodes {
		c.Edge.Domains = append(c.Edge.Domains, "localhost:"+strconv.Itoa(e.port), loopback(e.port))
		c.Edge.AllowedOrigins = append(c.Edge.AllowedOrigins, e.url())
	}
	c.Edge.Domains = append(c.Edge.Domains, "*."+zone)
	c.Origin.LoginDomains, c.Origin.AuditKeep = c.Edge.Domains, conf.DefaultAuditKeep
	c.Edge.DemoFile = s.path("demo.json")
	b, err := conf.Write(c)
	if err != nil {
		return "", err
	}
	path := filepath.Join(d.dir, string(p.name)+".yaml")
	return path, os.WriteFile(path, b, 0o600)
}
