package cards

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Grace is how long a member's pass is valid beyond the period that they have paid for. Stripe charges about an hour after
// a period has ended, and the origin or the chain may be down then.
const Grace = 48 * time.Hour

// subscription is zero for a single payment.
type subscription struct {
	ID          string                `json:"id"`
	State       model.MembershipState `json:"state"`
	Invoice     string                `json:"invoice"`              // the last paid one
	IsRenewal   bool                  `json:"is_renewal,omitempty"` // that invoice is not the first
	PaidUntil   time.Time             `json:"paid_until"`
	CancelledAt time.Time             `json:"cancelled_at,omitzero"`
	// RenewedUntil is the expiry that the pass has, or is being renewed to.
	RenewedUntil time.Time `json:"renewed_until,omitzero"`
}

// charges reports whether Stripe may charge the member again. They can undo a cancellation until the period ends.
func (s subscription) charges() bool { return s.ID != "" && s.State != model.MembershipEnded }

// validUntil returns the expiry that the pass must have; zero for a single payment.
func (s subscription) validUntil() time.Time {
	if s.ID == "" {
		return time.Time{}
	}
	return s.PaidUntil.Add(Grace)
}

func (s *subscription) note(current stripe.Subscription) {
	s.ID, s.CancelledAt = current.ID, current.CanceledAt.UTC()
	// A subscription can also be set to end after further payments.
	endsNow := current.CancelAtPeriodEnd || (current.CancelAt != 0 && !current.CancelAt.UTC().After(s.PaidUntil))
	switch {
	case current.IsOver():
		s.State = model.MembershipEnded
	case endsNow:
		s.State = model.MembershipEnding
	case current.Status == "active" || current.Status == "trialing":
		s.State = model.MembershipActive
	default:
		s.State = model.MembershipPastDue
	}
}

// readInvoices notes until when a member has paid, and with which payment.
func (st *settlement) readInvoices(ctx context.Context) error {
	o, sub := &st.order, &st.order.Subscription
	paid, err := st.api.PaidInvoices(ctx, st.session.Subscription.ID)
	if err != nil {
		return err
	}
	// A creator can bill a member for something else on an invoice of its own.
	paid = slices.DeleteFunc(paid, func(i stripe.Invoice) bool { return i.PeriodEnd().IsZero() })
	if len(paid) == 0 {
		return fault.New("origin/shop/cards", fault.Unavailable, "Stripe lists no paid invoice for a new membership yet")
	}
	last := slices.MaxFunc(paid, func(a, b stripe.Invoice) int { return a.PeriodEnd().Compare(b.PeriodEnd()) })
	sub.Invoice, sub.PaidUntil, sub.IsRenewal = last.ID, last.PeriodEnd(), len(paid) > 1
	o.Payment, o.Amount = last.Payment(), moneyOf(last.AmountPaid, last.Currency)
	sub.note(st.session.Subscription.Value)
	return nil
}

// stopChargingIfLost ends a subscription whose money has gone back, or whose member is without the pass.
func (st *settlement) stopChargingIfLost(ctx context.Context) error {
	o := &st.order
	if !o.Subscription.charges() {
		return nil
	}
	if !o.isReversed() {
		lost, err := st.cfg.Passes.Holders.Lost(ctx, o.Contract, o.PassOrder)
		if len(lost) == 0 {
			return err
		}
	}
	ended, err := st.api.CancelSubscription(ctx, o.Subscription.ID)
	if err != nil {
		return err
	}
	o.Subscription.note(ended)
	return st.store(*o)
}

// review has the memberships settled whose passes are lost. Only the chain knows of a transfer.
func (s *Service) review(ctx context.Context) (lastErr error) {
	members := map[model.Address]map[string][]string{} // their sessions, by collection and PassOrder
	for _, o := range s.selectOrders(func(o order) bool { return o.Subscription.charges() }) {
		if members[o.Contract] == nil {
			members[o.Contract] = map[string][]string{}
		}
		members[o.Contract][o.PassOrder] = append(members[o.Contract][o.PassOrder], aboutSession+o.Session)
	}
	for contract, sessions := range members {
		lost, err := s.cfg.Passes.Holders.Lost(ctx, contract, slices.Collect(maps.Keys(sessions))...)
		var triggers []string
		for _, id := range lost {
			triggers = append(triggers, sessions[id]...)
		}
		if err = cmp.Or(s.addTriggers(triggers...), err); err != nil && ctx.Err() == nil {
			s.cfg.Log.Warn("passes of members not read", zap.Stringer("contract", contract), zap.Error(err))
			lastErr = err
		}
	}
	return lastErr
}

// lastMembership returns the newest membership that has paid for the pass of an order.
func (s *Service) lastMembership(passOrder string) (last order, found bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, id := range s.byPass[passOrder] {
		if o := s.orders[id]; o.Every != "" && (!found || newestFirst(o, last) < 0) {
			last, found = o, true
		}
	}
	return last, found
}

// PassOrder returns the id under which a collection has the pass of an order. That is the order's own, unless a member
// has come back with it.
func (s *Service) PassOrder(contract model.Address, id string) string {
	o, _ := s.orderWith(strings.ToLower(strings.TrimSpace(id)))
	_, hasOwn := s.cfg.Passes.Orders.With(contract, id)
	if hasOwn || o.Contract != contract || o.State == Unpaid {
		return id
	}
	return o.PassOrder
}

// successorOf returns the id of a later membership that has taken over an order's pass, or nothing.
func (s *Service) successorOf(o order) string {
	if last, found := s.lastMembership(o.PassOrder); found && last.PaidAt.After(o.PaidAt) {
		return last.ID
	}
	return ""
}

// membershipOf returns nil for a single payment.
func (s *Service) membershipOf(o order) *model.Membership {
	if o.Subscription.ID == "" {
		return nil
	}
	a, _ := s.connected() // without an account there is no portal
	return &model.Membership{State: o.Subscription.State, Price: o.Price.String(), Every: o.Every, PaidUntil: o.Subscription.PaidUntil,
		PortalURL: a.PortalURL}
}

// Membership returns the membership that pays for the pass of an order; nil if none does.
func (s *Service) Membership(pass passes.Order) *model.Membership {
	last, _ := s.lastMembership(s.passOrderOf(pass))
	return s.membershipOf(last)
}

// passOrderOf returns the id of an order that was paid by card. The order itself loses it when its buyer is erased.
func (s *Service) passOrderOf(pass passes.Order) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.byToken[tokenRef{pass.Contract, pass.Token}]
}

// MembershipIn returns the membership that pays for a wallet's pass of a collection; nil if none does.
func (s *Service) MembershipIn(contract model.Address, w model.Wallet) (out *model.Membership) {
	for _, pass := range s.cfg.Passes.Orders.In(contract, w) {
		if m := s.Membership(pass); m != nil && (out == nil || m.PaidUntil.After(out.PaidUntil)) {
			out = m
		}
	}
	return out
}

// HasMemberships reports whether a collection was ever sold as a membership.
func (s *Service) HasMemberships(contract model.Address) bool {
	return slices.ContainsFunc(s.salesOf(contract), func(sale Sale) bool { return sale.Every != "" })
}
