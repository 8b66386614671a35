// Package moneygrant lists and ends whatever directs buyers' money: sales, royalties, links to other shops, and the
// Stripe account.
//
// The grants are derived from the catalog, the passes and the cards, so the list is complete even for what an earlier
// release has stored. Only their makers are stored here. A maker is recorded before its grant takes effect, and a
// grant's id follows from where the money goes. So editing or copying a grant does not change its maker.
package moneygrant

import (
	"context"
	"sync"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Kind is a kind of grants, as the API names it.
type Kind string

// The kinds that direct money.
const (
	Sale          Kind = "sale"
	Royalty       Kind = "royalty"
	OfferLink     Kind = "offer_link"
	StripeAccount Kind = "stripe_account"
)

// Grant is one way in which money reaches somebody.
type Grant struct {
	ID     string
	Name   string // what is paid for
	Payee  string // a wallet, a URL or a Stripe account; empty for a free sale, or if it is unknown
	By     string // as in account.Caller.Actor; empty if it is unknown
	At     time.Time
	Paused bool // a Stripe account that is revoked, and still gets renewals
}

// Videos has the offers of single videos.
type Videos interface {
	Get(ctx context.Context, id model.VideoID) (model.Video, error)
	SetOffer(ctx context.Context, id model.VideoID, offer *model.Offer) (model.Video, error)
}

// Config configures a Registry. Passes and Cards are nil if the operator pays for no passes.
type Config struct {
	Accounts *account.Accounts
	Catalog  *catalog.Catalog
	Videos   Videos
	Passes   *passes.Service
	Cards    *cards.Service
	Log      *zap.Logger
}

// Registry has the grants of an origin. Safe for concurrent use.
type Registry struct {
	cfg    Config
	makers *kv.Bucket
	// writing keeps Prune from deleting a row that was written after it has looked.
	writing sync.Mutex
}

// New does not access the database. The caller must run the Registry.
func New(cfg Config, db *kv.DB) *Registry {
	return &Registry{cfg: cfg, makers: db.Bucket("money_grants")}
}

// List returns the grants of a kind, in no order. It asks neither a chain nor Stripe.
func (r *Registry) List(kind Kind) ([]Grant, error) {
	if kind == StripeAccount {
		return r.stripeAccount(), nil
	}

	inEffect, err := r.inEffect(kind)
	if err != nil {
		return nil, err
	}
	return r.withMakers(kind, inEffect)
}

// inEffect returns the grants of a kind whose makers are stored here, by id.
func (r *Registry) inEffect(kind Kind) (map[string]Grant, error) {
	switch kind {
	case Sale:
		return r.sales()
	case OfferLink:
		return r.links()
	}
	return r.royalties(), nil
}

// End revokes some grants. Transactions follow in the background. After a failure, the rest is still listed.
func (r *Registry) End(ctx context.Context, kind Kind, ids []string) error {
	wanted := map[string]bool{}
	for _, id := range ids {
		wanted[id] = true
	}

	switch kind {
	case Sale:
		return r.endSales(ctx, wanted)
	case OfferLink:
		return r.endLinks(ctx, wanted)
	case Royalty:
		return r.endRoyalties(wanted)
	}
	return r.cfg.Cards.Pause(ids[0])
}

// Confirm makes the caller the maker of a listed grant, and resumes the checkouts of a Stripe account.
func (r *Registry) Confirm(who account.Caller, kind Kind, g Grant) error {
	if err := r.Allow(who); err != nil {
		return err
	}
	if kind == StripeAccount {
		return r.cfg.Cards.Confirm(g.ID, who.Actor())
	}
	return r.record(who, kind, g.ID, maker{Name: g.Name, Payee: g.Payee})
}

// Allow fails with Forbidden if the caller has lost access, because a slow request can outlast a removal.
func (r *Registry) Allow(who account.Caller) error {
	if !r.cfg.Accounts.May(who.Actor(), account.SignedIn) {
		return fault.New("origin/shop/moneygrant.Allow", fault.Forbidden, "%s lost access during the request", who)
	}
	return nil
}

func (r *Registry) stripeAccount() []Grant {
	if r.cfg.Cards == nil {
		return nil
	}
	a, isConnected := r.cfg.Cards.Payee()
	if !isConnected {
		return nil
	}
	return []Grant{{ID: a.ID, Payee: a.Description, By: a.By, At: a.Since, Paused: a.Paused}}
}

func (r *Registry) collections() []passes.Collection {
	if r.cfg.Passes == nil {
		return nil
	}
	return r.cfg.Passes.Collections.List()
}
