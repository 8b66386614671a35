// Package entitlement decides what a holder should have, from all of her orders in one collection. It is pure: package
// cards reads the facts from Stripe and the chain, and carries out the result.
//
// Each purchase has a token of its own, because an expiry on the chain cannot be shortened. Only a member who comes back
// shares one between her orders.
package entitlement

import "time"

const day = 24 * time.Hour

// The lengths by which plans are compared.
const (
	Month   = 30 * day
	Year    = 365 * day
	Forever = 100 * Year
)

// Facts describe an order by card, a claim link or a gift.
type Facts struct {
	ID         string        // empty unless it was paid by card
	PaidAt     time.Time     // when its checkout began
	Lasts      time.Duration // of its pass, or of one period
	IsFree     bool          // a gift, or a pass from a free sale
	IsOwed     bool          // a payment is to extend its token, and has not yet
	IsOld      bool          // a release that did not compare addresses has sold it
	MayRefund  bool          // without an owner's consent
	Replaces   string        // an order whose link its buyer has shown
	Substitute string        // the last value of WantedOrder.Substitute

	// These relate it to the orders of other holders and collections. Wallet and Address are empty if unknown.
	Collection, Wallet, Address string

	// These are what package cards has found against it.
	Overlap         Overlap
	IsPaidOnChain   bool      // its wallet has a pass for the same time from a sale on the chain
	IsUndeliverable bool      // its pass has not arrived for days
	CancelledAt     time.Time // of a cancellation that reached Stripe only after the next payment
	EmptySince      time.Time // when its pass lost its last video; zero if it has one
	UnplayableSince time.Time // likewise, but a scheduled video does not count

	Token        Token
	Payment      Payment
	Subscription Subscription // zero unless it is a membership
}

// Token is the pass of an order.
type Token struct {
	PassOrder  string    // names it
	Expires    time.Time // zero if it is permanent, unknown, taken back or being renewed
	GivenUntil time.Time // by a renewal that no card has paid for
	NoResale   bool

	IsArriving bool
	HasArrived bool
	IsLost     bool   // it is taken back, transferred or ended
	Substitute string // the id of a token that the team has given instead
}

// Payment is what became of an order's money. For a member, that is the last time that she paid any.
type Payment struct {
	ChargedAt    time.Time `json:"charged_at,omitzero"`
	ChargedFrom  time.Time `json:"charged_from,omitzero"`  // the beginning of a member's period
	ChargedUntil time.Time `json:"charged_until,omitzero"` // and its end
	RefundedAt   time.Time `json:"refunded_at,omitzero"`   // of the last refund, in part or in full
	IsRefunded   bool      `json:"is_refunded,omitempty"`  // in full
	// RefundedFor is the reason for which the origin has refunded it by itself, in part or in full.
	RefundedFor Attention `json:"refunded_for,omitempty"`

	// These also cover her earlier payments.
	IsDisputed   bool   `json:"is_disputed,omitempty"` // the bank has withdrawn the money
	DisputeWon   bool   `json:"dispute_won,omitempty"`
	RefundFailed bool   `json:"refund_failed,omitempty"`
	Unknown      string `json:"unknown,omitempty"` // describes a refund or a dispute in a state that we do not know

	// BilledUntil is the latest end of any of her periods, which after a change of plan need not be the last one's. It is
	// only set once money has gone back.
	BilledUntil time.Time `json:"billed_until,omitzero"`
}

// IsReversed reports whether the money has gone back.
func (p Payment) IsReversed() bool { return p.IsRefunded || p.IsDisputed }

// refundWindow is how long before the end of a subscription a partial refund counts as being for the unused time.
const refundWindow = 7 * day

func (f Facts) isMembership() bool { return f.Subscription.Status != "" }

// endedEarlyWithRefund reports whether the subscription has ended within a period whose payment is partly refunded.
func (f Facts) endedEarlyWithRefund() bool {
	endedAt := f.Subscription.EndedAt
	return !f.Payment.RefundedAt.IsZero() && !endedAt.IsZero() && endedAt.Before(f.Payment.ChargedUntil)
}

// isCut reports whether the order has lost time that it had paid for.
func (f Facts) isCut() bool {
	isProrated := f.endedEarlyWithRefund() && f.Subscription.EndedAt.Sub(f.Payment.RefundedAt) <= refundWindow
	return f.Payment.IsReversed() || isProrated || f.Payment.RefundedFor != ""
}

// stands reports whether the seller has the money, and the holder the token.
func (f Facts) stands() bool { return !f.isCut() && !f.Token.IsLost }

// end returns when the order's time is over, without the grace and whatever became of its money.
func (f Facts) end(now time.Time) time.Time {
	switch {
	case f.isMembership():
		return f.Subscription.End(now)
	case f.ID != "":
		return f.PaidAt.Add(f.Lasts)
	case f.Lasts >= Forever:
		return now.Add(Forever)
	}
	return f.Token.Expires
}

// CoversUntil returns how long the order entitles its holder to watch; zero if not at all.
func (f Facts) CoversUntil(now time.Time) time.Time {
	switch {
	case f.Payment.IsReversed(), f.Payment.RefundedFor != "":
		return time.Time{}
	case f.isCut():
		return f.Subscription.EndedAt
	case f.isMembership():
		return f.end(now).Add(Grace)
	}
	return f.end(now)
}

// HasPaidTimeLeft reports whether the seller has money for time that is still to come.
func (f Facts) HasPaidTimeLeft(now time.Time) bool {
	until := later(f.end(now), f.Token.Expires)
	if f.isMembership() {
		until = f.Payment.ChargedUntil
	}
	return !f.isCut() && until.After(now)
}

// isBefore orders any two orders, even those of the same second.
func (f Facts) isBefore(other Facts) bool {
	switch {
	case !f.PaidAt.Equal(other.PaidAt):
		return f.PaidAt.Before(other.PaidAt)
	case !f.Payment.ChargedAt.Equal(other.Payment.ChargedAt):
		return f.Payment.ChargedAt.Before(other.Payment.ChargedAt)
	}
	return f.ID < other.ID
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
