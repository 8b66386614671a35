package passes

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// More states of a Promise, besides Held.
const (
	Unclaimed  = "unclaimed"
	Arriving   = "arriving"
	NotArrived = "failed"
	TakingBack = "taking_back"
	Ended      = "ended"
)

// Promise is a pass that the origin has given or owes to somebody, as its records have it. The holder may have passed it
// on since, and it may have expired.
type Promise struct {
	Token  string
	Wallet model.Wallet // zero until a link is claimed
	// Former are the wallets from which the origin has moved the pass.
	Former  []model.Wallet
	Passkey bool
	Source  string // gift, link, card or sale
	State   string
	Reason  string // why it has Ended: cancelled, link_ended or taken_back
	Detail  string // why its last transaction waits or failed
	Since   time.Time

	// These are set if it has an order, unless they were erased.
	Ordered            bool
	Order, Name, Email string
	PaidUntil          time.Time // until it is claimed

	Permanent bool      // the origin minted it without an expiry
	Expires   time.Time // as its last transaction left it; zero if the origin does not remember
	Block     uint64    // of its last transaction, if known
}

// Promises lists the orders and gifts of a collection, and the sold passes that the origin has changed, in no order.
func (s Holders) Promises(contract model.Address) []Promise {
	s.mu.Lock()
	defer s.mu.Unlock()
	c := s.collections[contract]
	if c == nil {
		return nil
	}
	all := make([]Promise, 0, max(len(c.orders), len(c.passes)))
	for _, o := range c.orders {
		all = append(all, c.promiseOf(o))
	}
	for _, p := range c.passes {
		if p.order == nil && !p.Wallet.IsZero() && (!p.taken || len(p.Changes) > 0) {
			all = append(all, p.promise())
		}
	}
	return all
}

func (p *pass) promise() Promise {
	h := p.holder()
	r := Promise{Token: h.Token, Wallet: h.Wallet, Passkey: h.Passkey, Source: cmp.Or(h.Source, SourceOfToken(h.Token)), State: h.State,
		Detail: h.Detail, Since: p.AskedAt, Block: p.Block}
	if p.seen.block == p.Block {
		r.Expires = p.seen.Expires
	}
	for _, ch := range p.Changes {
		if ch.State == Done {
			r.Expires = later(r.Expires, ch.Expires)
		}
	}
	r.Permanent = p.Lasts == 0 && p.given() && r.Expires.IsZero()
	if !p.MovedTo.IsZero() {
		r.Former = append([]model.Wallet{p.Wallet}, p.Former...)
	}
	switch {
	case p.TakenBack:
		r.State, r.Reason = Ended, "taken_back"
	case h.State == "renewing":
		r.State = Held
	}
	return r
}

// promiseOf needs s.mu.
func (c *collection) promiseOf(o *order) Promise {
	r, p := Promise{Token: strconv.FormatInt(o.Number, 10), State: Unclaimed, PaidUntil: o.PaidUntil}, c.passes[o.Number]
	if p != nil {
		r = p.promise()
		r.Permanent = r.Permanent && o.Lasts == 0 && o.PaidUntil.IsZero()
	}
	r.Ordered, r.Source, r.Since = true, "link", o.CreatedAt
	r.Order, r.Name, r.Email = o.ID, o.Name, o.email()
	if _, isPaid := c.paid[o.Number]; isPaid {
		r.Source = "card"
	}
	if !o.Sale.IsZero() {
		r.Source, r.Order = "sale", "" // the origin made its id up
	}
	switch {
	case p == nil && (o.Ended || c.hasLapsed(o)):
		r.State, r.Reason = Ended, "link_ended"
	case p != nil && p.Wallet.IsZero(), o.Cancelled && (p.TakenBack || p.last().Kept):
		r.State, r.Reason, r.Detail = Ended, "cancelled", ""
	}
	return r
}

// SourceOfToken returns "sale" for the ids that sales made here mint, and otherwise nothing.
func SourceOfToken(id string) string {
	if n, err := strconv.Atoi(id); err == nil && n > saleRange && n/saleRange <= maxSales {
		return "sale"
	}
	return ""
}

// Read reads passes from the chain, at a block that is not older than the given one.
func (s Holders) Read(ctx context.Context, contract model.Address, block uint64, ids []string) ([]model.PassState, error) {
	const op = "origin/shop/passes.Read"
	c, err := s.deployed(contract)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	var all []model.PassState
	for some := range slices.Chunk(ids, renewalsPerRead) {
		states, _, err := c.readFrom(ctx, block, some...)
		if err != nil {
			return all, fault.Wrap(op, err)
		}
		all = append(all, states...)
	}
	return all, nil
}
