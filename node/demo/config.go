package demo

import (
	"os"
	"path/filepath"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
)

// zone is what the demo's DNS server answers for. It has viewers in two regions.
const (
	zone            = "demo.test"
	loopbackNetwork = "127.0.0.0/8"
	americanNetwork = "198.51.100.0/24" // reserved for examples
)

func (d *demo) configFile(p process) string { return d.path(string(p.name) + ".yaml") }

// writeConfigs writes the configuration files of the nodes. Those of an earlier start stay, with any
// edits, unless the folder, the ports or the log level have changed.
func (d *demo) writeConfigs() error {
	now := configInputs{d.dir, d.Ports, d.LogLevel}
	if d.state.Ready && now != d.state.Config {
		d.say("rewriting the nodes' YAML files, because the folder, the ports or the log level have changed; the old ones end in .old")
	}
	for _, p := range d.layout.nodes {
		file := d.configFile(p)
		if _, err := os.Stat(file); err == nil {
			if now == d.state.Config {
				continue
			}
			if err := os.Rename(file, file+".old"); err != nil {
				return err
			}
		}
		b, err := conf.Write(d.config(p))
		if err != nil {
			return err
		}
		if err := conf.WriteSecret(file, b); err != nil {
			return err
		}
	}
	d.state.Config = now
	return d.save()
}

// config returns the configuration of a node.
func (d *demo) config(p process) conf.Config {
	s := d.secrets
	node, publicTLS := s.pair(p.name, "node"), s.pair(p.name, "public")
	c := conf.Default()
	c.Node = conf.Node{Name: p.name, Region: p.region, DataDir: filepath.Join(d.dir, string(p.name)), PublicAddresses: []string{"127.0.0.1"}}
	c.Roles = p.roles
	c.Cluster = conf.Cluster{GossipAddr: p.addr(0), ActorAddr: p.addr(1), PeerAddr: p.addr(2), Profile: "edge", Zone: zone,
		Seeds: []string{d.layout.origin().addr(0)}, Bootstrap: p.name == d.layout.origin().name,
		GossipKey: s.path(string(p.name) + "-gossip.key"), Secret: s.path(string(p.name) + "-cluster.secret"),
		TLS: conf.TLS{Cert: node.Cert, Key: node.Key, CA: s.caFile()}}
	c.Admin.Addr = p.addr(3)
	if c.Has(model.DNSRole) { // edges take all viewers for near, so that each can be tried
		c.DNS.Addr, c.DNS.KeyFile, c.DNS.Networks = d.layout.dnsAddr(), s.path("zone.key"), []string{loopbackNetwork + " eu-west", americanNetwork + " us-east"}
	}
	c.Log.Level = d.LogLevel
	c.Trace.File = filepath.Join(d.dir, "logs", string(p.name)+".spans.jsonl")
	c.Chains = []conf.Chain{{ID: chainID, Name: "dev chain", RPC: []string{d.providerURL()}, BlockTime: time.Second, Window: 96}}
	c.Origin.Addr, c.Origin.PublicURL, c.Origin.TLS = loopback(p.port), p.url(), publicTLS
	c.Origin.AdminTokenFile, c.Origin.MasterKeyFile = s.path("admin.token"), s.path("master.key")
	c.Origin.Claims = conf.Claims{KeyFile: s.path("claims.key"), DailyLimits: []string{strconv.Itoa(chainID) + " 1"}, PerWallet: 2, PerAddress: 1000}
	c.Origin.WebhookNetworks = []string{"127.0.0.0/8", "::1/128"} // to try webhooks with a server on this machine
	c.Origin.Preset = "ultrafast"                                 // encodes in seconds
	if c.Has(model.OriginRole) {
		c.Origin.RTMPAddr = loopback(d.layout.rtmp)
		c.Origin.Mail = conf.Mail{Server: "smtp://" + loopback(d.layout.smtp), From: "passes@demo.example"}
		c.Origin.Cards = conf.Cards{APIURL: d.layout.stripeURL(), PollInterval: 5 * time.Second} // to notice when its clock is moved
	}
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
	return c
}
