package node

import (
	"context"
	"net/netip"
	"time"

	"github.com/streamgate/streamgate/actors/admin/trust"
	"github.com/streamgate/streamgate/actors/kit"
	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/cluster/ask"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/cluster/placement"
	"github.com/streamgate/streamgate/cluster/transport"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
	"github.com/streamgate/streamgate/internal/textfile"
)

// join opens the ports for actors and for gossip. The node is in the cluster once its services
// run.
func (b *Base) join(p *Parts) error {
	c := b.Conf.Cluster
	tr, err := transport.Start(transport.Config{Bind: c.ActorAddr, Advertise: c.Advertised(c.ActorAddr), Certs: b.Certs}, b.Log, transport.NewMetrics(b.Metrics))
	if err != nil {
		return err
	}
	keys, err := textfile.ReadFile(c.GossipKey)
	if err != nil {
		return fault.As("gossip key", fault.Invalid, err)
	}
	self := describe(&b.Conf, b.Chains, b.Version, tr.Address(), tlsutil.Admitted(b.Certs.Current().Leaf))
	if self.Weight, err = b.weight(); err != nil {
		return err
	}
	self.Database = b.database
	trial, _ := b.Trial.Trial()
	self.Trial, self.Draining = trial.Stage, b.Drain.Draining()
	if b.Restored.IsPassive() { // the cluster has a node of this name
		c.Seeds, c.Bootstrap = nil, true
	}
	b.Members, err = membership.New(membership.Config{
		Self: self, Trust: b.Trust, Label: "streamgate",
		Profile: membership.Profile(c.Profile), Bind: c.GossipAddr, Advertise: c.Advertised(c.GossipAddr),
		Seeds: c.Seeds, Bootstrap: c.Bootstrap,
		Keyring: keys, KeepKeyring: func(keys []byte) error { return conf.WriteSecret(c.GossipKey, keys) },
	}, b.Log, membership.NewMetrics(b.Metrics))
	if err != nil {
		return err
	}
	p.AddService("transport", func(ctx context.Context) error { return tr.Run(ctx, b.Members) })
	p.AddService("members", b.Members.Run)
	p.AddCheck(b.clusterCheck)

	b.Neighbours = placement.Around(b.Members)
	b.Kit = kit.Kit{System: tr.System(), Log: b.Log, Metrics: kit.NewMetrics(b.Metrics)}
	b.Asker = ask.New(tr.System(), b.Members)
	ask.Register(b.Metrics, b.Asker)
	b.TrustSync = trust.NewSync(b.Trust, b.Asker, b.Members, b.Log)
	b.Watchers = decide.NewClient(decide.ClientConfig{}, b.Asker, b.Members)
	return nil
}

// describe makes what this node tells the others about itself.
func describe(c *conf.Config, watched []chains.Chain, version, actorAddr string, certified time.Time) model.Node {
	n := model.Node{Name: c.Node.Name, Region: c.Node.Region, Roles: c.Roles, ActorAddr: actorAddr, Version: version, CertifiedAt: certified.Unix(), Weight: c.Edge.Weight}
	n.Location, _ = model.ParseLocation(c.Node.Location) // validated; unknown if empty
	for _, a := range c.Node.PublicAddresses {
		if ip, err := netip.ParseAddr(a); err == nil {
			n.Public = append(n.Public, ip)
		}
	}
	if c.ServesCreators() || c.Has(model.EdgeRole) { // a standby will serve there when it leads
		n.PeerURL = "https://" + c.Cluster.Advertised(c.Cluster.PeerAddr)
	}
	if c.ServesCreators() {
		n.PublicURL = c.Origin.PublicURL
	}
	if c.Has(model.EdgeRole) {
		n.PublicURL = c.Edge.PublicURL // also on an origin: viewers are sent here
		n.NoHTTP3 = !c.Edge.HTTP3
	}

	n.Site = c.Site.Host()
	n.Uncertified = c.SharesSite() && c.ACME.Directory != "" // until announceSite knows better
	if c.Has(model.WatcherRole) {
		for _, chain := range watched {
			n.Chains = append(n.Chains, chain.ID)
		}
	}
	return n
}
