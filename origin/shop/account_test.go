package shop_test

import (
	"context"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
)

func TestAccountWithManagedPaymentsAndAutomaticTaxSells(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.must(w.stripe.Configure(fakestripe.Settings{ManagedPayments: true, AutomaticTax: true}))
		for _, every := range []string{"", "month"} {
			if paid := w.orderOf(w.bought(w.sell(every))).Amount.String(); paid != "9 EUR" {
				w.t.Errorf("the buyer has paid %s", paid)
			}
		}
	})
}

func TestLargeAmountsOfSmallCurrenciesSell(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		for _, text := range []string{"1500000 IDR", "2000000 COP"} {
			price, err := money.ParsePrice(text)
			w.must(err)
			sale, err := w.cards.Sell(w.t.Context(), course, cards.Terms{Price: price})
			w.must(err)
			w.bought(sale.ID)
		}
		w.wantIncome("[2000000 COP 1500000 IDR]")
	})
}

func TestRefusedCheckoutStaysAProblemUntilOneWorks(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("month")
		w.bought(sale)
		w.must(w.stripe.Configure(fakestripe.Settings{RefusesSessions: true}))
		_, err := w.try(cards.NewCheckout{Sale: sale})
		w.wantRefusal(err, fault.Unavailable, "nothing was charged")

		w.stop()
		w.start()
		w.skip(month)
		w.wait(day) // a renewal and a poll succeed
		w.wantProblem("Stripe answers")
		if w.cards.Figures(course).Problem == "" {
			w.t.Error("the sale shows no problem")
		}

		w.must(w.stripe.Configure(fakestripe.Settings{}))
		w.wait(day)
		w.wantProblem("")
	})
}

func TestConnectingNamesEachMissingPermission(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.must(w.stripe.Configure(fakestripe.Settings{NoRead: []string{"invoices"},
			NoWrite: []string{"checkout", "refunds", "subscriptions", "billing_portal"}}))
		const missing = "read Invoices, write Checkout Sessions, write Charges and Refunds, write Subscriptions, write Customer portal"
		w.wantRefusal(w.cards.Connect(w.t.Context(), fakestripe.Key, "admin", false), fault.Conflict, missing)

		w.stop()
		w.start()
		w.wait(0)
		w.wantProblem(missing)
	})
}

func TestSubscriptionThatCannotBeEndedStaysAProblem(t *testing.T) {
	simulate(t, setup{poll: time.Minute}, func(w *world) {
		p := w.bought(w.sell("month"))
		w.must(w.stripe.Configure(fakestripe.Settings{NoWrite: []string{"subscriptions"}}))
		w.do(w.passes.Orders.StartCancel(course, p.id))
		for range 30 {
			w.wantProblem(p.id + " could not be ended")
			w.wait(17 * time.Second)
		}

		w.must(w.stripe.Configure(fakestripe.Settings{}))
		w.wait(time.Minute)
		w.wantMembership(p, model.MembershipEnded)
		w.wantProblem("")
	})
}

func TestExpiredKeySaysWhatItCostsMembers(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("month"))
		w.must(w.stripe.Configure(fakestripe.Settings{KeyExpired: true}))
		w.skip(month)
		w.wantProblem("expired. Until Stripe can be read, members are still charged")

		w.must(w.stripe.Configure(fakestripe.Settings{}))
		w.do(w.cards.Connect(w.t.Context(), fakestripe.Key, "admin", false))
		w.wantPaidTime(p)
		w.wantProblem("")
	})
}

func TestRevokedAccountClosesItsCheckoutsAndKeepsRenewing(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("month")
		member, late := w.bought(sale), w.checkout(sale)
		payee, _ := w.cards.Payee()
		w.must(w.cards.Pause(payee.ID))

		ctx, cancel := context.WithTimeout(w.t.Context(), time.Minute)
		defer cancel()
		w.must(w.cards.CloseWithdrawn(ctx, func(model.OfferPlan) bool { return false }))
		if w.stripe.Pay(late.URL, fakestripe.Buyer{}) == nil {
			w.t.Error("the checkout can still be paid")
		}

		w.stop()
		w.start()
		w.skip(month)
		w.wantCharges(member, 2)
		w.wantPaidTime(member)
		w.wantProblem("checkouts are paused")

		w.must(w.cards.Confirm(payee.ID, "admin"))
		w.bought(sale)
		w.wantProblem("")
	})
}
