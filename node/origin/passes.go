package origin

import (
	"cmp"
	"context"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/json"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/origin/api/shop"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/shop/label"
	"github.com/streamgate/streamgate/origin/shop/passes"
	"github.com/streamgate/streamgate/origin/shop/passes/adoption"
	"github.com/streamgate/streamgate/origin/shop/paymonitor"
)

// passKey derives the key for claim links and token ids.
func passKey(master []byte) ([]byte, error) {
	key, err := hkdf.Key(sha256.New, master, nil, "streamgate claim links", sha256.Size)
	return key, fault.Wrap("node/origin.passKey", err)
}

// buildPasses builds the service that creates passes for creators. It stays nil if no payer is configured.
func (r *role) buildPasses(labels *label.Store) (err error) {
	if len(r.payers) == 0 {
		return nil
	}
	cfg := passes.Config{Payers: map[model.ChainID]passes.Payer{}, Ledger: r.ledger, Limits: r.claimLimits,
		Store: r.rows.Bucket("passes"), Records: r.rows.Bucket("pass_records").WithFormat(compat.Passes),
		Labels: labels, Key: r.passKey, Tell: r.stream.events.Append, Log: r.Log, PublicURL: r.Conf.Origin.PublicURL}
	cfg.PasskeyDomain.Store = r.rows.Bucket("passkey_domains")
	cfg.PasskeyDomain.Current, _ = r.Conf.PasskeyDomain()

	if cfg.Admin, err = r.Conf.Origin.Claims.SecondAdmin(); err != nil {
		return err
	}
	cfg.Checkpoints = r.rows.Bucket("sponsor") // the ledger reads only its own prefixes
	cfg.Finders = map[model.ChainID]adoption.Finder{}
	for _, p := range r.payers {
		cfg.Payers[p.Chain()] = passPayer{p}
		cfg.Finders[p.Chain()] = p
		cfg.Chains = append(cfg.Chains, p.Chain())
	}
	if r.passes, err = passes.New(cfg); err != nil {
		return err
	}
	r.parts.AddService("passes for creators", r.passes.Run)
	r.parts.AddService("token ids for watchers", r.tellKnownTokens)
	r.monitorPayments()
	return nil
}

// monitorPayments reports the balance, the budget and the waiting steps. A standby builds none of this.
func (r *role) monitorPayments() {
	paymonitor.NewMetrics(r.Metrics, r.passes.Payments)
	paymonitor.RegisterFullest(r.Metrics, r.passes.Collections.Fullest)
	monitor := paymonitor.New(r.passes.Payments, r.Log)
	r.parts.AddService("warnings about payments", monitor.Run)
	r.parts.AddCheck(monitor.Check)
	r.parts.Payments = monitor

	r.checked.Payments = monitor.Report
	r.checked.RereadFunds = func(ctx context.Context) {
		for _, p := range r.payers {
			p.RereadFunds(ctx)
		}
	}
}

// stockInterval is how soon edges hear that a plan has begun or stopped selling.
const stockInterval = 500 * time.Millisecond

// followStock makes the edges' offers and the sales on the chain follow the videos of the managed passes.
func (r *role) followStock(ctx context.Context) error {
	announce := r.catalog.StockAnnouncer()
	pauseSales := r.passes.Sales.Pauser(func(plan model.OfferPlan) (bool, error) {
		stock, err := r.catalog.StockOf(plan)
		return stock == catalog.Gone, err
	})

	wasFailing := false
	for {
		select {
		case <-ctx.Done():
			return nil
		case <-time.After(stockInterval):
		}

		pauseSales(time.Now())
		err := announce()
		if err != nil && !wasFailing {
			r.Log.Warn("edges may offer outdated plans for five minutes", zap.Error(err))
		}
		wasFailing = err != nil
	}
}

// PassVideos lists the videos whose gates name a contract, newest first, except those of test keys.
func (c cluster) PassVideos(ref model.TokenRef) (out []shop.PassVideo) {
	type use struct{ names, checksExpiry, needsExpiry bool }
	uses, page := map[string]use{}, c.watchURL("")
	offerOf := c.catalog.Offerer()
	for _, v := range c.catalog.Gated() {
		u, known := uses[string(v.Gate)]
		if !known {
			if g, err := c.ParseGate(v.Gate); err == nil {
				opens := func(v model.Validity) bool { return g.Rule.IsMetBy(ref, v) }
				u = use{slices.Contains(g.Rule.Contracts(), ref), !opens(model.TokenExpired), opens(model.TokenRuns) && !opens(model.TokenPermanent)}
			}
			uses[string(v.Gate)] = u
		}
		if !u.names || v.Test {
			continue
		}
		one := shop.PassVideo{ID: v.ID, Title: v.Title, Gate: v.Gate, ChecksExpiry: u.checksExpiry, NeedsExpiry: u.needsExpiry, Listed: v.Listed}
		one.Stored, one.Offered = *cmp.Or(v.Offer, &model.Offer{}), *cmp.Or(offerOf(v), &model.Offer{})
		if v.Visible && page != "" {
			one.WatchURL = page + string(v.ID)
		}
		out = append(out, one)
	}
	return out
}

// Track makes the watchers index a contract, even if no gate names it.
func (c cluster) Track(ctx context.Context, ref model.TokenRef) error {
	_, err := c.indexes.Track(ctx, ref.Chain, []model.Address{ref.Contract})
	return err
}

// passkeys says how passkeys and email accounts can satisfy a gate.
func (r *role) passkeys(gate json.RawMessage) model.Passkeys {
	if r.passes == nil {
		return model.Passkeys{}
	}
	g, err := r.ParseGate(gate)
	if err != nil {
		return model.Passkeys{}
	}
	made := slices.DeleteFunc(g.Rule.Contracts(), func(ref model.TokenRef) bool { return !r.passes.Collections.Made(ref) })
	domain, _ := r.Conf.PasskeyDomain()
	if len(made) == 0 || domain == "" {
		return model.Passkeys{AccountPage: r.accountPage(made...)}
	}
	out := model.Passkeys{PasskeyDomain: domain, ClaimPage: r.Conf.Origin.PublicURL + "/claim", PasskeyPasses: made}
	out.AccountPage = r.accountPage(made...)
	out.SiteMoved = r.passes.Buyers.HasStranded()
	if r.sendsMail() {
		out.RecoveryPage = r.Conf.Origin.PublicURL + "/recover"
	}
	return out
}

// isForViewersDomain reports whether a signature is by a passkey of a domain that customers use, or once used.
func (r *role) isForViewersDomain(signature []byte) bool {
	if r.passes == nil {
		return false
	}
	return slices.ContainsFunc(r.passes.Buyers.PasskeyDomains(), func(domain string) bool { return passkey.ForDomain(signature, domain) })
}

// Offer returns the offer of a published or announced video.
func (c cluster) Offer(ctx context.Context, id model.VideoID) (*model.Offer, error) {
	return c.catalog.Offer(ctx, id)
}

// PasskeyDomain returns the domain of viewers' passkeys, and whether they work on the watch page.
func (c cluster) PasskeyDomain() (domain string, watch bool) {
	domain, _ = c.Conf.PasskeyDomain()
	return domain, conf.UnderDomain(c.watchURL(""), domain)
}

// WatchURL returns the address of a video's page.
func (c cluster) WatchURL(id model.VideoID) string { return c.watchURL(id) }
