package node

import (
	"context"
	"math/rand/v2"
	"net/netip"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/domain"
	"github.com/streamgate/streamgate/internal/security/tlsutil"
)

const (
	// firstAnswer is how long a starting node waits for an origin to send current secrets.
	firstAnswer = 2 * time.Second
	// newHostSpread spreads the requests of all nodes after an edge has joined.
	newHostSpread = 2 * time.Second
)

// askOrigins gets the current certificates and secrets from an origin, before anything uses them,
// and keeps them current while the node runs. A node without cluster.origins has files that the
// operator replaces.
func (b *Base) askOrigins(p *Parts) error {
	c := b.Conf.Cluster
	if len(c.Origins) == 0 {
		return nil
	}
	cfg := admission.RenewerConfig{Node: tlsutil.Files{Cert: c.TLS.Cert, Key: c.TLS.Key, CA: c.TLS.CA}, Public: publicFiles(&b.Conf),
		Memory:  admission.MemoryIn(b.Conf.Node.DataDir),
		Origins: c.Origins, PublicURL: PublicURL(&b.Conf), Hosts: PublicHosts(&b.Conf), MergeCAs: b.Authorities.MergePEM, Trust: b.Trust, Log: b.Log}
	if !model.OnlyTranscodes(b.Conf.Roles) { // others have no secrets to renew
		cfg.GossipKeys, cfg.ClusterSecrets, cfg.MergeSecrets = c.GossipKey, c.Secret, b.mergeSecrets
	}

	if b.Conf.ServesCreators() {
		cfg.CAKey = c.CAKey
	}
	if b.Conf.SharesPort() {
		cfg.Required = slices.Concat(b.Conf.SharedHosts(), b.Conf.FormerHosts(), []string{b.Conf.Origin.Host()})
	}
	if b.Conf.Has(model.OriginRole) && c.CAKey != "" {
		cfg.Own = c.Advertised(c.PeerAddr)
	}
	if b.Conf.ServesCreators() && !b.Conf.Has(model.OriginRole) {
		cfg.Standby = admission.Standby{PeerAddr: c.Advertised(c.PeerAddr), GossipAddr: c.Advertised(c.GossipAddr)}
	}

	cfg.IsAlone = b.Restored.IsPassive()
	cfg.Live = b.originsInView
	cfg.Advertised, _ = netip.ParseAddr(b.configuredHost) // a name follows its records

	b.Admission = admission.NewRenewer(cfg)
	ctx, cancel := context.WithTimeout(context.Background(), firstAnswer)
	defer cancel()
	if err := b.Admission.Fetch(ctx, true); err != nil {
		b.Log.Info("no other origin answered; starting with the secrets on disk", zap.Error(err))
	}

	own := c.Advertised(c.GossipAddr)
	for _, s := range b.Admission.Seeds() {
		if s != own && !slices.Contains(b.Conf.Cluster.Seeds, s) {
			b.Conf.Cluster.Seeds = append(b.Conf.Cluster.Seeds, s)
		}
	}
	p.AddService("certificates and secrets", b.Admission.Run)
	p.AddCheck(b.Admission.Check)
	return nil
}

// originsInView returns host:port of the origins' servers for nodes. Whoever answers there must be certified as one.
func (b *Base) originsInView() (all []string) {
	if b.Members == nil { // it only transcodes
		return nil
	}
	for _, n := range b.Members.View().With(model.OriginRole) {
		all = append(all, strings.TrimPrefix(n.PeerURL, "https://"))
	}
	return all
}

// MoreDomains returns the function that lists the public hosts of admitted nodes, nil if operators
// list them in the settings.
func (b *Base) MoreDomains() func() []string {
	if b.Admission == nil {
		return nil
	}
	return b.Admission.Domains
}

