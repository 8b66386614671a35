package cards

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/origin/shop/cards/entitlement"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// A buyer with two phones has two passkeys, and only her email address says that she has paid twice. Anybody can type
// that address at Stripe, so this file only flags orders for the team.

// compareAddress finds the duplicates among the orders with the pass's address, and has those of other passes
// reconciled whose flags are out of date.
func (r *reconciliation) compareAddress(ctx context.Context) error {
	own := r.held[r.passOrder]
	h := r.newHolder(r.contract)
	h.addAlone(r.passOrder, *own)
	for _, pass := range r.cfg.Passes.Holders.OfBuyer(r.contract, own.Email) {
		if pass.Source == passes.FromCard && pass.Number != own.Number {
			h.addAlone(r.passOrderOf(pass.Order), pass)
		}
	}
	if len(h.held) > 1 {
		if err := h.readChain(ctx); err != nil {
			return err
		}
	}
	r.sameAddressAs = entitlement.Duplicates(h.facts(), r.decidedAt)

	var triggers []string
	for passOrder, orders := range h.paid {
		for _, o := range orders {
			isFlagged, isDuplicate := o.SameAddressAs != "", r.sameAddressAs[o.ID] != ""
			if passOrder != r.passOrder && isFlagged != isDuplicate {
				triggers = append(triggers, aboutSession+o.Session)
			}
		}
	}
	return r.addTriggers(append(triggers, r.formerDuplicates()...)...)
}

// formerDuplicates returns triggers for the flagged orders whose original is one of the pass's, and has ended. It finds
// them even if an address has been erased since.
func (r *reconciliation) formerDuplicates() (triggers []string) {
	for _, original := range r.paid[r.passOrder] {
		if !original.isReversed() && !r.held[r.passOrder].IsLost {
			continue
		}

		r.mu.Lock()
		for id := range r.flagged {
			if o := r.orders[id]; o.SameAddressAs == original.ID && o.PassOrder != r.passOrder {
				triggers = append(triggers, aboutSession+o.Session)
			}
		}
		r.mu.Unlock()
	}
	return triggers
}

// withSameAddress notes the result of compareAddress in an order, and adds it to what that needs attention for.
func (r *reconciliation) withSameAddress(o *order, want entitlement.WantedOrder) entitlement.WantedOrder {
	if r.sameAddressAs != nil && r.unread == nil {
		o.SameAddressAs = r.sameAddressAs[o.ID]
	}
	if o.SameAddressAs != "" && !slices.Contains(want.Attention, entitlement.Duplicate) {
		want.Attention = append(slices.Clone(want.Attention), entitlement.Duplicate)
	}
	return want
}
