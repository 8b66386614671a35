package cards

import (
	"cmp"
	"time"

	"github.com/streamgate/streamgate/origin/shop/cards/earnings"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Books is what all orders have brought in. With a live key, it leaves out those that were paid with test cards.
type Books struct {
	Now     time.Time // by Stripe's clock
	Orders  []earnings.Order
	Members *MemberCounts // nil if no membership was ever on sale
	HasTest bool          // some orders were paid with test cards
	// Unread counts the orders of older releases whose payments have not all been read from Stripe.
	Unread int
}

// Books does not ask Stripe.
func (s *Service) Books() Books {
	a, _ := s.connected() // without an account, all orders count
	out := Books{Now: s.now()}
	var memberships []string

	s.mu.Lock()
	hasMemberships := s.hasMemberships
	out.Orders = make([]earnings.Order, 0, len(s.orders))
	for id, o := range s.orders {
		if o.State == Unpaid || (o.Test && a.Live) {
			continue
		}

		out.Orders = append(out.Orders, earnings.Order{ID: id, Pass: o.Contract, Every: o.Every, Entries: o.Entries})
		out.HasTest = out.HasTest || o.Test
		if o.Every != "" {
			memberships = append(memberships, id)
		}
		if !o.HasEntries && (o.Every != "" || !o.IsLeftBehind) {
			out.Unread++
		}
	}
	s.mu.Unlock()

	if hasMemberships {
		out.Members = &MemberCounts{MonthlyIncome: money.Sums{}}
	}
	for _, id := range memberships {
		o, _ := s.orderWith(id) // paid orders stay
		out.Members.add(o, s.membershipOf(o), out.Now)
	}
	return out
}

// inferEntries returns what an older release has stored: one payment, and what became of it.
func (o order) inferEntries() []earnings.Entry {
	if o.Payment == "" {
		return nil
	}

	paidAt := cmp.Or(o.Money.ChargedAt, o.PaidAt)
	out := []earnings.Entry{{Time: paidAt, Kind: o.paymentKind(), Amount: o.Amount}}
	if o.Refunded > 0 {
		out = append(out, earnings.Entry{Time: cmp.Or(o.Money.RefundedAt, paidAt), Kind: earnings.Refund, Amount: o.Amount.Part(-o.Refunded)})
	}
	if o.State == Disputed {
		out = append(out, earnings.Entry{Time: out[len(out)-1].Time, Kind: earnings.Dispute, Amount: o.Amount.Part(-o.Amount.Amount)})
	}
	return out
}

func (o order) paymentKind() earnings.Kind {
	if o.Every == "" {
		return earnings.Purchase
	}
	return earnings.Membership
}

// PassOf returns the order of the pass that an order by card pays for, which names its buyer.
func (s *Service) PassOf(id string) passes.Order {
	o, _ := s.orderWith(id)
	pass, _ := s.cfg.Passes.Holders.OfOrder(o.Contract, o.PassOrder) // zero if it has none
	return pass.Order
}
