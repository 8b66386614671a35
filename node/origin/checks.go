package origin

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/checks"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/events/alert"
	"github.com/streamgate/streamgate/origin/shop/mail/relay"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// buildChecks builds the monitor of the site's checks.
func (r *role) buildChecks() (err error) {
	site := &r.checked
	site.Self, site.Chains = r.Conf.Node.Name, r.Chains
	site.Nodes, site.Admitted = cluster{r}.Nodes, cluster{r}.Admitted
	site.ReadContract = func(ctx context.Context, chain model.ChainID) {
		_, _ = r.Watchers.Identify(ctx, chain, []model.Address{chains.Factory()}, "") // the watcher's status has the result
	}
	site.Restored = r.Restored.Check
	site.Cards = r.cards
	site.LacksVideos = r.lacksVideos
	site.Mail = r.outbox
	site.Accounts = r.accounts
	site.SSO = r.sso
	site.Webhooks = r.stream.webhooks
	site.Settings = r.settings.Effective

	site.Library.Catalog, site.Library.Content = r.catalog, r.store
	site.Library.Chains = r.Chains
	r.parts.AddService("search for videos without content", site.Library.Run)

	r.nameStricterGates(&site.Stricter)

	o := r.Conf.Origin
	cfg := alert.Config{Source: site, Rows: r.rows.Bucket("alerts"), Tell: r.stream.events.Append, Address: relay.Address,
		MayRead:  func(actor string) bool { return r.accounts.May(actor, account.NodesRead) },
		Mailer:   checks.Mailer{Outbox: r.outbox}, // a nil outbox is off
		SiteName: r.siteNamer(), PublicURL: strings.TrimSuffix(o.PublicURL, "/"), Log: r.Log.Named("checks")}

	if r.monitor, err = alert.Open(cfg); err != nil {
		return err
	}
	r.parts.Status = r.monitor
	return nil
}

func (r *role) nameStricterGates(s *checks.StricterGates) {
	s.Catalog, s.Parse = r.catalog, r.catalog.Parsed
	s.Rows, s.Identify = r.rows.Bucket("alerts"), r.Watchers.Identify
	s.Managed = func(ref model.TokenRef) (isManaged, expires bool) {
		if r.passes == nil || !r.passes.Collections.Made(ref) {
			return false, false
		}
		isTimed := slices.ContainsFunc(r.passes.Sales.Of(ref.Contract), func(sale passes.Sale) bool { return sale.Lasts > 0 })
		return true, isTimed || slices.ContainsFunc(r.passes.Holders.Promises(ref.Contract), func(p passes.Promise) bool {
			return !p.Permanent && p.State == passes.Held
		})
	}
	s.TellTeam = func(subject, text string) error {
		if !r.outbox.IsOn() {
			return nil
		}
		return r.outbox.TellTeam(subject, subject, text)
	}
	r.parts.AddService("notice of stricter gates", s.Run)
}

// lacksVideos reports whether a price is not on sale. Drafts that nobody has paid for yet are merely being prepared.
func (r *role) lacksVideos(price model.OfferPlan) bool {
	if !r.catalog.IsGone(price) {
		return false
	}
	sold := r.cards.Figures(price.Pass)
	hasBuyers := len(sold.Income) > 0 || (sold.Members != nil && sold.Members.Count > 0)
	return hasBuyers || !r.catalog.HasOnlyDrafts(price)
}

// siteNamer returns a function that names the site in emails to its team.
func (r *role) siteNamer() func() string {
	look := r.siteLook()
	return func() string { return cmp.Or(look().Name, r.Conf.Origin.Host(), string(r.Conf.Node.Name)) }
}
