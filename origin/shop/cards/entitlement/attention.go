package entitlement

import (
	"time"

	"github.com/streamgate/streamgate/internal/model"
)

// Attention is something about an order that only a person can decide.
type Attention string

// The kinds of attention. Nothing is ever refunded automatically, and a burnt token does not return.
const (
	RefundFailed    Attention = "refund_failed"
	DisputeWon      Attention = "dispute_won"
	PaidWithoutPass Attention = "paid_without_pass"
	UnknownState    Attention = "unknown_state"
	Duplicate       Attention = "duplicate"
	PaidOnChain     Attention = "paid_on_chain" // package cards adds it
	InvoiceDelayed  Attention = "invoice_delayed"
	EndedEarly      Attention = "ended_early"     // long after a partial refund, which may have been a favour
	RenewedByHand   Attention = "renewed_by_hand" // so the pass outlasts a refund

	// Package cards adds these too.
	Withdrawn              Attention = "withdrawn"
	WithdrawalUnconfirmed  Attention = "withdrawal_unconfirmed"
	ChargedAfterCancelling Attention = "charged_after_cancelling"
)

// SameMoment is how far apart two checkouts can begin if both are open at once.
const SameMoment = 32 * time.Minute

func (h holder) attentionOf(f Facts, isDuplicate bool) (out []Attention) {
	add := func(kind Attention, applies bool) {
		if applies {
			out = append(out, kind)
		}
	}
	sub := f.Subscription
	isTooLate := f.Token.HasArrived && f.CoversUntil(h.now).Before(h.now)
	cannotArrive := f.Token.IsLost || isTooLate
	isUndelivered := f.IsOwed && cannotArrive && f.Token.Expires.Before(f.Payment.ChargedUntil)
	// An invoice stays payable after its period, and after its subscription has ended.
	isPaidAfterwards := f.isMembership() && f.Payment.ChargedAt.After(f.CoversUntil(h.now))
	boughtNothing := isUndelivered || isPaidAfterwards
	isUncompensated := !f.isCut() && f.Token.Substitute == ""

	add(RefundFailed, f.Payment.RefundFailed)
	add(DisputeWon, f.Payment.DisputeWon && f.Token.IsLost && isUncompensated)
	add(PaidWithoutPass, boughtNothing && isUncompensated)
	add(UnknownState, f.Payment.Unknown != "" || sub.reason(h.now) == model.ReasonUnknown)
	add(Duplicate, isDuplicate)
	add(InvoiceDelayed, sub.isStuck(h.now))
	add(EndedEarly, f.stands() && f.endedEarlyWithRefund() && f.end(h.now).After(h.now))
	add(RenewedByHand, f.isCut() && !f.Token.IsLost && f.Token.GivenUntil.After(h.now))
	return out
}

// Duplicates is WantedOrder.DuplicateOf, by ID, for the orders with one email address. Nobody has proved that address,
// so nothing else may follow from it. Two old orders count only while both renew, so that an upgrade raises few alerts.
func Duplicates(orders []Facts, now time.Time) map[string]string {
	h := holder{orders, now}
	out := map[string]string{}
	for _, f := range orders {
		out[f.ID] = h.originalAmong(f, func(other Facts) bool {
			bothRenew := f.Subscription.renews() && other.Subscription.renews()
			return !f.IsOld || !other.IsOld || bothRenew
		})
	}
	return out
}

// originalOf returns the first order that has paid for the same time as f, or nothing.
func (h holder) originalOf(f Facts) string {
	return h.originalAmong(f, func(Facts) bool { return true })
}

func (h holder) originalAmong(f Facts, counts func(Facts) bool) string {
	var first Facts
	for _, other := range h.orders {
		isRival := other.ID != "" && other.ID != f.ID && other.stands() && f.stands()
		isFirst := first.ID == "" || other.isBefore(first)
		if isRival && isFirst && counts(other) && h.duplicates(f, other) {
			first = other
		}
	}
	return first.ID
}

// duplicates leaves out the overlaps that Admit allows.
func (h holder) duplicates(f, other Facts) bool {
	switch {
	case h.replaces(other, f): // f may have renewed before it could be stopped
		return h.wasChargedDuring(f, other)
	case h.replaces(f, other), f.isBefore(other):
		return false
	case other.Subscription.renews() && f.end(h.now).After(later(h.now, other.end(h.now))):
		return true
	case h.wasChargedDuring(other, f):
		return true
	case f.Lasts > other.Lasts:
		return false
	}

	overlap := other.end(h.now).Sub(f.PaidAt)
	wereOpenTogether := f.PaidAt.Sub(other.PaidAt) < SameMoment
	return overlap > LastWeek || wereOpenTogether
}

// wasChargedDuring reports whether the last payment of f fell into the time of another order.
func (h holder) wasChargedDuring(f, other Facts) bool {
	return f.Payment.ChargedAt.After(other.PaidAt) && f.Payment.ChargedAt.Before(other.end(h.now))
}