// askForNewHosts asks an origin for the bundle when an edge joins whose host this node does not
// know, so that its viewers can continue here. The edge's own word, in gossip, is not enough.
// It also asks when a new standby joins, or an origin has a new address.
func (b *Base) askForNewHosts(ctx context.Context) error {
	askedAbout := map[model.NodeName]uint64{}
	for {
		changed := b.Members.Changed()
		if b.seesNewOrigin(askedAbout) || b.missesHosts() {
			select {
			case <-ctx.Done():
				return nil
			case <-time.After(time.Duration(rand.Int64N(int64(newHostSpread)))):
			}
			b.Admission.Ask()
		}
		select {
		case <-ctx.Done():
			return nil
		case <-changed:
		}
	}
}

// seesNewOrigin reports whether the view has an origin or a standby whose address this node does not know. It reports each
// incarnation once, because origins do not list a node that was set up by hand.
func (b *Base) seesNewOrigin(reported map[model.NodeName]uint64) (found bool) {
	known := b.Admission.OriginsAndStandbys()
	for _, n := range b.Members.View().Nodes {
		isKnown := slices.Contains(known, strings.TrimPrefix(n.PeerURL, "https://"))
		isOrigin := n.Database.ID != 0 || n.Has(model.OriginRole)
		if isOrigin && !isKnown && reported[n.Name] != n.Incarnation {
			reported[n.Name] = n.Incarnation
			found = true
		}
	}
	return found
}

func (b *Base) missesHosts() bool {
	known := slices.Concat(b.Conf.Edge.Domains, b.Conf.Origin.LoginDomains)
	return slices.ContainsFunc(b.Members.View().With(model.EdgeRole), func(n model.Node) bool {
		_, host, err := admission.PublicHost(n.PublicURL)
		return err == nil && !domain.In(host, known, b.Admission.Domains)
	})
}

// publicFiles are the certificates of the node's public listeners.
func publicFiles(c *conf.Config) []tlsutil.Files {
	var out []tlsutil.Files
	if c.ServesCreators() {
		out = append(out, tlsutil.Files{Cert: c.Origin.TLS.Cert, Key: c.Origin.TLS.Key})
	}
	if local, ok := localCertificate(c); ok {
		out = append(out, local)
	}
	if c.Has(model.EdgeRole) {
		out = append(out, tlsutil.Files{Cert: c.Edge.TLS.Cert, Key: c.Edge.TLS.Key})
	}
	return out
}

// PublicURL returns where viewers or, on a node without them, creators reach a node.
func PublicURL(c *conf.Config) string {
	if c.Has(model.EdgeRole) {
		return c.Edge.PublicURL
	}
	if c.ServesCreators() {
		return c.Origin.PublicURL
	}
	return ""
}

// PublicHosts returns further hosts at which the public listeners of a node are reached.
func PublicHosts(c *conf.Config) []string {
	var out []string
	if c.ServesCreators() { // for commands on the same machine
		out = append(out, "localhost", "127.0.0.1", "::1")
	}
	for _, a := range c.Node.PublicAddresses {
		if ip, err := netip.ParseAddr(a); err == nil {
			out = append(out, ip.String())
		}
	}
	if z := c.Cluster.Zone; z != "" {
		out = append(out, admission.NodeHost(c.Node.Name, z))
		if c.Has(model.EdgeRole) {
			out = append(out, admission.WatchHost(z))
		}
	}

	studio := c.Origin.Host()
	hasTwoNames := c.ServesCreators() && c.Has(model.EdgeRole) && studio != c.Edge.Host()
	if hasTwoNames && !slices.Contains(out, studio) { // PublicURL is the edge's
		out = append(out, studio)
	}
	if c.SharesSite() {
		out = append(out, c.Site.Host())
	}
	return append(out, c.FormerHosts()...)
}

// StudioAddress returns where a site's studio is, as far as this node knows. An origin has said so over mutual TLS: by
// gossip, an edge could draw the name to itself, and then get its certificate.
func (b *Base) StudioAddress() admission.Studio {
	switch {
	case b.Conf.SharesPort():
		return admission.Studio{Host: b.Conf.Origin.Host(), Addresses: b.Members.Self().Public}
	case b.Admission != nil:
		return b.Admission.Studio()
	}
	return admission.Studio{}
}
