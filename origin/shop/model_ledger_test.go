package shop_test

import (
	"slices"
	"strconv"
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

	wasDisputed   bool
	returnedUntil time.Time // after a dispute was won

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
	fateNewLink     passFate = "replaced by a new link"
)

// ledgerOrder is a paid checkout.
type ledgerOrder struct {
	purchase
	name   string
	paidAt time.Time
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
	disputedAt        time.Time // when a dispute took its pass, until that is over
	isDisowned        bool      // its buyer has said that it was no gift
	ownRefunds        int       // those by the shop that have been checked
	wasReversed       bool
	mayStop, mustStop bool   // its renewals
	dismissed         string // the concern that the owner has dealt with

	isTrial, isCancelledByForm bool
	wasYearly                  bool
	notices, missedNotices     int
	noticedAt                  time.Time
}

func latestOf(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// lastCharged returns the invoice of the last period that has cost money, even outside Stripe. If a later one has only
// adjusted the price of that period, the larger counts.
func (o *ledgerOrder) lastCharged() *fakestripe.Invoice {
	last := &fakestripe.Invoice{}
	for i := range o.stripe.Invoices {
		in := &o.stripe.Invoices[i]
		isAdjustment := in.End.Before(last.End) && in.Due < last.Due && in.Lines[len(in.Lines)-1].Proration &&
			slices.ContainsFunc(in.Lines, func(l fakestripe.Line) bool { return l.Amount > 0 && l.End.Equal(last.End) })
		if (in.Payment != "" || in.OutOfBand) && !isAdjustment {
			last = in
		}
	}
	return last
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

// refundsByShop returns those that the shop has made by itself, including failed ones.
func refundsByShop(p fakestripe.Payment) []fakestripe.Refund {
	return slices.DeleteFunc(slices.Clone(p.Refunds), func(r fakestripe.Refund) bool { return r.Metadata["streamgate_reason"] == "" })
}

// isPaidBack reports whether the shop has returned the rest of the last payment.
func (o *ledgerOrder) isPaidBack() bool {
	return slices.ContainsFunc(refundsByShop(o.lastPayment()), func(r fakestripe.Refund) bool { return r.Status == "succeeded" })
}

func (o *ledgerOrder) isSuspended() bool {
	return o.isRunning() && o.stripe.Labels["streamgate_suspended_at"] != ""
}

func (o *ledgerOrder) isReversed() bool { return o.isMoneyBack() || o.isPaidBack() || o.isCut() }

// cover returns until when the order lets its holder watch, and the rule that says so.
func (o *ledgerOrder) cover(now time.Time) (until time.Time, rule string) {
	switch {
	case o.isMoneyBack() || o.isPaidBack():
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
	case o.isSuspended(): // she keeps a free period that had begun
		seconds, _ := strconv.ParseInt(sub.Labels["streamgate_covered_until"], 10, 64)
		return time.Unix(seconds, 0), "suspended"
	case sub.Status != "active":
	case sub.Pause != "":
		return sub.PeriodEnd, "collection paused"
	case in.Status == "void", in.Status == "uncollectible", in.Status == "draft" && !in.AutoAdvance:
		return sub.PeriodEnd, "invoice waived"
	case in.Status == "draft" && now.Sub(in.Start) >= day:
		return in.Start.Add(ledgerDraftWait), "late draft"
	case in.Status == "draft": // the period before it may have been suspended
		return in.Start, "draft"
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

	if o.isMoneyBack() || o.isPaidBack() || o.pass.fate != fateHeld {
		o.mayStop, o.mustStop = true, true
	}
	return rule
}

// owed returns until when the pass must work, and until when it may: only a reversal takes time off the chain.
func (p *ledgerPass) owed(now time.Time) (must, may time.Time) {
	must, may = p.givenUntil, latestOf(p.givenUntil, p.returnedUntil)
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

// The concerns that the shop must settle by itself, if it can.
const (
	chargedForLostPass = "it was charged for a lost pass"
	chargedTooLate     = "it was charged after its time was over"
)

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
		return chargedForLostPass
	case o.pass.fate == fateTakenBack, o.pass.fate == fateTransferred, o.pass.fate == fateNewLink:
	case isLockedOut && o.wasReversed:
		return "its reversal was undone"
	case o.endedEarly() && last.Refunded > 0 && o.paidUntil().After(now):
		return "it ended long after a partial refund"
	case o.lasts == 0 && !canWatch && last.Created.After(o.granted):
		return chargedTooLate
	}
	return ""
}
