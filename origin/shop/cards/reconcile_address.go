package cards

import (
	"cmp"
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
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

	triggers := r.compareOtherCollections()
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

// compareOtherCollections finds a course and its bundle among the orders with the pass's address. It flags the pass's
// own order if that is the later one, and otherwise returns a trigger for the other.
func (r *reconciliation) compareOtherCollections() (triggers []string) {
	if r.cfg.Includes == nil {
		return nil
	}

	for _, pass := range r.cfg.Passes.Holders.OfBuyerExcept(r.contract, r.held[r.passOrder].Email) {
		for _, other := range r.paidOrdersOf(r.passOrderOf(pass.Order)) {
			for _, own := range r.paid[r.passOrder] {
				switch {
				case r.paysAgain(own, other):
					r.sameAddressAs[own.ID] = cmp.Or(r.sameAddressAs[own.ID], other.ID)
				case other.SameAddressAs == "" && r.paysAgain(other, own):
					triggers = append(triggers, aboutSession+other.Session)
				}
			}
		}
	}
	return triggers
}

// paysAgain reports whether an order pays for the videos of an earlier one in another collection. Whoever adds a bundle
// to a course means to, unless both checkouts were open at once.
func (s *Service) paysAgain(later, earlier order) bool {
	isLater := newestFirst(later, earlier) < 0
	if !isLater || !later.ComparesAddress || later.isReversed() || earlier.isReversed() {
		return false
	}

	first, second := s.passRefOf(earlier), s.passRefOf(later)
	if later.PaidAt.Sub(earlier.PaidAt) < entitlement.SameMoment {
		return s.cfg.Includes(first, second) || s.cfg.Includes(second, first)
	}
	return s.outlasts(earlier, later) && s.cfg.Includes(first, second)
}

// outlasts reports whether the pass of an order is valid for as long as that of a later one.
func (s *Service) outlasts(earlier, later order) bool {
	first, _ := s.cfg.Passes.Holders.OfOrder(earlier.Contract, earlier.PassOrder)
	if earlier.Every == "" {
		return first.Lasts == 0
	}
	return s.willBeCharged(earlier) && s.willBeCharged(later)
}

func (s *Service) passRefOf(o order) model.TokenRef {
	c, _ := s.cfg.Passes.Collections.Get(o.Contract) // an unknown one opens nothing
	return model.TokenRef{Chain: c.Chain, Contract: o.Contract}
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
