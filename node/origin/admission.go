package origin

import (
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/cluster/admission"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/origin/api"
	"github.com/streamgate/streamgate/origin/catalog"
)

// buildAdmission builds what admits nodes and renews their certificates. Without the CA's key the
// operator does that by hand.
func (r *role) buildAdmission() (err error) {
	c := r.Conf.Cluster
	if c.CAKey == "" {
		return nil
	}
	chains := ""
	watches := r.Conf.Has(model.WatcherRole)
	if watches || !slices.ContainsFunc(r.Conf.Chains, func(c conf.Chain) bool { return len(c.RPC) == 0 }) { // it knows the providers
		if chains, err = admission.FormatChains(withoutSealed(r.Conf.Chains)); err != nil {
			return err
		}
	}
	a := r.Conf.ACME
	authority := admission.Authority{Directory: a.Directory, Email: a.Email, Challenge: a.Challenge, Profile: a.Profile}
	if a.Directory != "" && a.CAFile != "" {
		ca, err := textfile.ReadFile(a.CAFile)
		if err != nil {
			return fault.As("acme.ca_file", fault.Invalid, err)
		}
		authority.CA = string(ca)
	}
	_, domain, err := admission.PublicHost(node.PublicURL(&r.Conf))
	if err != nil {
		return err
	}
	self := admission.Node{Name: r.Conf.Node.Name, Roles: r.Conf.Roles, Region: r.Conf.Node.Region, Domain: domain, Hosts: node.PublicHosts(&r.Conf),
		PeerAddr: c.Advertised(c.PeerAddr), GossipAddr: c.Advertised(c.GossipAddr)}
	for _, u := range []string{r.Conf.Origin.PublicURL, r.Conf.Edge.PublicURL} {
		if host, _, err := admission.PublicHost(u); err == nil {
			self.Hosts = append(self.Hosts, host)
		}
	}
	r.admission, err = admission.NewService(admission.Config{Self: self, Zone: c.Zone, Chains: chains, Watches: watches,
		SealedProviders: r.sealedProviders, Secrets: r.providers, SiteURL: r.Conf.Site.URL, Studio: r.StudioAddress(),
		Files: admission.Files{CA: c.TLS.CA, CAKey: c.CAKey, GossipKeys: c.GossipKey, ClusterSecrets: c.Secret,
			AdminToken: r.Conf.Origin.AdminTokenFile, Former: admission.FormerFile(c.TLS.Cert), ZoneKey: r.Conf.DNS.KeyFile},
		Networks: r.Conf.DNS.Networks, Authority: authority, AuditKeep: string(r.Conf.Origin.AuditKeep),
		Certs: r.Certs, Audit: r.auditNode, Backed: r.backsNode, Log: r.Log}, r.rows.Bucket("admission"), nodes{r})
	if err != nil {
		return err
	}
	r.parts.AddService("admission", r.admission.Run)

	if !r.Restored.IsPassive() {
		r.Members.AlsoCall(r.admission.GossipAddrs)
		r.parts.AddService("addresses of nodes", r.noteGossipAddrs)
	}
	return nil
}

// noteGossipAddrs keeps the addresses of the view in the registry, and so in backups.
func (r *role) noteGossipAddrs(ctx context.Context) error {
	for {
		changed := r.Members.Changed()
		for _, n := range r.Members.View().Nodes {
			if err := r.admission.NoteGossipAddr(n.Name, r.Members.AddrOf(n.Name)); err != nil {
				r.Log.Warn("address of node not stored", zap.String("peer", string(n.Name)), zap.Error(err))
			}
		}

		select {
		case <-ctx.Done():
			return nil
		case <-changed:
		}
	}
}

// withoutSealed removes the providers that come from the studio, because the registry of nodes is not sealed.
func withoutSealed(all []conf.Chain) []conf.Chain {
	all = slices.Clone(all)
	for i := range all {
		if all[i].Guard != nil {
			all[i].RPC = nil
		}
	}
	return all
}

