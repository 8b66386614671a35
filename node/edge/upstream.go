package edge

import (
	"context"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/actors/ledger"
	"github.com/streamgate/streamgate/actors/session"
	"github.com/streamgate/streamgate/cluster/membership"
	"github.com/streamgate/streamgate/edge/access/closing"
	"github.com/streamgate/streamgate/edge/content/cache"
	"github.com/streamgate/streamgate/edge/content/lease"
	"github.com/streamgate/streamgate/edge/content/metadata"
	"github.com/streamgate/streamgate/edge/content/peer"
	"github.com/streamgate/streamgate/edge/content/priority"
	"github.com/streamgate/streamgate/edge/content/upstream"
	"github.com/streamgate/streamgate/edge/pages/home"
	"github.com/streamgate/streamgate/edge/pages/storefront"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/net/tcptune"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/node"
)

// connect builds the client for origins and other edges.
func (r *role) connect() (err error) {
	r.origins = ledger.NewOrigins(time.Now())
	r.contact = contact{r.origins, r.Conf.Edge.OriginGrace}

	cfg := upstream.Config{Origin: r.Certs.ClientOf(model.OriginRole), Edge: r.Certs.ClientOf(model.EdgeRole), Silent: r.contact.Silent, Log: r.Log}
	cfg.IsOrigin = r.Conf.Has(model.OriginRole)
	// Origins that stand by have no videos of their own.
	cfg.Removed = func(n model.Node) bool { return r.Trust.Excludes(n) || r.standsBy(n.PeerURL) }
	cfg.Left = func() (last time.Time) {
		for _, n := range r.Members.Gone() {
			if n.Has(model.OriginRole) && n.Since.After(last) {
				last = n.Since
			}
		}
		return last
	}
	if r.Admission != nil {
		cfg.Admitted = func() []string {
			return slices.DeleteFunc(slices.Clone(r.Admission.OriginAddresses()), func(address string) bool { return r.standsBy("https://" + address) })
		}
	}
	r.upstream, err = upstream.New(cfg, r.Neighbours, r.Neighbours, upstream.NewMetrics(r.Metrics))
	if err != nil {
		return err
	}
	r.fetches = priority.NewQueue()
	r.videos = metadata.New(r.upstream)
	r.pictures = metadata.New(pictureLoader{r.upstream})
	r.home = home.New(r.Neighbours, r.upstream, r.Watchers)
	r.library = home.NewLibrary(r.Neighbours, r.upstream, r.Watchers)
	r.directory = home.NewDirectory(r.upstream)
	r.promoted = home.NewPromotions(r.Neighbours, r.upstream)
	r.front = storefront.New(r.Neighbours, r.upstream, r.Log)
	r.parts.AddService("upstream", func(ctx context.Context) error {
		defer r.upstream.Close() // all services that use it have stopped by then
		return r.renewConnections(ctx)
	})
	return nil
}

// contentKeys builds the source of the sessions' content keys.
func (r *role) contentKeys(sessions *session.Service) upstream.SessionKeys {
	keys := newContentKeys(&r.parts, lease.Config{
		Grace: r.Conf.Edge.OriginGrace, Heard: r.heardOf, SignIn: r.logins.SignIn, Log: r.Log,
		SignerOf: receipt.TrustedSigner(receipt.NewVerifier(r.Certs.Pool), r.Trust.Trusted),
	}, r.upstream, r.videos, sessions)
	r.leases, _ = keys.Keys.(*lease.Store)
	return keys
}

// newContentKeys builds a source of content keys: leases, unless the grace is 0.
func newContentKeys(p *node.Parts, cfg lease.Config, origins lease.Origins, videos *metadata.Facts, sessions *session.Service) upstream.SessionKeys {
	keys := upstream.SessionKeys{Keys: origins, Sessions: sessions, Facts: videos, AwaitGate: sessions.AwaitGate}
	if cfg.Grace == 0 {
		return keys
	}
	leases := lease.New(cfg, origins, videos, sessions)
	p.AddService("key leases", leases.Run)
	keys.Keys = leases
	return keys
}

// standsBy reports whether the node with an address for other nodes has no videos of its own: it is in the cluster
// without the role origin, or it has left and another origin leads its database.
func (r *role) standsBy(peerURL string) bool {
	view := r.Members.View()
	for _, n := range view.Nodes {
		if strings.EqualFold(n.PeerURL, peerURL) {
			return !n.Has(model.OriginRole)
		}
	}

	return slices.ContainsFunc(r.Members.Gone(), func(g membership.Gone) bool {
		return strings.EqualFold(g.PeerURL, peerURL) && slices.ContainsFunc(view.With(model.OriginRole), g.SharesDatabase)
	})
}

// renewConnections closes kept connections when this node gets a new certificate and when a
// node is removed. Certificates are checked only when a connection is made.
func (r *role) renewConnections(ctx context.Context) error {
	defer r.upstream.Renew()
	for {
		certificate, removed := r.Certs.Changed(), r.Trust.Changed()
		r.upstream.Renew()
		select {
		case <-ctx.Done():
			return nil
		case <-certificate:
		case <-removed:
		}
	}
}

// serveEdges serves cached segments and shows to other edges, and helps them through an outage of the
// origins. On a node that is also an origin, the origin's server answers them.
func (r *role) serveEdges(segments *cache.Cache, shows peer.Shows, closings *closing.Registry) error {
	others := closing.Edges{Tell: r.upstream.PassClosings, List: func() []model.Node {
		all := slices.Clone(r.Members.View().With(model.EdgeRole))
		return slices.DeleteFunc(all, func(n model.Node) bool { return n.Name == r.Conf.Node.Name })
	}}
	r.parts.AddService("sign-outs for other edges", func(ctx context.Context) error { return closings.Relay(ctx, others) })
	if r.Conf.Has(model.OriginRole) {
		return nil
	}
	ln, err := net.Listen("tcp", r.Conf.Cluster.PeerAddr)
	if err != nil {
		return fault.As("cluster.peer_addr", fault.Unavailable, err)
	}
	ln = tcptune.Listener(ln, tcptune.UnsentBytes)

	outage := &peer.Outage{
		Silent:   r.contact.Silent,
		SignOuts: closings.Adopt,
		Vouchers: r.vouchers.Copies,
		UseCode:  r.standalone.UseCode,
		Leased:   r.leased,
	}
	s, err := peer.New(peer.Config{Listener: ln, TLS: r.Certs.MemberServer(), Blobs: segments, Shows: shows, Outage: outage,
		Metrics: peer.NewMetrics(r.Metrics), Log: r.Log})
	if err != nil {
		return err
	}
	r.parts.AddService("server for edges", s.Run)
	return nil
}
