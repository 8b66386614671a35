package shop_test

import (
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

var (
	errRefused = fault.New("test", fault.Conflict, "the key lacks a role")
	errDown    = fault.New("test", fault.Unavailable, "no provider answers")
)

func TestPurchaseFromCheckoutToRefund(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.wait(123 * time.Millisecond) // so that no periodic look at the order could coincide with its block
		p := w.pay(w.checkout(w.sell("")))
		w.want(p, cards.Paid, 0)
		w.wantPhase(p, passes.PhaseMinting)

		w.wait(blockTime)
		w.want(p, cards.Fulfilled, 1)
		w.wantPhase(p, passes.PhaseHeld)
		if r, err := w.cards.Receipt(w.t.Context(), p.Secret); err != nil || r.Link == "" {
			w.t.Errorf("the receipt: %+v, %v", r, err)
		}

		_, err := w.cards.Refund(w.t.Context(), p.id)
		w.must(err)
		w.wantPhase(p, passes.PhaseBurning)

		w.wait(blockTime)
		w.want(p, cards.Refunded, 0)
		w.wantPhase(p, passes.PhaseCancelled)
		w.wantEvents(model.OrderPaid, 1)
		w.wantEvents(model.OrderRefunded, 1)
		w.wantNews(p, mail.Refunded, 1)
	})
}

func TestPassBoughtByCardHasThatSourceInBothLists(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.bought(w.sell(""))

		for _, when := range []string{"at first", "after a restart"} {
			holders, err := w.passes.Holders.Of(course, nil)
			w.must(err)
			if promises := w.passes.Holders.Promises(course); holders[0].Source != "card" || promises[0].Source != "card" {
				w.t.Errorf("%s: %q under holders, %q under customers", when, holders[0].Source, promises[0].Source)
			}

			w.stop()
			w.start()
		}
	})
}

func TestPassEndsOnlyIfAllTheMoneyGoesBack(t *testing.T) {
	for name, c := range map[string]struct {
		refunds  []int64
		disputes []string
		state    cards.State
		held     int
	}{
		"refunded in part":      {refunds: []int64{300}, state: cards.Fulfilled, held: 1},
		"refunded in two parts": {refunds: []int64{400, 500}, state: cards.Refunded},
		"an inquiry":            {disputes: []string{"warning_needs_response", "warning_closed"}, state: cards.Fulfilled, held: 1},
		"a chargeback":          {disputes: []string{"needs_response", "lost"}, state: cards.Disputed},
	} {
		test := func(w *world) {
			p := w.pay(w.checkout(w.sell(""))) // its minting is still under way, or has not begun
			for _, amount := range c.refunds {
				w.must(w.stripe.Refund(w.lastPayment(p), amount))
			}
			for _, status := range c.disputes {
				w.must(w.stripe.Dispute(w.lastPayment(p), status))
			}

			w.wait(2 * time.Minute)
			w.want(p, c.state, c.held)
		}

		t.Run(name, func(t *testing.T) { simulate(t, setup{}, test) })
		t.Run(name+", without webhooks", func(t *testing.T) { simulate(t, setup{losesWebhooks: true, poll: time.Minute}, test) })
	}
}

func TestChargebackTakesAResoldPassAndAWonDisputeReturnsItThere(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell(""))
		if notice := w.stripe.OptionsOf(p.URL).Notice; !strings.Contains(notice, "even if it has been passed on") {
			w.t.Errorf("the checkout says %q", notice)
		}
		p.wallet = w.resell(p)

		w.do(w.stripe.Dispute(w.lastPayment(p), "needs_response"))
		w.want(p, cards.Disputed, 0)
		w.wantPhase(p, passes.PhaseCancelled)

		w.do(w.stripe.Dispute(w.lastPayment(p), "won"))
		w.wait(time.Minute)
		w.want(p, cards.Fulfilled, 1)
	})
}

