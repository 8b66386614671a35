package shop_test

import (
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
)

// This file is the model's ledger: what people are owed, going by their actions and by the money at Stripe.
// It must import nothing of the shop, whose mistakes it would then share.

const (
	ledgerGrace     = 2 * day
	ledgerDraftWait = 3 * day
	// ledgerRefundWindow is how long before an early end a partial refund counts as being for the unused time.
	ledgerRefundWindow = 7 * day
)

// ledgerPass is one token.
type ledgerPass struct {
	token, link string
	orderID     string // of its link; empty for a gift
	holder      model.Wallet
	orders      []*ledgerOrder
	givenUntil  time.Time // by a gift, a link or a manual renewal

	isErased    bool // its address may be
	isInAccount bool // it was delivered to an email account, and not only paid for that wallet

	fate   passFate
	lostAt time.Time
	sold   model.PassState // as it was transferred
}

type passFate string

const (
	fateHeld        passFate = ""
	fateBurnt       passFate = "burnt"
	fateTakenBack   passFate = "taken back"
	fateTransferred passFate = "transferred"
)

// ledgerOrder is a paid checkout.
type ledgerOrder struct {
	purchase
	name   string
	lasts  time.Duration // 0 for a membership
	proof  *ledgerPass   // whose link the buyer has shown
	twin   *ledgerOrder  // the same purchase in another browser
	stripe fakestripe.Statement

	email             string // that Stripe has
	isInAccount       bool
	sharesOnlyAddress bool // with any other order

	mayReuse, mustReuse bool // the token of proof
	pass                *ledgerPass
	deliveredAt         time.Time

	granted           time.Time // the longest cover since its last reversal
	refundedByOwner   int64
	wasReversed       bool
	mayStop, mustStop bool   // its renewals
	dismissed         string // the concern that the owner has dealt with

	isTrial, isCancelledByForm bool
	wasYearly                  bool
	notices, missedNotices     int
	noticedAt                  time.Time
}

