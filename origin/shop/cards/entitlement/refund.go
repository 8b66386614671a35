package entitlement

import "time"

const (
	// GapTolerance is how long a pass may open nothing before its members are told, and a payment meanwhile is refunded.
	GapTolerance = time.Hour
	// presaleTolerance is how long it may do so before those are refunded who paid for a video that has never appeared.
	presaleTolerance = 7 * day
)

// Refund says that an order's last payment, and perhaps earlier ones, bought nothing. It is zero if they did.
type Refund struct {
	Reason Attention
	// From is the beginning of the time that is refunded. If it is zero, only the last payment is.
	From time.Time
}

// Share returns how much of a payment for a period goes back, from 0 to 1.
func (r Refund) Share(start, end time.Time, isLast bool) float64 {
	if r.Reason != Duplicate && r.Reason != Replaced {
		if isLast || (!r.From.IsZero() && !start.Before(r.From)) {
			return 1
		}
		return 0
	}

	length, left := end.Sub(start), end.Sub(r.From)
	slack := min(day, length/20) // is neither charged nor refunded
	switch {
	case left >= length-slack:
		return 1
	case left < slack:
		return 0
	}
	return left.Seconds() / length.Seconds()
}

// refund finds the first reason for which the order's money is not the seller's.
func (f Facts) refund(now time.Time) Refund {
	chargedAt := f.Payment.ChargedAt
	isGapLong := !f.EmptySince.IsZero() && now.Sub(f.EmptySince) >= GapTolerance
	// An invoice stays payable after its period, and after its subscription has ended.
	isPaidAfterwards := f.isMembership() && chargedAt.After(f.CoversUntil(now))
	// A restored database owes every renewal again, even one from before the pass was lost and the subscription ended.
	isChargedSinceLoss := !f.Token.IsLost || f.Subscription.Runs() || chargedAt.After(f.Subscription.EndedAt)

	switch {
	case f.isCut() || f.Token.Substitute != "":
		return Refund{}
	case f.IsUndeliverable:
		return Refund{PaidWithoutPass, f.PaidAt}
	case !f.CancelledAt.IsZero() && chargedAt.After(f.CancelledAt):
		return Refund{ChargedAfterCancelling, f.CancelledAt}
	case f.isUndelivered(now) && isChargedSinceLoss:
		return Refund{PaidWithoutPass, f.undeliveredFrom()}
	case isPaidAfterwards:
		return Refund{Reason: PaidWithoutPass}
	case f.Token.IsLost:
		return Refund{}

	case isGapLong && chargedAt.After(f.EmptySince):
		return Refund{PaidWithoutVideos, f.EmptySince}
	case f.hasSeenNothing() && now.Sub(f.EmptySince) >= presaleTolerance:
		return Refund{PaidWithoutVideos, f.UnplayableSince}
	case f.IsPaidOnChain:
		return Refund{PaidOnChain, f.PaidAt}
	case f.Overlap.IsSure && f.isChargedFor(f.Overlap.Refund):
		return f.Overlap.Refund
	}
	return Refund{}
}

// hasSeenNothing reports whether no video has played since the last payment, and none is scheduled.
func (f Facts) hasSeenNothing() bool {
	return !f.EmptySince.IsZero() && !f.UnplayableSince.IsZero() && f.Payment.ChargedAt.After(f.UnplayableSince)
}

// refundAt returns when an order that has seen nothing will be refunded, once the gap is worth telling; else zero.
func (f Facts) refundAt(now time.Time) time.Time {
	if !f.hasSeenNothing() || now.Sub(f.EmptySince) < GapTolerance || f.isCut() || f.Token.IsLost || f.refund(now).Reason != "" {
		return time.Time{}
	}
	return f.EmptySince.Add(presaleTolerance)
}

// isUndelivered reports whether a payment can no longer extend the token.
func (f Facts) isUndelivered(now time.Time) bool {
	isTooLate := f.Token.HasArrived && f.CoversUntil(now).Before(now)
	cannotArrive := f.Token.IsLost || isTooLate
	return f.IsOwed && cannotArrive && f.Token.Expires.Before(f.Payment.ChargedUntil)
}

// undeliveredFrom returns a time just before the first period that the token lacks; zero if that is unknown.
func (f Facts) undeliveredFrom() time.Time {
	if f.Token.Expires.IsZero() {
		return time.Time{}
	}
	return f.Token.Expires.Add(-Grace - burnSlack)
}

// isChargedFor reports whether a refund would return anything of the last payment.
func (f Facts) isChargedFor(r Refund) bool {
	if !f.isMembership() {
		return r.Share(f.PaidAt, f.PaidAt.Add(f.Lasts), true) > 0
	}
	return !f.Payment.ChargedUntil.IsZero() && r.Share(f.Payment.ChargedFrom, f.Payment.ChargedUntil, true) > 0
}
