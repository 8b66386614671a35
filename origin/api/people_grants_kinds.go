package api

import (
	"cmp"
	"context"
	"net/http"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/preview"
	"github.com/streamgate/streamgate/origin/access/siteviewer"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/api/shop"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/events/webhook"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/moneygrant"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// grantKind connects one kind of grants to the service that stores them.
type grantKind struct {
	name        string
	read, write string // scopes for listing and for ending them
	// lapses is true if they end with their maker, and endLapsed sees to that. Each then has a need.
	lapses bool
	// bySite is true if a site's key only reaches those of its site.
	bySite bool
	// ofViewer is true if a viewer signed them, so they do not rest on the authority of their maker.
	ofViewer bool
	// each calls fn for those that have neither ended nor expired. fn must not write to the database.
	each func(ctx context.Context, fn func(grant)) error
	// end is nil if they have a route of their own for that.
	end func(ctx context.Context, grants []grant) error
	// confirm is nil unless they direct money.
	confirm func(who account.Caller, g grant) error
	// adopt is nil unless they are suspended when their maker leaves.
	adopt func(ctx context.Context, g grant) (adoption, error)
}

// grantKinds lists everything that gives access or directs money. Keys come after the kinds that end with them, and
// before the money that they could direct again. Node invitations are last, because revoking one waits for the other origins.
func (s *Server) grantKinds() []grantKind {
	const people, nodes, videos, viewers = account.PeopleWrite, account.NodesWrite, account.VideosWrite, account.ViewersWrite
	return []grantKind{
		{name: "member", read: account.PeopleRead, write: people, each: s.eachEntry(account.Member)},
		{name: "node", read: account.NodesRead, write: nodes, each: s.eachNode},
		{name: "viewer_link", read: account.ViewersRead, write: viewers, bySite: true, ofViewer: true, each: s.eachViewerLink, end: oneByOne(s.unlinkViewer)},
		{name: "viewer_session", read: account.ViewersRead, write: viewers, bySite: true, lapses: true, each: s.eachViewerSession,
			end: func(ctx context.Context, all []grant) error {
				return s.Viewers.EndSessions(ctx, grantIDs[model.SessionID](all))
			}},
		{name: "preview", read: videos, write: videos, lapses: true, each: s.eachPreview, end: s.endPreviews},
		{name: "studio_session", read: account.PeopleRead, write: people, lapses: true, each: s.eachLogin(s.Accounts.EachSession),
			end: func(_ context.Context, all []grant) error { return s.Accounts.EndSessions(grantIDs[string](all)) }},
		{name: "login_link", read: account.PeopleRead, write: people, lapses: true, each: s.eachLogin(s.Accounts.EachLoginLink),
			end: func(_ context.Context, all []grant) error { return s.Accounts.EndLoginLinks(grantIDs[string](all)) }},
		{name: "upload_link", read: videos, write: videos, lapses: true, each: s.eachUploadLink, end: s.endUploadLinks},
		// They belong to their orders, so they end only when somebody revokes them.
		{name: "claim_link", read: videos, write: videos, each: s.eachClaimLink, end: s.endClaimLinks},
		{name: "stream_key", read: videos, write: videos, lapses: true, each: s.eachStreamKey,
			end: oneByOne(func(ctx context.Context, g grant) error { return s.Shows.RevokeKey(ctx, g.Video) })},
		// The accounts end lapsed invitations and recovery links themselves.
		{name: "recovery_link", read: account.PeopleRead, write: people, each: s.eachEntry(account.Recovery), end: s.endEntries(account.Recovery)},
		{name: "recovered_passkey", read: account.PeopleRead, write: people, each: s.eachRecoveredPasskey,
			end: oneByOne(func(ctx context.Context, g grant) error {
				return s.Accounts.EndRecovered(ctx, account.CallerOf(ctx), g.ID)
			})},
		{name: "invitation", read: account.PeopleRead, write: people, each: s.eachEntry(account.Invitation), end: s.endEntries(account.Invitation)},
		{name: "webhook", read: account.PeopleRead, write: people, each: s.eachWebhook, adopt: s.adoptWebhook,
			end: oneByOne(func(_ context.Context, g grant) error { return s.Webhooks.Delete(g.ID) })},
		{name: "alert_address", read: account.Owners, write: account.Owners, each: s.eachAlertAddress, adopt: s.adoptAlertAddress,
			end: oneByOne(func(_ context.Context, g grant) error { return s.Monitor.Remove(g.ID) })},
		{name: "key", read: account.PeopleRead, write: people, each: s.eachEntry(account.Key), end: s.endEntries(account.Key), adopt: s.adoptKey},
		s.moneyKind(moneygrant.StripeAccount, people),
		s.moneyKind(moneygrant.Royalty, videos),
		s.moneyKind(moneygrant.Sale, videos),
		s.moneyKind(moneygrant.OfferLink, videos),
		{name: "node_invitation", read: account.NodesRead, write: nodes, lapses: true, each: s.eachNodeInvitation,
			end: oneByOne(func(ctx context.Context, g grant) error { _, err := s.Cluster.RevokeInvitation(ctx, g.ID); return err })},
	}
}

func (s *Server) moneyKind(kind moneygrant.Kind, write string) grantKind {
	return grantKind{name: string(kind), read: account.VideosRead, write: write,
		each: func(_ context.Context, fn func(grant)) error {
			all, err := s.Money.List(kind)
			for _, g := range all {
				fn(grant{ID: g.ID, Name: g.Name, Payee: g.Payee, CreatedBy: g.By, CreatedAt: g.At, Paused: g.Paused})
			}
			return err
		},
		end: func(ctx context.Context, all []grant) error { return s.Money.End(ctx, kind, grantIDs[string](all)) },
		confirm: func(who account.Caller, g grant) error {
			return s.Money.Confirm(who, kind, moneygrant.Grant{ID: g.ID, Name: g.Name, Payee: g.Payee})
		}}
}

func grantIDs[ID ~string](all []grant) []ID {
	out := make([]ID, len(all))
	for i, g := range all {
		out[i] = ID(g.ID)
	}
	return out
}

// oneByOne ends all grants that it can, and returns the first error. One that has ended meanwhile is no error.
func oneByOne(end func(context.Context, grant) error) func(context.Context, []grant) error {
	return func(ctx context.Context, all []grant) (first error) {
		for _, g := range all {
			if err := end(ctx, g); fault.KindOf(err) != fault.NotFound {
				first = cmp.Or(first, err)
			}
		}
		return first
	}
}

func (s *Server) eachEntry(kind account.Kind) func(context.Context, func(grant)) error {
	return func(_ context.Context, fn func(grant)) error {
		for _, e := range s.Accounts.List(kind) {
			g := grant{ID: e.ID, Name: e.Name, CreatedBy: e.By, CreatedAt: e.CreatedAt, ExpiresAt: e.ExpiresAt, Site: e.Site}
			if kind == account.Key {
				_, g.Suspended = s.Accounts.Rights(e)
			}
			fn(g)
		}
		return nil
	}
}

func (s *Server) eachRecoveredPasskey(_ context.Context, fn func(grant)) error {
	for _, p := range s.Accounts.Recovered() {
		member, _ := s.Accounts.Actor(p.By)
		fn(grant{ID: p.ID, Name: member.Name, CreatedBy: p.RecoveredBy, CreatedAt: p.CreatedAt})
	}
	return nil
}

func (s *Server) endEntries(kind account.Kind) func(context.Context, []grant) error {
	remove := oneByOne(func(ctx context.Context, g grant) error {
		_, err := s.Accounts.Remove(ctx, account.CallerOf(ctx), kind, g.ID)
		return err
	})
	return func(ctx context.Context, all []grant) error {
		defer s.endLapsedNow(ctx)
		return remove(ctx, all)
	}
}

func (s *Server) eachLogin(each func([]byte, func(account.Login)) error) func(context.Context, func(grant)) error {
	return func(_ context.Context, fn func(grant)) error {
		return each(s.token[:], func(l account.Login) {
			fn(grant{ID: l.ID, Name: l.Name, CreatedAt: l.CreatedAt, ExpiresAt: l.ExpiresAt}.backedBy(l.Maker, l.Need))
		})
	}
}

func (s *Server) eachUploadLink(_ context.Context, fn func(grant)) error {
	return s.Accounts.EachLink(func(l account.UploadLink) {
		fn(grant{ID: l.ID, Name: l.Name, CreatedAt: l.CreatedAt, ExpiresAt: l.Until, Video: l.Video, Site: model.Site(l.Site)}.backedBy(l.Maker, l.Need()))
	})
}

// endUploadLinks ends links and their unfinished uploads. The uploads are cancelled before the links are deleted,
// so that a crash leaves the links for the next attempt, and again afterwards, for those that began in between.
func (s *Server) endUploadLinks(ctx context.Context, all []grant) error {
	cancel := oneByOne(func(ctx context.Context, g grant) error {
		return s.Uploads.Cancel(ctx, g.Video, account.UploadLink{ID: g.ID}.Caller().Actor())
	})
	_ = cancel(ctx, all) // a failure must not keep the links alive; the second call reports it
	if err := s.Accounts.EndLinks(grantIDs[string](all)); err != nil {
		return err
	}
	return cancel(ctx, all)
}

func (s *Server) eachWebhook(_ context.Context, fn func(grant)) error {
	for _, h := range s.Webhooks.List() {
		fn(grant{ID: h.ID, Name: h.URL, CreatedBy: h.CreatedBy, CreatedAt: h.CreatedAt, ExpiresAt: h.ExpiresAt, Suspended: h.Suspended})
	}
	return nil
}

func (s *Server) eachAlertAddress(_ context.Context, fn func(grant)) error {
	for _, a := range s.Monitor.Subscriptions() {
		fn(grant{ID: a.Address, CreatedBy: a.By, Suspended: a.Suspended})
	}
	return nil
}

// adoption is the answer for an adopted grant.
type adoption struct {
	ID     string `json:"id"`
	Secret string `json:"secret,omitempty"`
}

// adoptGrant answers POST /v1/grants/{kind}/{grant}:adopt.
func (s *Server) adoptGrant(w http.ResponseWriter, r *http.Request) error {
	k, err := s.kindNamed(r.PathValue("kind"))
	if err != nil {
		return err
	}
	if k.adopt == nil {
		return fault.At("origin/api.adoptGrant", fault.Invalid, "kind", "only a key, webhook or alert_address can be adopted")
	}

	g, err := s.grantToChange(r, k)
	if err != nil {
		return err
	}
	adopted, err := k.adopt(r.Context(), g)
	if err != nil {
		return err
	}

	rest.NoteDetail(r, map[string]string{"kind": k.name, "grant": g.ID, "created_by": g.CreatedBy, "adopted_as": adopted.ID})
	return rest.Send(w, http.StatusOK, adopted)
}

func (s *Server) adoptKey(ctx context.Context, g grant) (adoption, error) {
	defer s.endLapsedNow(ctx)
	e, secret, err := s.Accounts.AdoptKey(ctx, account.CallerOf(ctx), g.ID)
	return adoption{e.ID, secret}, err
}

func (s *Server) adoptWebhook(ctx context.Context, g grant) (adoption, error) {
	h, secret, err := s.Webhooks.Adopt(g.ID, webhook.Author{Actor: account.CallerOf(ctx).Actor()})
	return adoption{h.ID, secret}, err
}

func (s *Server) adoptAlertAddress(ctx context.Context, g grant) (adoption, error) {
	return adoption{ID: g.ID}, s.Monitor.Adopt(g.ID, account.CallerOf(ctx).Actor())
}

func (s *Server) eachPreview(_ context.Context, fn func(grant)) error {
	for _, p := range s.Previews.List() {
		fn(grant{ID: string(p.ID), CreatedAt: p.CreatedAt, ExpiresAt: p.ExpiresAt, Video: p.Video}.backedBy(p.Maker, account.ToUse(account.VideosWrite)))
	}
	return nil
}

func (s *Server) endPreviews(ctx context.Context, all []grant) error {
	ids := grantIDs[model.VideoID](all)
	return s.Previews.End(ctx, func(p preview.Preview) bool { return slices.Contains(ids, p.ID) })
}

func (s *Server) eachViewerSession(_ context.Context, fn func(grant)) error {
	return s.Viewers.EachSession(func(o siteviewer.Opened) {
		g := grant{ID: string(o.ID), Name: o.Account, CreatedAt: o.CreatedAt, ExpiresAt: o.ExpiresAt, Video: o.Video, Site: o.Site}
		fn(g.backedBy(o.Maker, account.ToUse(account.ViewersWrite)))
	})
}

func (s *Server) eachViewerLink(ctx context.Context, fn func(grant)) error {
	for q := (siteviewer.Query{Site: account.CallerOf(ctx).Site, Size: catalog.MaxPage}); ctx.Err() == nil; {
		page, err := s.Viewers.List(q)
		for _, l := range page.Links {
			fn(grant{ID: string(l.ID), Name: l.Account, CreatedBy: l.By, CreatedAt: l.CreatedAt, ExpiresAt: l.ExpiresAt, Site: l.Site})
		}
		if q.After = page.Next; err != nil || page.Next == "" {
			return err
		}
	}
	return ctx.Err()
}

func (s *Server) unlinkViewer(ctx context.Context, g grant) error {
	_, err := s.Viewers.End(ctx, model.LoginID(g.ID), func(l siteviewer.Link) bool { return l.Site == g.Site })
	return err
}

func (s *Server) eachNodeInvitation(ctx context.Context, fn func(grant)) error {
	all, err := s.Cluster.Invitations(ctx)
	if fault.KindOf(err) == fault.Unsupported {
		return nil // the operator makes certificates by hand
	}
	for _, i := range all {
		if i.State == "open" {
			fn(grant{ID: i.ID, Name: joinNames(i.Roles), CreatedAt: i.CreatedAt, ExpiresAt: i.ExpiresAt}.backedBy(i.Maker(), ToInviteNode(i.Roles)))
		}
	}
	return err
}

func (s *Server) eachNode(_ context.Context, fn func(grant)) error {
	for _, n := range s.Cluster.Admitted() {
		fn(grant{ID: string(n.Name), Name: joinNames(n.Roles), CreatedBy: n.InvitedBy, CreatedAt: n.JoinedAt})
	}
	return nil
}

// eachClaimLink lists the unused links as grants. Their ids are CONTRACT-TOKEN.
func (s *Server) eachClaimLink(_ context.Context, fn func(grant)) error {
	if s.Passes == nil {
		return nil
	}
	for _, c := range s.Passes.Collections.List() {
		orders, err := s.Passes.Orders.Of(c.Contract)
		if err != nil {
			return err
		}
		for _, o := range orders {
			if o.State == passes.OrderOpen {
				fn(grant{ID: c.Contract.String() + "-" + o.Token, Name: c.Name, CreatedBy: o.Maker.By, CreatedAt: o.CreatedAt})
			}
		}
	}
	return nil
}

func (s *Server) endClaimLinks(_ context.Context, all []grant) (first error) {
	numbers := map[model.Address][]int64{}
	for _, g := range all {
		address, token, _ := strings.Cut(g.ID, "-")
		contract, err := rest.WalletOf("grant", address)
		number, bad := shop.PassNumber(token)
		if err = cmp.Or(err, bad); err != nil {
			return err
		}
		numbers[contract] = append(numbers[contract], number)
	}
	for contract, some := range numbers {
		first = cmp.Or(first, s.Passes.Orders.EndLinks(contract, some))
	}
	return first
}
