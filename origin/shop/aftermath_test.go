package shop_test

import (
	"testing"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// These tests are about what an order means for a pass long after it was made.

func TestRefundedPassIsBurntWhenItsManualRenewalEnds(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("month"))
		number, err := w.passes.Orders.PassOfOrder(course, p.id)
		w.must(err)
		_, err = w.passes.Holders.Renew(w.t.Context(), course, number, 0)
		w.do(err)
		w.act(w.cards.Refund, p)
		w.wantAccess(p, true)

		for range 4 { // after a longer jump, the origin would read all orders anyway
			w.skip(20 * day)
			w.wait(2 * day)
		}
		w.want(p, cards.Refunded, 0)
		w.wantAttention(p, "")
	})
}

func TestInvoicePaidAfterItsPeriodIsRefunded(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("month")
		first := w.bought(sale)
		link := w.linkOf(first)
		w.do(w.stripe.SetDeclines(first.URL, true))
		w.skip(3 * month)
		w.do(w.stripe.PayInvoice(first.URL))

		second, err := w.try(cards.NewCheckout{Sale: sale, To: passes.Recipient{Wallet: first.wallet}, Replaces: link})
		w.must(err)
		w.pay(second) // which extends the same token, for other money
		w.wait(blockTime)
		w.act(w.cards.Settle, first)
		w.wantPaidBack(first, "paid_without_pass", "9 EUR")
		w.wantKept(first, 900)
		w.wantPaidTime(second)
	})
}

func TestUnpaidInvoiceCannotBePaidAfterJoiningAgain(t *testing.T) {
	for name, c := range map[string]struct {
		settings  fakestripe.Settings
		isPayable bool
	}{
		"Stripe has cancelled it": {},
		"Stripe keeps it unpaid":  {settings: fakestripe.Settings{AfterRetries: "unpaid"}},
		"the key may not void it": {fakestripe.Settings{NoWrite: []string{"invoices"}}, true},
	} {
		test := func(w *world) {
			w.must(w.stripe.Configure(c.settings))
			sale := w.sell("month")
			first := w.bought(sale)
			link := w.linkOf(first)
			w.do(w.stripe.SetDeclines(first.URL, true))
			w.skip(3 * month)

			second, err := w.try(cards.NewCheckout{Sale: sale, To: passes.Recipient{Wallet: first.wallet}, Replaces: link})
			w.must(err)
			w.pay(second)
			w.wait(blockTime)
			w.wantAccess(first, true)
			if err := w.stripe.PayInvoice(first.URL); (err == nil) != c.isPayable {
				w.t.Errorf("paying the old invoice: %v", err)
			}
		}
		t.Run(name, func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestUncollectibleInvoiceIsVoidedWhenTheMemberJoinsAgain(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("month")
		first := w.bought(sale)
		w.do(w.stripe.SetDeclines(first.URL, true))
		w.skip(month)
		w.do(w.stripe.CloseInvoice(first.URL, "uncollectible"))
		w.do(w.stripe.CancelNow(first.URL, fakestripe.NoRefund))
		w.skip(2 * month)

		w.changed(first, sale)
		if got := w.stripe.Statement(first.URL).Invoices[1].Status; got != "void" {
			w.t.Errorf("the old invoice is %s", got)
		}
	})
}

func TestPassesInAnotherWalletDoNotPreventAPurchase(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("month")
		first := w.lapsed(sale)
		w.changed(first, w.sellForever())

		link, err := w.passes.Orders.Replace(course, account.Maker{}, first.id)
		w.must(err)
		to := passes.Recipient{Wallet: model.Wallet{0xcc}}
		w.must(w.passes.Claims.Claim(link.Secret, to))
		w.wait(3 * blockTime)

		_, err = w.try(cards.NewCheckout{Sale: sale, To: to})
		w.must(err)
	})
}

func TestDisputedYearEndsThoughItsPlanHasChanged(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.changed(w.lapsed(w.sell("month")), w.sell("year"))
		year := w.lastPayment(p)
		w.do(w.stripe.ChangePrice(p.URL, 2000, "month"))
		w.do(w.stripe.SetEnding(p.URL, true))
		w.skip(2 * month)

		w.do(w.stripe.Dispute(year, "lost"))
		w.wait(day)
		w.wantAccess(p, false)
	})
}

func TestFailedRefundNeedsAttentionUntilAllOfItIsRepaid(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell(""))
		w.do(w.stripe.Refund(w.lastPayment(p), 0))
		w.do(w.stripe.FailRefund(w.lastPayment(p)))
		w.do(w.stripe.Refund(w.lastPayment(p), 200))
		w.wantAttention(p, "refund_failed")

		w.act(w.cards.Refund, p)
		w.wantAttention(p, "")
	})
}

func TestInvoicePaidForABurntPassIsRefunded(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("month"))
		w.do(w.stripe.SendInvoices(p.URL, 45*day))
		w.skip(month)
		w.act(w.cards.Refund, p)

		w.do(w.stripe.PayInvoice(p.URL))
		w.wantPaidBack(p, "paid_without_pass", "9 EUR")
		w.wantKept(p, 0)
	})
}
