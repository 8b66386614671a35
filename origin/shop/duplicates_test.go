package shop_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func TestTwoPasskeysWithOneAddressAreFlaggedUntilEitherIsRefunded(t *testing.T) {
	for _, meanwhile := range []string{"a restart", "a restore", "an erasure"} {
		for refunded := range 2 {
			test := func(w *world) {
				sale := w.sell("month")
				restart := w.backUp()
				first := w.boughtAs(ida, cards.NewCheckout{Sale: sale, To: w.signIn(ida)})
				second := w.boughtAs("Ida@yard.example", cards.NewCheckout{Sale: sale, To: newPasskey()})

				both := []purchase{first, second}
				if meanwhile != "a restore" {
					restart = w.backUp()
				}
				restart()
				w.wait(time.Minute)

				w.wantAttention(first, "")
				w.wantAttention(second, "duplicate")
				for _, p := range both {
					w.want(p, cards.Fulfilled, 1)
					if r, _ := w.cards.Receipt(w.t.Context(), p.Secret); r.Duplicate || w.orderOf(second).DuplicateOf != first.id {
						w.t.Errorf("the buyer sees %+v, and the owner %+v", r, w.orderOf(second))
					}
				}

				if meanwhile == "an erasure" {
					w.must(w.passes.Buyers.EraseWallet(first.wallet))
				}
				w.act(w.cards.Refund, both[refunded])
				w.wantAttention(second, "")
				w.skip(month)
				w.wantPaidTime(both[1-refunded])
			}
			t.Run(fmt.Sprint(meanwhile, ", refund ", refunded), func(t *testing.T) { simulate(t, setup{}, test) })
		}
	}
}

func TestBuyingAgainOnAnotherPasskeyAfterTheEndIsNoDuplicate(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("")
		w.boughtAs(ida, cards.NewCheckout{Sale: sale, To: newPasskey()})
		w.skip(25 * day)
		w.wantAttention(w.boughtAs(ida, cards.NewCheckout{Sale: sale, To: newPasskey()}), "")
	})
}

// sellBundle sells a second pass, which opens all videos of the first and does not expire.
func (w *world) sellBundle() string {
	_, err := w.passes.Collections.Create(passes.NewCollection{Name: "Bundle"})
	w.must(err)
	w.wait(2 * blockTime)

	sale, err := w.cards.Sell(w.t.Context(), bundle, cards.Terms{Price: cards.Money{Amount: 1900, Currency: "EUR"}})
	w.must(err)
	return sale.ID
}

func TestACourseAndItsBundleFromTwoBrowsersAreFlaggedUntilEitherIsRefunded(t *testing.T) {
	for paidFirst := range 2 {
		for refunded := range 2 {
			test := func(w *world) {
				sales := []string{w.sell(""), w.sellBundle()}
				first := w.boughtAs(ida, cards.NewCheckout{Sale: sales[paidFirst]})
				second := w.boughtAs(ida, cards.NewCheckout{Sale: sales[1-paidFirst]})
				w.wait(time.Minute)

				w.wantAttention(first, "")
				w.wantAttention(second, "duplicate")
				if got := w.orderOf(second).DuplicateOf; got != first.id {
					w.t.Errorf("the original is %q, want %s", got, first.id)
				}

				w.act(w.cards.Refund, []purchase{first, second}[refunded])
				w.wait(time.Minute)
				w.wantAttention(second, "")
			}
			t.Run(fmt.Sprint("first ", paidFirst, ", refund ", refunded), func(t *testing.T) { simulate(t, setup{}, test) })
		}
	}
}

func TestDaysLaterOnlyACourseAfterItsBundleIsFlagged(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		part, whole := w.sell(""), w.sellBundle()
		w.boughtAs(ida, cards.NewCheckout{Sale: part})
		w.boughtAs("owner@yard.example", cards.NewCheckout{Sale: whole})
		w.skip(3 * day)

		w.wantAttention(w.boughtAs(ida, cards.NewCheckout{Sale: whole}), "")
		w.wantAttention(w.boughtAs("owner@yard.example", cards.NewCheckout{Sale: part}), "duplicate")
		w.wantAttention(w.boughtAs("stranger@yard.example", cards.NewCheckout{Sale: part}), "")
	})
}

// boughtFromRelease05 returns a purchase whose session lacks the later keys, and that only Stripe knows of.
func (w *world) boughtFromRelease05(email, sale string) purchase {
	forget := w.backUp()
	p := w.checkout(sale)
	forget()

	var err error
	p.URL, err = w.stripe.Copy(p.URL, func(metadata map[string]string) {
		for key := range metadata {
			if strings.Contains(key, "collection") {
				delete(metadata, key)
			}
		}
	})
	w.must(err)
	w.must(w.stripe.Pay(p.URL, fakestripe.Buyer{Email: email}))
	w.wait(time.Minute)
	w.want(p, cards.Fulfilled, 1)
	return p
}

func TestOldOrdersAreFlaggedOnlyWhileBothAreCharged(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		once, monthly := w.sell(""), w.sell("month")
		w.boughtFromRelease05(ida, once)
		w.wantAttention(w.boughtFromRelease05(ida, once), "")
		w.wantAttention(w.boughtAs(ida, cards.NewCheckout{Sale: once}), "duplicate")

		first := w.boughtFromRelease05("member@yard.example", monthly)
		second := w.boughtFromRelease05("member@yard.example", monthly)
		w.wantAttention(second, "duplicate")
		w.do(w.stripe.SetEnding(first.URL, true))
		w.wantAttention(second, "")
	})
}