func TestReplacingALinkStopsTheThiefAtOnceAndTheMembershipGoesOn(t *testing.T) {
	for _, thief := range []string{"keeps the pass", "transfers it"} {
		test := func(w *world) {
			p := w.bought(w.sell("month"))
			if thief == "transfers it" {
				p.wallet = w.resell(p)
			}
			link, err := w.passes.Orders.Replace(course, account.Maker{}, p.id)
			w.must(err)
			w.wait(3 * blockTime)
			w.want(p, cards.Fulfilled, 0)
			if link.State != passes.OrderOpen || !link.Wallet.IsZero() {
				w.t.Errorf("the new link is %+v", link)
			}

			w.skip(month + 10*day)
			w.wantCharges(p, 2)
			w.must(w.claimFor(&p, newPasskey()))
			w.wait(time.Minute)
			w.wantAccess(p, true)
			w.wantPaidTime(p)
		}
		t.Run(thief, func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestOrderIsUnfulfilledAfterTenMinutesUntilItsPassArrives(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.chain.set(func() { w.chain.refusal = errDown })
		p := w.pay(w.checkout(w.sell("")))
		w.wait(10*time.Minute - time.Second)
		w.want(p, cards.Paid, 0)
		w.wait(time.Second)
		w.want(p, cards.Unfulfilled, 0)

		w.chain.set(func() { w.chain.refusal = nil })
		w.wait(time.Minute + blockTime)
		w.want(p, cards.Fulfilled, 1)
		w.wantEvents(model.OrderUnfulfilled, 1)
	})
}

func TestRefusedMintingStopsSalesAndIsRetriedHourly(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("")
		w.chain.set(func() { w.chain.refusal = errRefused })
		p := w.pay(w.checkout(sale))
		w.want(p, cards.Unfulfilled, 0)
		_, err := w.try(cards.NewCheckout{Sale: sale})
		w.wantRefusal(err, fault.Unavailable, "nothing was charged")

		before := w.callsTo("/sessions/")
		w.wait(3 * time.Hour)
		if n := w.callsTo("/sessions/") - before; n != 3 {
			w.t.Errorf("the order was read %d times in three hours", n)
		}

		w.chain.set(func() { w.chain.refusal = nil })
		w.wait(time.Hour + blockTime)
		w.want(p, cards.Fulfilled, 1)
		w.bought(sale)
	})
}

func TestOrderIsFulfilledAlthoughItsChangeWasMissed(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		for _, restarts := range []bool{false, true} {
			p := w.pay(w.checkout(w.sell("")))
			w.cardRows.setFull(true)
			w.wait(time.Minute)
			w.want(p, cards.Paid, 1)

			if restarts {
				w.stop()
				w.start()
			}
			w.cardRows.setFull(false)
			w.wait(time.Minute)
			w.want(p, cards.Fulfilled, 1)
		}
	})
}

func TestOutageOfStripeCostsFewCallsAndNoPayment(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("")
		var all []purchase
		for range 100 {
			all = append(all, w.checkout(sale))
		}

		before := w.callsTo("")
		w.stripeIsDown.Store(true)
		for _, p := range all {
			w.pay(p)
		}
		w.wait(5 * time.Minute)
		if n := w.callsTo("") - before; n > 10*32*3 { // ten rounds of 32 orders, with three attempts each
			w.t.Errorf("%d calls in five minutes", n)
		}

		w.stripeIsDown.Store(false)
		w.wait(5 * time.Minute)
		for _, p := range all {
			w.want(p, cards.Fulfilled, 1)
		}
	})
}

func TestOrdersThatCannotBeReadHoldUpNoOther(t *testing.T) {
	simulate(t, setup{losesWebhooks: true, poll: time.Minute}, func(w *world) {
		w.hidesInvoices.Store(true)
		for range 15 { // each has two triggers, which together are less than a round
			w.pay(w.checkout(w.sell("month")))
		}
		p := w.pay(w.checkout(w.sell("")))

		w.wait(time.Minute + blockTime)
		w.want(p, cards.Fulfilled, 1)
	})
}
