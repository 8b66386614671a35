package loss

import (
	"context"
	"slices"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/shop/customers"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// patience is how long a count waits for the chain, while the creator waits for the question.
const patience = 4 * time.Second

// countLosers counts the customers who have paid to pass one of the old gates, and do not pass the next one.
func (c *Counter) countLosers(ctx context.Context, old []model.Gate, next model.Gate) (n int, exact bool) {
	old = slices.DeleteFunc(slices.Clone(old), func(g model.Gate) bool {
		isNarrowed := gate.Widens(next, g)
		return !isNarrowed || !g.Rule.Has(canBeSold)
	})
	if len(old) == 0 {
		return 0, true
	}

	all, err := c.Customers(ctx, patience)
	if err != nil { // the rest of the answer is still worth having
		return 0, false
	}

	free := c.freeSales()
	mayBeMore := slices.ContainsFunc(old, func(g model.Gate) bool { return g.Rule.Has(needsChain) })
	for _, one := range all.Customers {
		hasBought := func(g model.Gate) bool { return hasPaidFor(g.Rule, one, free) && admits(g.Rule, one) }
		switch {
		case !slices.ContainsFunc(old, hasBought):
		case !admits(next.Rule, one):
			n++
		case needsUnknownExpiry(next.Rule, one):
			mayBeMore = true
		}
	}

	mayBeFewer := n > 0 && next.Rule.Has(needsChain)
	return n, all.Complete && !mayBeMore && !mayBeFewer
}

// needsUnknownExpiry reports whether a rule wants the expiry of a pass that was made elsewhere, which the origin does not read.
func needsUnknownExpiry(r model.Rule, c *customers.Customer) bool {
	return slices.ContainsFunc(c.Passes, func(h *customers.Holding) bool {
		wantsExpiry := func(condition model.Rule) bool { return condition.Subscription != nil && counts(condition, h) }
		return h.Source == "" && h.EndsAt.IsZero() && r.Has(wantsExpiry)
	})
}

func canBeSold(r model.Rule) bool {
	return r.ERC721 != nil || r.Subscription != nil || r.ERC1155 != nil
}

// needsChain reports whether the list of customers cannot tell who meets a condition.
func needsChain(r model.Rule) bool { return r.ERC1155 != nil || r.ERC20 != nil || r.User != nil }

func hasPaidFor(r model.Rule, c *customers.Customer, free map[model.Address][]passes.Sale) bool {
	return slices.ContainsFunc(c.Passes, func(h *customers.Holding) bool {
		isCounted := r.Has(func(condition model.Rule) bool { return counts(condition, h) })
		return isCounted && !wasFree(h, free[h.Ref().Contract])
	})
}

func wasFree(h *customers.Holding, free []passes.Sale) bool {
	if h.Source != passes.FromSale {
		return h.Source == passes.FromGift
	}
	id, _ := strconv.ParseUint(h.Token, 10, 64) // the ids of sales are small
	return slices.ContainsFunc(free, func(s passes.Sale) bool { return id >= s.FirstID && id < s.FirstID+uint64(s.Number) })
}

// admits reports whether one of a customer's wallets meets a rule. Passes in different wallets do not add up.
func admits(r model.Rule, c *customers.Customer) bool {
	tried := map[model.Wallet]bool{}
	for _, h := range c.Passes {
		if !tried[h.Wallet] && meets(r, c, h.Wallet) {
			return true
		}
		tried[h.Wallet] = true
	}
	return false
}

func meets(r model.Rule, c *customers.Customer, w model.Wallet) bool {
	switch {
	case r.Any != nil:
		return slices.ContainsFunc(r.Any, func(part model.Rule) bool { return meets(part, c, w) })
	case r.All != nil:
		return !slices.ContainsFunc(r.All, func(part model.Rule) bool { return !meets(part, c, w) })
	case r.Allow != nil:
		return slices.Contains(r.Allow, w)
	}

	var held uint64
	for _, h := range c.Passes {
		isUsable := h.Wallet == w || h.Wallet.IsZero() // she can claim a link to any wallet
		if isUsable && counts(r, h) {
			held++
		}
	}
	if r.ERC721 != nil {
		return held >= r.ERC721.Min
	}
	return held > 0
}

// counts reports whether a single condition counts a pass, now or once it has arrived.
func counts(r model.Rule, h *customers.Holding) bool {
	switch {
	case h.State == passes.Ended || h.State == passes.TakingBack:
		return false
	case r.ERC721 != nil:
		one := *r.ERC721
		one.Min = 1
		return model.Rule{ERC721: &one}.IsMetBy(h.Ref(), model.ValidityOf(h.State == customers.Expired))
	}
	return r.Subscription != nil && !h.Permanent && r.IsMetBy(h.Ref(), model.ValidityOf(h.State == customers.Expired))
}
