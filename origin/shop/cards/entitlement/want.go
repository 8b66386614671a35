package entitlement

import (
	"slices"
	"time"
)

// burnSlack is how much too long a shared token may be valid. Two checkouts of one moment end that close together, and a
// burn would end a membership that can still be mended.
const burnSlack = time.Hour

// Wanted is what a holder should have.
type Wanted struct {
	Tokens map[string]WantedToken // by PassOrder
	Orders map[string]WantedOrder // those by card, by ID
}

// WantedToken says how long a token is to be valid.
type WantedToken struct {
	Until time.Time // zero if nothing covers it
	// BurnAt is zero unless money has gone back, and the token would outlast what is left. Package passes burns no token
	// that its buyer has transferred.
	BurnAt time.Time
	// BurnsSubstitute is false if the team has given that after the money went back.
	BurnsSubstitute bool
}

// WantedOrder says what an order by card needs.
type WantedOrder struct {
	Until      time.Time // zero if it covers nothing more
	Stop       Stop
	Refund     Refund
	Substitute string      // the one that its money stands for
	Attention  []Attention // the most urgent first; it includes the reason of Refund
	RefundAt   time.Time   // when it will be refunded unless its pass gets a video; zero if that is not in sight
	NextAt     time.Time   // when to decide again although nothing has happened; zero for never
}

// holder has the arguments of a decision.
type holder struct {
	orders []Facts
	now    time.Time
}

// Want decides about all orders of one holder in one collection, in whichever sequence they are given.
func Want(orders []Facts, now time.Time) Wanted {
	h := holder{orders, now}
	out := Wanted{Tokens: map[string]WantedToken{}, Orders: map[string]WantedOrder{}}
	for _, f := range orders {
		token := h.wantToken(f.Token)
		out.Tokens[f.Token.PassOrder] = token
		if f.ID != "" {
			out.Orders[f.ID] = h.wantOrder(f, token)
		}
	}
	return out
}

func (h holder) ordersOf(passOrder string) []Facts {
	return slices.DeleteFunc(slices.Clone(h.orders), func(f Facts) bool { return f.Token.PassOrder != passOrder })
}

func (h holder) wantToken(t Token) WantedToken {
	out := WantedToken{Until: t.GivenUntil}
	var unpaidUntil time.Time // how long orders whose money has gone back may have made it valid
	areAllCut := true
	for _, f := range h.ordersOf(t.PassOrder) {
		out.Until = later(out.Until, f.CoversUntil(h.now))
		areAllCut = areAllCut && f.isCut()
		if f.isCut() {
			granted := later(f.end(h.now), later(f.Payment.ChargedUntil, f.Subscription.PeriodEnd))
			unpaidUntil = later(unpaidUntil, later(granted, f.Payment.BilledUntil).Add(Grace))
		}
	}
	if !t.Expires.IsZero() && t.Expires.Before(unpaidUntil) {
		unpaidUntil = t.Expires
	}

	lastsTooLong := unpaidUntil.After(later(out.Until.Add(burnSlack), h.now))
	if areAllCut || lastsTooLong {
		out.BurnAt = later(out.Until, h.now)
		out.BurnsSubstitute = slices.ContainsFunc(h.ordersOf(t.PassOrder), Facts.losesSubstitute)
	}
	return out
}

func (f Facts) losesSubstitute() bool {
	return f.isCut() && f.Substitute != "" && f.Substitute == f.Token.Substitute
}

func (h holder) wantOrder(f Facts, token WantedToken) WantedOrder {
	out := WantedOrder{Stop: h.stopOf(f), Refund: f.refund(h.now), RefundAt: f.refundAt(h.now), NextAt: f.nextAt(h.now)}
	out.Attention = h.attentionOf(f, out.Refund)
	out.Substitute = f.Token.Substitute
	if f.isCut() {
		out.Substitute = f.Substitute
	}
	if f.Token.IsLost {
		return out
	}

	out.Until = f.CoversUntil(h.now)
	if f.isCut() && token.BurnAt.After(h.now) {
		out.NextAt = token.BurnAt
	}
	return out
}

// nextAt returns when something is due for an order without an event; zero for never.
func (f Facts) nextAt(now time.Time) time.Time {
	next := f.Subscription.nextAt(now)
	gapCountsAt := f.EmptySince.Add(GapTolerance)
	if f.Subscription.IsSuspended() {
		gapCountsAt = f.Subscription.SuspendedAt.Add(GapTolerance)
	}

	for _, at := range []time.Time{gapCountsAt, f.refundAt(now)} {
		if at.After(now) && (next.IsZero() || at.Before(next)) {
			next = at
		}
	}
	return next
}

func (h holder) stopOf(f Facts) Stop {
	takesOver := func(next Facts) bool {
		return h.replaces(next, f) && next.stands() && next.Token.HasArrived && next.end(h.now).After(h.now)
	}

	switch {
	case !f.Subscription.Runs():
	case !f.stands():
		return AtOnce
	case slices.ContainsFunc(h.orders, takesOver), f.Overlap.Stops:
		return f.Subscription.StopRenewing()
	}
	return GoOn
}

// replaces reports whether next names the order f, or a later one with the same token.
func (h holder) replaces(next, f Facts) bool {
	if next.Replaces == "" || next.ID == f.ID {
		return false
	}
	return slices.ContainsFunc(h.orders, func(named Facts) bool {
		return named.ID == next.Replaces && named.Token.PassOrder == f.Token.PassOrder && !named.PaidAt.Before(f.PaidAt)
	})
}
