package cards

import (
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/entitlement"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// A buyer whose wallet hangs may pay by card, and on the chain as well. The origin takes no part in that second payment.
const (
	// lookAgainAfter finds a transaction that was mined after the order, or that the index did not have yet.
	lookAgainAfter = time.Hour
	// lookFor ends the retries after errors.
	lookFor = 24 * time.Hour
	// renewalTime is how long before the end of a pass another one counts as its renewal; half of a shorter pass.
	renewalTime = 7 * 24 * time.Hour
	lookTimeout = 5 * time.Second
)

// withChainSales adds PaidOnChain to what an order needs attention for. It stays until the order is refunded.
func (r *reconciliation) withChainSales(ctx context.Context, o order, want entitlement.WantedOrder) entitlement.WantedOrder {
	if o.isReversed() {
		return want
	}

	isFound := slices.Contains(slices.Concat(o.Attention, o.Dismissed), entitlement.PaidOnChain)
	age := r.decidedAt.Sub(o.PaidAt)
	if !isFound && age < lookFor && len(r.paidSales()) > 0 {
		var err error
		isFound, err = r.hasSoldPass(ctx, o.PaidAt)

		again := r.decidedAt.Add(lookAgainAfter)
		isUndecided := err != nil || age < lookAgainAfter
		isSooner := want.NextAt.IsZero() || again.Before(want.NextAt)
		if isUndecided && isSooner {
			want.NextAt = again
		}
	}

	if isFound {
		want.Attention = append(slices.Clone(want.Attention), entitlement.PaidOnChain)
	}
	return want
}

// paidSales returns the sales on the chain at which the holder could have paid. A passkey cannot.
func (r *reconciliation) paidSales() []passes.Sale {
	pass := r.held[r.passOrder]
	if r.cfg.TokensOf == nil || pass.Wallet.IsZero() || pass.Passkey != (passes.Credential{}) {
		return nil
	}
	return slices.DeleteFunc(r.cfg.Passes.Sales.Of(r.contract), func(s passes.Sale) bool { return s.Price == "0" })
}

// hasSoldPass reports whether the holder has a pass from a paid sale that was not about to end at the time of an order.
func (r *reconciliation) hasSoldPass(ctx context.Context, orderedAt time.Time) (bool, error) {
	ctx, cancel := context.WithTimeout(ctx, lookTimeout)
	defer cancel()

	c, _ := r.cfg.Passes.Collections.Get(r.contract) // it has sales
	wallet := r.held[r.passOrder].Wallet
	tokens, err := r.cfg.TokensOf(ctx, model.TokenRef{Chain: c.Chain, Contract: c.Contract}, wallet)
	if err != nil {
		return false, err
	}

	for _, sale := range r.paidSales() {
		sold := slices.DeleteFunc(slices.Clone(tokens), func(id string) bool { return !sale.Mints(id) })
		if len(sold) == 0 {
			continue
		}

		at := orderedAt.Add(min(renewalTime, lengthOf("", sale.Lasts)/2))
		isValid, err := r.cfg.Passes.Holders.AnyValidAt(ctx, r.contract, wallet, sold, at)
		if err != nil || isValid {
			return isValid, err
		}
	}
	return false, nil
}
