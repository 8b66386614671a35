package shop_test

import (
	"context"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func TestBuyerWithTwoTabsPaysOnce(t *testing.T) {
	simulate(t, setup{losesWebhooks: true}, func(w *world) {
		sale := w.sell("")
		first := w.checkout(sale)
		again := cards.NewCheckout{Sale: sale, To: passes.Recipient{Wallet: first.wallet}, Earlier: first.Secret}
		second, err := w.try(again)
		w.must(err)
		if w.stripe.Pay(first.URL, fakestripe.Buyer{}) == nil {
			w.t.Error("the first checkout can still be paid")
		}

		again.Earlier = w.pay(second).Secret
		if third, err := w.try(again); err != nil || third.URL != "" || third.Secret != second.Secret {
			w.t.Errorf("after the payment: %+v, %v", third, err)
		}

		again.Earlier = "" // on another device
		_, err = w.try(again)
		w.wantRefusal(err, fault.Conflict, "has the pass already")
	})
}

func TestCheckoutOfAnAlternativePlanIsClosedUnlessItIsPaid(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("")
		open, paid := w.checkout(sale), w.bought(sale)
		for _, other := range []purchase{open, paid} {
			next, err := w.try(cards.NewCheckout{Sale: sale, Alternative: other.Secret})
			if err != nil || next.URL == "" {
				w.t.Errorf("the next checkout: %+v, %v", next, err)
			}
		}

		if w.stripe.Pay(open.URL, fakestripe.Buyer{}) == nil {
			w.t.Error("the alternative can still be paid")
		}
		w.want(paid, cards.Fulfilled, 1)
	})
}

func TestEarlierCheckoutIsClosedOnceHoweverOftenItIsNamed(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("")
		first := w.checkout(sale)
		before := w.callsTo("/expire")
		w.stripeDelay.Store(int64(300 * time.Millisecond))

		var requests errgroup.Group
		for range 30 {
			requests.Go(func() error {
				_, err := w.try(cards.NewCheckout{Sale: sale, To: passes.Recipient{Wallet: first.wallet}, Earlier: first.Secret})
				return err
			})
		}
		w.must(requests.Wait())

		if n := w.callsTo("/expire") - before; n != 1 {
			w.t.Errorf("Stripe was asked %d times to close it", n)
		}
	})
}

func TestAbandonedCheckoutReleasesItsPass(t *testing.T) {
	simulate(t, setup{supply: 1}, func(w *world) {
		sale := w.sell("")
		first := w.checkout(sale)
		w.wait(30 * time.Minute)
		_, err := w.try(cards.NewCheckout{Sale: sale})
		w.wantRefusal(err, fault.Conflict, "sold out")

		w.wait(2 * time.Minute)
		_, err = w.try(cards.NewCheckout{Sale: sale, Earlier: first.Secret})
		w.must(err)
	})
}

func TestOneAddressHoldsOnlyItsShare(t *testing.T) {
	for name, c := range map[string]struct {
		setup
		share int
	}{
		"a tenth of the supply": {setup{supply: 50}, 5},
		"a tenth of the budget": {setup{mintingsADay: 100}, 7}, // of which claims have three quarters
		"200 at most":           {setup{}, 200},
	} {
		test := func(w *world) {
			sale := w.sell("")
			for range c.share {
				w.checkout(sale)
			}
			_, err := w.try(cards.NewCheckout{Sale: sale})
			w.wantRefusal(err, fault.TooMany, "too many checkouts")

			_, err = w.try(cards.NewCheckout{Sale: sale, Client: "another network"})
			w.must(err)
			w.wait(32 * time.Minute)
			w.checkout(sale)
		}
		t.Run(name, func(t *testing.T) { simulate(t, c.setup, test) })
	}
}

func TestOnlyUnpaidCheckoutsCountAgainstAnAddress(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("")
		w.bought(sale)

		var last purchase
		var err error
		for range 200 { // each closes the one before
			last, err = w.try(cards.NewCheckout{Sale: sale, Earlier: last.Secret})
			w.must(err)
		}
		_, err = w.try(cards.NewCheckout{Sale: sale, Earlier: last.Secret})
		w.wantRefusal(err, fault.TooMany, "too many checkouts")
	})
}

func TestCheckoutThatFailsHoldsNothing(t *testing.T) {
	simulate(t, setup{supply: 1}, func(w *world) {
		sale := w.sell("")
		w.stripeIsDown.Store(true)
		for range 5 {
			_, err := w.try(cards.NewCheckout{Sale: sale})
			w.wantRefusal(err, fault.Unavailable, "nothing was charged")
		}

		w.stripeIsDown.Store(false)
		w.bought(sale)
	})
}

func TestOpenCheckoutsCloseWithTheLastVideo(t *testing.T) {
	simulate(t, setup{losesWebhooks: true}, func(w *world) {
		gone, kept := w.sell(""), w.sell("month")
		late, other := w.checkout(gone), w.checkout(kept)
		justPaid := w.checkout(gone)
		w.must(w.stripe.Pay(justPaid.URL, fakestripe.Buyer{}))

		ctx, cancel := context.WithTimeout(w.t.Context(), time.Minute)
		defer cancel()
		w.must(w.cards.CloseWithdrawn(ctx, func(price model.OfferPlan) bool { return price.Sale == gone }))

		if w.stripe.Pay(late.URL, fakestripe.Buyer{}) == nil {
			w.t.Error("the checkout can still be paid")
		}
		w.want(justPaid, cards.Fulfilled, 1)
		w.must(w.stripe.Pay(other.URL, fakestripe.Buyer{}))
	})
}