func latestOf(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// lastCharged returns the invoice of the last period that has cost money, even outside Stripe.
func (o *ledgerOrder) lastCharged() *fakestripe.Invoice {
	for i := len(o.stripe.Invoices) - 1; i >= 0; i-- {
		if in := &o.stripe.Invoices[i]; in.Payment != "" || in.OutOfBand {
			return in
		}
	}
	return &fakestripe.Invoice{}
}

// lastPayment returns the card payment for that period, or the single one; zero if there is none.
func (o *ledgerOrder) lastPayment() fakestripe.Payment {
	invoice := o.lastCharged().ID
	for _, p := range slices.Backward(o.stripe.Payments) {
		if p.Invoice == invoice {
			return p
		}
	}
	return fakestripe.Payment{}
}

func (o *ledgerOrder) refunded() (sum int64) {
	for _, p := range o.stripe.Payments {
		sum += p.Refunded
	}
	return sum
}

func (o *ledgerOrder) paidUntil() time.Time {
	for _, in := range slices.Backward(o.stripe.Invoices) {
		if in.Status == "paid" {
			return in.End
		}
	}
	return time.Time{}
}

func (o *ledgerOrder) isRunning() bool { return o.lasts == 0 && o.stripe.Status != "canceled" }

func (o *ledgerOrder) renews() bool {
	end := o.stripe.EndsAt()
	goesOn := end.IsZero() || end.After(o.stripe.PeriodEnd)
	return o.isRunning() && goesOn
}

func (o *ledgerOrder) isOverdue() bool {
	return o.stripe.Status == "past_due" || o.stripe.Status == "unpaid"
}

func (o *ledgerOrder) isMoneyBack() bool {
	last := o.lastPayment()
	isRefunded := last.Amount > 0 && last.Refunded == last.Amount
	return isRefunded || slices.ContainsFunc(o.stripe.Payments, func(p fakestripe.Payment) bool { return p.IsChargedBack() })
}

func (o *ledgerOrder) endedEarly() bool {
	return o.stripe.Status == "canceled" && o.stripe.EndedAt.Before(o.lastCharged().End)
}

// isCut reports whether a membership has ended early, with a refund for the rest.
func (o *ledgerOrder) isCut() bool {
	return o.endedEarly() && slices.ContainsFunc(o.lastPayment().Refunds, func(r fakestripe.Refund) bool {
		return r.Status == "succeeded" && o.stripe.EndedAt.Sub(r.Created) <= ledgerRefundWindow
	})
}

func (o *ledgerOrder) isReversed() bool { return o.isMoneyBack() || o.isCut() }

// cover returns until when the order lets its holder watch, and the rule that says so.
func (o *ledgerOrder) cover(now time.Time) (until time.Time, rule string) {
	switch {
	case o.isMoneyBack():
		return time.Time{}, "money back"
	case o.lasts > 0:
		return o.deliveredAt.Add(o.lasts), "single payment"
	case o.isCut():
		return o.stripe.EndedAt, "ended early with a refund"
	}

	until, rule = o.unpaidCover(now)
	return latestOf(until, o.paidUntil()).Add(ledgerGrace), rule
}

// unpaidCover returns the time that a member has without paying for it, if any.
func (o *ledgerOrder) unpaidCover(now time.Time) (until time.Time, rule string) {
	sub := &o.stripe
	switch in := &sub.Invoices[len(sub.Invoices)-1]; {
	case sub.Status == "trialing":
		return sub.PeriodEnd, "trial"
	case sub.Status != "active":
	case sub.Pause != "":
		return sub.PeriodEnd, "collection paused"
	case in.Status == "void", in.Status == "uncollectible", in.Status == "draft" && !in.AutoAdvance:
		return sub.PeriodEnd, "invoice waived"
	case in.Status == "draft" && now.Sub(in.Start) >= day:
		return in.Start.Add(ledgerDraftWait), "late draft"
	case in.Status == "open": // no invoice covers more than its own period
		return slices.MinFunc([]time.Time{in.DueAt, in.End}, time.Time.Compare), "invoice sent"
	}
	return time.Time{}, sub.Status
}

// book notes the present cover, which the shop has had the time to see.
func (o *ledgerOrder) book(now time.Time) (rule string) {
	until, rule := o.cover(now)
	o.granted = latestOf(o.granted, until)
	if o.isReversed() {
		o.granted, o.wasReversed = until, true
	}

	if o.isMoneyBack() || o.pass.fate != fateHeld {
		o.mayStop, o.mustStop = true, true
	}
	return rule
}

// owed returns until when the pass must work, and until when it may: only a reversal takes time off the chain.
func (p *ledgerPass) owed(now time.Time) (must, may time.Time) {
	must, may = p.givenUntil, p.givenUntil
	for _, o := range p.orders {
		may = latestOf(may, o.granted)
		if !o.wasReversed { // otherwise the owner may have to decide: see concern
			until, _ := o.cover(now)
			must = latestOf(must, until)
		}
	}
	return must, may
}

func (p *ledgerPass) hasReversal() bool {
	return slices.ContainsFunc(p.orders, func(o *ledgerOrder) bool { return o.wasReversed })
}

// concern returns why the owner must look at an order; empty if she need not.
func (o *ledgerOrder) concern(now time.Time, canWatch bool) string {
	until, _ := o.cover(now)
	last := o.lastPayment()
	isLockedOut := until.After(now) && !canWatch
	isNotDelivered := o.pass.fate != fateHeld && o.lastCharged().End.After(latestOf(o.pass.lostAt, o.pass.sold.Expires))

	switch {
	case o.isReversed():
	case o.stripe.Status == unknownStatus:
		return "its status is unknown"
	case isLockedOut && isNotDelivered && last.Created.After(o.pass.lostAt):
		return "it was charged for a lost pass"
	case o.pass.fate == fateTakenBack, o.pass.fate == fateTransferred:
	case isLockedOut && o.wasReversed:
		return "its reversal was undone"
	case o.endedEarly() && last.Refunded > 0 && o.paidUntil().After(now):
		return "it ended long after a partial refund"
	case o.lasts == 0 && !canWatch && last.Created.After(o.granted):
		return "it was charged after its time was over"
	}
	return ""
}
