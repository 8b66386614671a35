package edge

import (
	"context"
	"crypto/rand"
	"slices"
	"time"

	"github.com/streamgate/streamgate/actors/ledger"
	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/chain/login/siwe"
	"github.com/streamgate/streamgate/edge/access/signin"
	"github.com/streamgate/streamgate/edge/access/voucher"
	"github.com/streamgate/streamgate/edge/content/lease"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/secret"
)

const (
	// silentAfter is two of the edge's polls and a round trip.
	silentAfter = 2500 * time.Millisecond
	// outageAfter is longer than a restart of an origin, or a failover between shared ones.
	outageAfter = 10 * time.Second
)

// contact says how long the origins have been silent. It implements edge/access/signin.Origins.
type contact struct {
	origins *ledger.Origins
	grace   time.Duration
}

func (c contact) silence() time.Duration { return time.Since(c.origins.Heard("")) }

// Silent reports whether an answer is overdue.
func (c contact) Silent() bool { return c.silence() > silentAfter }

// Outage reports whether the edge has to do without origins, and still may.
func (c contact) Outage() bool {
	silence := c.silence()
	return silence >= outageAfter && silence < c.grace
}

// AwaitRestart waits while it is unclear whether there is an outage.
func (c contact) AwaitRestart(ctx context.Context) {
	for c.Silent() && c.silence() < outageAfter {
		select {
		case <-time.After(100 * time.Millisecond):
		case <-ctx.Done():
			return
		}
	}
}

// buildLogins builds what keeps logins working without an origin.
func (r *role) buildLogins() error {
	copies, err := voucher.OpenCopies(r.DB)
	if err != nil {
		return err
	}
	r.vouchers = voucher.New(voucher.Config{
		Self:    r.Conf.Node.Name,
		Holders: r.Neighbours.AcrossRegions,
		Outage:  r.contact.Outage,
		Nodes:   r.upstream,
		Copies:  copies,
		Log:     r.Log,
	})
	r.parts.AddService("copies of vouchers", r.vouchers.Run)

	key := make([]byte, 32)
	_, _ = rand.Read(key) // never fails
	issuer, err := siwe.New(siwe.Config{Keys: secret.Fixed(key), Domains: r.Conf.Edge.Domains, More: r.MoreDomains()})
	if err != nil {
		return err
	}
	r.ownMessages = signIn{issuer}
	r.standalone = signin.NewStandalone(signin.StandaloneConfig{
		Node:      r.Conf.Node.Name,
		Origins:   r.contact,
		Messages:  r.ownMessages,
		UseCodeAt: r.useCodeAt,
	})
	return nil
}

func (r *role) useCodeAt(ctx context.Context, name model.NodeName, id string) error {
	for _, edge := range r.Members.View().With(model.EdgeRole) {
		if edge.Name == name {
			return r.upstream.UseCodeAt(ctx, edge, id)
		}
	}
	return fault.New("node/edge.useCodeAt", fault.Unauthorized, "the server that made this code is offline: sign in again")
}

// leaseholders implements edge/server.Leaseholders.
type leaseholders struct {
	*lease.Holders
	sessions *session.Service
}

// OfTicket is Of for the video of a ticket.
func (l leaseholders) OfTicket(t model.Ticket) []string { return l.Of(l.sessions.VideoOf(t)) }

func (r *role) followLeaseholders(sessions *session.Service) leaseholders {
	holders := &lease.Holders{Outage: r.contact.Outage, Own: r.leased, Edges: r.edgesForReferrals, Ask: r.upstream.LeasedAt}
	r.parts.AddService("leaseholders", holders.Run)
	return leaseholders{holders, sessions}
}

// leased lists the videos whose keys this edge has.
func (r *role) leased() []model.VideoID {
	if r.leases == nil {
		return nil
	}
	return r.leases.Videos()
}

// edgesForReferrals lists the edges that would not send a viewer back, those of this region first.
func (r *role) edgesForReferrals() []model.Node {
	self := r.Members.Self()
	key := string(self.Name) // each edge prefers different ones
	edges := slices.Concat(r.Neighbours.Before(key), r.Neighbours.After(key), r.Neighbours.Elsewhere(key))

	return slices.DeleteFunc(edges, func(n model.Node) bool {
		return !n.TakesOverSessions() || n.Weight == 0 || n.PublicURL == self.PublicURL
	})
}
