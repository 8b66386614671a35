package shop_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
)

func TestMemberWatchesWhileCollectionIsPaused(t *testing.T) {
	for _, behavior := range []string{"void", "keep_as_draft", "mark_uncollectible"} {
		test := func(w *world) {
			p := w.bought(w.sell("month"))
			w.do(w.stripe.PauseCollection(p.URL, behavior))
			w.skip(month + 5*day)
			w.wantAccess(p, true)
			w.wantStanding(p, model.MembershipActive, model.ReasonFree)
			w.wantMembers(1, "[]")
			if until := w.orderOf(p).Membership.PaidUntil; until.Before(w.stripe.Now()) {
				w.t.Errorf("its period is said to end at %v", until)
			}

			w.do(w.stripe.PauseCollection(p.URL, ""))
			w.skip(month)
			w.wantPaidTime(p)
			w.wantMembers(1, "[9 EUR]")
		}
		t.Run(behavior, func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestMemberWatchesWhileHerInvoiceStaysADraft(t *testing.T) {
	simulate(t, setup{poll: time.Hour}, func(w *world) {
		p := w.bought(w.sell("month"))
		w.must(w.stripe.Configure(fakestripe.Settings{DraftsHeld: 72 * time.Hour}))
		w.skip(month)
		for range 60 {
			w.wait(time.Hour)
			w.wantAccess(p, true)
		}
		w.wantStanding(p, model.MembershipActive, model.ReasonInvoiceDelayed)

		w.wait(day)
		w.wantPaidTime(p)
		w.wantCharges(p, 2)
	})
}

// failing returns a member whose card has failed, and whose pass has run out.
func (w *world) failing() purchase {
	w.t.Helper()
	p := w.bought(w.sell("month"))
	w.must(w.stripe.SetDeclines(p.URL, true))
	w.skip(month + 2*day)
	w.wantStanding(p, model.MembershipPastDue, model.ReasonPaymentFailed)
	w.wantAccess(p, false)
	return p
}

func TestOwnerClosesAFailedInvoiceAndTheMemberWatches(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		for _, how := range []string{"void", "uncollectible", "paid"} {
			p := w.failing()
			w.do(w.stripe.CloseInvoice(p.URL, how))
			w.wantMembership(p, model.MembershipActive)
			w.wantAccess(p, true)
		}
	})
}

func TestCancellingAfterAFailedPaymentIsShownAsThat(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.failing()
		w.do(w.stripe.SetEnding(p.URL, true))
		w.wantMembership(p, model.MembershipEnding)
		w.wantAccess(p, false)
	})
}

func TestNewCheckoutReplacesASubscriptionThatIsNotPaid(t *testing.T) {
	for _, reason := range []model.MembershipReason{model.ReasonPaymentFailed, model.ReasonUnpaid, model.ReasonPaused} {
		test := func(w *world) {
			w.must(w.stripe.Configure(fakestripe.Settings{AfterRetries: "unpaid"}))
			old := w.failing()
			switch reason {
			case model.ReasonUnpaid:
				w.skip(2 * month)
			case model.ReasonPaused:
				w.do(w.stripe.SetStatus(old.URL, "paused"))
			}
			w.wantStanding(old, model.MembershipPastDue, reason)
			w.wantAccess(old, false)

			w.wantPaidTime(w.changed(old, w.sell("month")))
			w.wantMembership(old, model.MembershipEnded)
		}
		t.Run(string(reason), func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestOnlyTheMemberGetsTheInvoiceThatWaitsForHer(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		confirms, paysByHand := w.bought(w.sell("month")), w.bought(w.sell("month"))
		w.do(w.stripe.SetNeedsConfirmation(confirms.URL, true))
		w.do(w.stripe.SendInvoices(paysByHand.URL, 14*day))
		w.skip(month + 2*day)

		w.wantStanding(confirms, model.MembershipPastDue, model.ReasonUnconfirmed)
		w.wantAccess(confirms, false)
		w.wantStanding(paysByHand, model.MembershipActive, model.ReasonInvoiceOpen)
		w.wantAccess(paysByHand, true)

		for _, p := range []purchase{confirms, paysByHand} {
			if hers := w.cards.MembershipIn(course, p.wallet); hers.InvoiceURL == "" || w.orderOf(p).Membership.InvoiceURL != "" {
				w.t.Errorf("she sees %+v, and the team %+v", hers, w.orderOf(p).Membership)
			}
			w.do(w.stripe.PayInvoice(p.URL))
			w.wantPaidTime(p)
		}
	})
}

func TestPlanThatIsChangedAtStripeIsShownWithItsPriceAndPeriod(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("month"))
		wantPlan := func(want string, months int) {
			w.t.Helper()
			m := w.orderOf(p).Membership
			if got := m.Price + " a " + m.Every; got != want || m.PaidUntil.Sub(w.stripe.Now().AddDate(0, months, 0)).Abs() > time.Minute {
				w.t.Errorf("%s until %v, want %s", got, m.PaidUntil, want)
			}
		}

		w.skip(day)
		w.do(w.stripe.ChangePrice(p.URL, 9000, "year"))
		wantPlan("90 EUR a year", 12)
		w.wantPaidTime(p)

		w.skip(day)
		w.do(w.stripe.ChangePrice(p.URL, 1000, "month"))
		wantPlan("10 EUR a month", 1)
		w.wantMembers(1, "[10 EUR]")
	})
}

func TestOtherLinesDoNotHideARenewal(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("month"))
		w.must(w.stripe.AddItems(p.URL, 12, 100))
		w.skip(month)
		w.wantCharges(p, 2)
		w.wantPaidTime(p)
	})
}

func TestStoppingARenewalTakesNoPaidDayAndChargesNothingMore(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		overdue := w.failing()
		w.act(w.cards.StopRenewing, overdue)
		w.wantMembership(overdue, model.MembershipEnded) // or Stripe would go on retrying

		p := w.bought(w.sell("month"))
		for range 2 {
			w.act(w.cards.StopRenewing, p)
			w.wantMembership(p, model.MembershipEnding)
		}
		w.skip(2 * month)
		w.wantPaidTime(p)
		w.wantCharges(p, 1)

		_, err := w.cards.StopRenewing(w.t.Context(), w.bought(w.sell("")).id)
		w.wantRefusal(err, fault.Conflict, "paid once")
	})
}