// sealedProviders implements admission.Config.SealedProviders.
func (r *role) sealedProviders(id model.ChainID) []string {
	for _, c := range r.settings.Effective().Chains {
		if c.ID == id {
			return c.RPC
		}
	}
	return nil
}

// backsNode reports whether the maker of an invitation may still invite such a node.
func (r *role) backsNode(i admission.Invitation) bool {
	return r.accounts.Valid(presentInvitation(i).Maker(), api.ToInviteNode(i.Roles))
}

// auditNode writes a line about a node that joined or renewed its certificate.
func (r *role) auditNode(ctx context.Context, action string, name model.NodeName, err error) error {
	outcome := "done"
	if err != nil {
		outcome = fault.KindOf(err).String()
	}
	return r.catalog.Append(context.WithoutCancel(ctx), catalog.Line{Actor: "node/" + string(name), Action: action, Outcome: outcome})
}

// nodes implements admission.Cluster.
type nodes struct{ *role }

func (n nodes) Here(name model.NodeName) bool {
	_, here := n.Members.View().Node(name)
	return here || slices.ContainsFunc(n.Members.Absent(), func(g membership.Gone) bool { return g.Name == name })
}

func (n nodes) RemovedAt(name model.NodeName) time.Time {
	if removal, ok := n.Trust.Record().Removed[name]; ok {
		return time.UnixMilli(removal.At)
	}
	return time.Time{}
}

func (n nodes) Origins() []model.Node {
	var out []model.Node
	for _, o := range n.Members.View().With(model.OriginRole) {
		if o.Name != n.Members.Self().Name {
			out = append(out, o)
		}
	}
	return out
}

func (n nodes) Changed() <-chan struct{} { return n.Members.Changed() }

// errByHand is the answer of an origin without the CA's key.
func errByHand(op string) error {
	return fault.New(op, fault.Unsupported, "this origin does not have the key of the cluster's CA (cluster.ca_key_file), so it cannot admit nodes: make their certificates by hand")
}

// Invite makes an invitation for one machine.
func (c cluster) Invite(ctx context.Context, v api.NodeInvite) (api.NodeInvitation, error) {
	if c.admission == nil {
		return api.NodeInvitation{}, errByHand("node/origin.Invite")
	}
	i, code, err := c.admission.Invite(ctx, admission.Invite(v))
	if err != nil {
		return api.NodeInvitation{}, err
	}
	out := presentInvitation(i)
	out.Code = code.String()
	return out, nil
}

// Invitations lists the invitations.
func (c cluster) Invitations(context.Context) ([]api.NodeInvitation, error) {
	if c.admission == nil {
		return nil, errByHand("node/origin.Invitations")
	}
	var out []api.NodeInvitation
	for _, i := range c.admission.Invitations() {
		out = append(out, presentInvitation(i))
	}
	return out, nil
}

// RevokeInvitation ends an invitation.
func (c cluster) RevokeInvitation(ctx context.Context, id string) (api.NodeInvitation, error) {
	if c.admission == nil {
		return api.NodeInvitation{}, errByHand("node/origin.RevokeInvitation")
	}
	i, err := c.admission.Revoke(ctx, id)
	return presentInvitation(i), err
}

// Admitted lists the admitted nodes.
func (c cluster) Admitted() (out []api.AdmittedNode) {
	if c.admission == nil {
		return nil
	}
	for _, n := range c.admission.Nodes() {
		out = append(out, api.AdmittedNode{Name: n.Name, Roles: n.Roles, InvitedBy: n.InvitedBy, JoinedAt: time.UnixMilli(n.Claimed.At).UTC()})
	}
	return out
}

func presentInvitation(i admission.Invitation) api.NodeInvitation {
	return api.NodeInvitation{ID: i.ID, State: i.State(time.Now()), Roles: i.Roles, Region: i.Region,
		Name: i.Name, CreatedAt: i.CreatedAt, ExpiresAt: i.ExpiresAt, Node: i.Node, Reusable: i.Reusable, CreatedBy: i.By, Epoch: i.Epoch}
}
