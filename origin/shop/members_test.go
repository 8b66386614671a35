package shop_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

// wantPaidTime checks that a member's one pass ends two days after the last period that Stripe has billed.
func (w *world) wantPaidTime(p purchase) {
	w.t.Helper()
	w.want(p, cards.Fulfilled, 1)

	_, paidUntil := w.stripe.Billed(p.URL)
	if expires := w.chain.passesOf(p.wallet)[0].Expires; expires.Sub(paidUntil.Add(2*day)).Abs() > time.Minute {
		w.t.Fatalf("it is paid until %v, and expires at %v", paidUntil, expires)
	}
}

func (w *world) wantMembership(p purchase, want model.MembershipState) {
	w.t.Helper()
	status, _ := w.stripe.Billed(p.URL)
	if got := w.orderOf(p).Membership.State; got != want || (status == "canceled") != (want == model.MembershipEnded) {
		w.t.Errorf("the membership is %s, and Stripe's subscription %s; want %s", got, status, want)
	}
}

func TestMemberIsRenewedEachMonthOfAYear(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("month"))
		for range 12 {
			w.skip(month)
			w.wantPaidTime(p)
		}
		w.wantEvents(model.OrderRenewed, 12)
	})
}

func TestDeclinedCardRenewsNothingUntilItIsReplaced(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("month"))
		w.must(w.stripe.SetDeclines(p.URL, true))
		w.skip(month + 3*day)
		w.wantMembership(p, model.MembershipPastDue)
		w.wantPaidTime(p)

		w.must(w.stripe.SetDeclines(p.URL, false))
		w.wait(blockTime)
		w.wantMembership(p, model.MembershipActive)
		w.wantPaidTime(p)
		w.wantEvents(model.OrderRenewed, 1)
	})
}

func TestRenewalOutlastsAnOutageOfTheChain(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("month"))
		w.chain.set(func() { w.chain.outage = errDown })
		w.skip(month)
		w.wait(2 * time.Hour)
		w.want(p, cards.Unfulfilled, 1)

		w.chain.set(func() {
			if w.chain.reads > 3*120 {
				w.t.Errorf("%d reads in 120 minutes", w.chain.reads)
			}
			w.chain.outage = nil
		})
		w.wait(time.Minute + blockTime)
		w.wantPaidTime(p)
	})
}

func TestRefusedRenewalIsReportedAndRetried(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("month"))
		w.chain.set(func() { w.chain.refusal = errRefused })
		w.skip(month)
		w.want(p, cards.Unfulfilled, 1)

		w.chain.set(func() { w.chain.refusal = nil })
		w.wait(time.Hour + blockTime)
		w.wantPaidTime(p)
	})
}

func TestNobodyPaysForAPassThatTheyHaveLost(t *testing.T) {
	for name, lose := range map[string]func(*world, purchase){
		"cancelled": func(w *world, p purchase) { w.must(w.passes.Orders.StartCancel(course, p.id)) },
		"refunded":  func(w *world, p purchase) { w.must(w.stripe.Refund(w.lastPayment(p), 0)) },
		"taken back": func(w *world, p purchase) {
			number, err := w.passes.Orders.PassOfOrder(course, p.id)
			w.must(err)
			w.must(w.passes.Holders.TakeBack(w.t.Context(), course, number, p.wallet))
		},
		"resold": func(w *world, p purchase) {
			w.resell(p)
			w.wait(day) // for the next review
		},
	} {
		test := func(w *world) {
			stays := w.bought(w.sell("month"))
			p := w.bought(w.sell("month"))
			lose(w, p)

			w.wait(0)
			w.wantMembership(p, model.MembershipEnded)
			w.wantMembership(stays, model.MembershipActive)
		}
		t.Run(name, func(t *testing.T) { simulate(t, setup{}, test) })
	}
}
