package cards

import (
	"context"
	"slices"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/entitlement"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// This file keeps a buyer from paying twice on two devices.

// isSignedIn reports whether the buyer has proved an account's address. A member's link names the account without that.
func isSignedIn(to passes.Recipient) bool { return to.IsAccount && to.Email != "" }

// closeOtherDevices leaves an account's open checkouts for a collection paid or abandoned. Until unlock is called, the
// account's next checkout waits, so that it finds the caller's.
func (s *Service) closeOtherDevices(ctx context.Context, contract model.Address, w model.Wallet) (unlock func(), err error) {
	if !s.knowsAllOrders() {
		if err := s.awaitCatchUp(ctx); err != nil {
			return nil, err
		}
	}

	unlock, err = s.lock(ctx, "account/"+contract.String()+w.String())
	if err != nil {
		return nil, err
	}
	if err := s.closeCheckoutsFor(ctx, contract, w); err != nil {
		unlock()
		return nil, err
	}
	return unlock, nil
}

// closeCheckoutsBeside closes the other checkouts for the recipient and the videos of an order that has just been paid.
// unpaid is the order as it was before. If one is paid all the same, it is refunded.
func (s *Service) closeCheckoutsBeside(ctx context.Context, unpaid order) {
	if unpaid.Recipient.IsZero() {
		return
	}
	if err := s.closeCheckoutsFor(ctx, unpaid.Contract, unpaid.Recipient); err != nil && ctx.Err() == nil {
		s.cfg.Log.Warn("second checkout of a buyer not closed", zap.String("order", unpaid.ID), zap.Error(err))
	}
}

// closeCheckoutsFor closes those for a wallet, of a collection and its bundles or courses.
func (s *Service) closeCheckoutsFor(ctx context.Context, contract model.Address, w model.Wallet) error {
	for _, o := range s.openCheckoutsOf(w) {
		if s.areRelated(o.Contract, contract) {
			if err := s.closeIfOpen(ctx, o.ID); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Service) openCheckoutsOf(w model.Wallet) (out []order) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id := range s.pending {
		if s.orders[id].Recipient == w {
			out = append(out, s.orders[id])
		}
	}
	return out
}

// ownMembership returns the PassOrder of an account's membership; empty if it has none.
func (s *Service) ownMembership(contract model.Address, to passes.Recipient) string {
	var own []order
	for _, pass := range s.cfg.Passes.Holders.In(contract, to.Wallet) {
		// A stranger can pay for the account's wallet, and then has the link of that pass. She must not rejoin with it.
		isDelivered := pass.Passkey.Key == to.Passkey.Key
		if isDelivered && pass.Phase == passes.PhaseHeld && !pass.Withheld {
			own = append(own, s.paidOrdersOf(s.passOrderOf(pass.Order))...)
		}
	}

	// A restored database may count a pass as held that was burnt for a refund which has then failed.
	own = slices.DeleteFunc(own, func(o order) bool { return o.State == Unfulfilled && o.attention() == entitlement.RefundFailed })
	return current(own, s.now()).PassOrder
}

// checkAddress fails if an account's address has what it wants to buy on a passkey, in a wallet or as an unused link.
func (s *Service) checkAddress(ctx context.Context, contract model.Address, n NewCheckout, p entitlement.Purchase) error {
	h := s.newHolder(contract)
	for _, pass := range s.cfg.Passes.Holders.OfBuyer(n.To.Email, &contract) {
		if pass.Wallet != n.To.Wallet {
			h.addAlone(s.passOrderOf(pass.Order), pass)
		}
	}
	if h.readChain(ctx) != nil {
		return errPaused
	}

	p.Proven = "" // the account cannot replace a membership that is elsewhere
	if entitlement.Admit(h.facts(), p, s.now()).Refusal != entitlement.Admitted {
		return fault.At("origin/shop/cards", fault.Conflict, "/address",
			"this email address has the pass already, on a passkey, in a wallet or as an unused link")
	}
	return nil
}
