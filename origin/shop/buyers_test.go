package shop_test

import (
	"fmt"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// purchase is a checkout, and the wallet that it is for.
type purchase struct {
	cards.Checkout
	id     string
	wallet model.Wallet
}

// sell starts a sale for 9 EUR, and returns its id. every is empty for a single payment.
func (w *world) sell(every string) string {
	sale, err := w.cards.Sell(w.t.Context(), course, cards.Terms{Price: cards.Money{Amount: 900, Currency: "EUR"}, Every: every})
	w.must(err)
	return sale.ID
}

// try starts a checkout, for a new wallet unless it names one or buys a link.
func (w *world) try(n cards.NewCheckout) (purchase, error) {
	if n.To.Wallet.IsZero() && !n.AsLink {
		copy(n.To.Wallet[:], fmt.Sprint(w.wallets.Add(1)))
	}

	checkout, err := w.cards.Checkout(w.t.Context(), n)
	id, _, _ := strings.Cut(checkout.Secret, ".")
	return purchase{checkout, id, n.To.Wallet}, err
}

func (w *world) checkout(sale string) purchase {
	w.t.Helper()
	p, err := w.try(cards.NewCheckout{Sale: sale})
	w.must(err)
	return p
}

// pay pays at Stripe, and closes the tab.
func (w *world) pay(p purchase) purchase {
	w.t.Helper()
	w.must(w.stripe.Pay(p.URL, fakestripe.Buyer{Email: p.id + "@yard.example"}))
	w.wait(0)
	return p
}

// bought returns a purchase whose pass has arrived.
func (w *world) bought(sale string) purchase {
	w.t.Helper()
	p := w.pay(w.checkout(sale))
	w.wait(blockTime)
	w.want(p, cards.Fulfilled, 1)
	return p
}

func (w *world) lastPayment(p purchase) string {
	all := w.stripe.PaymentsOf(p.URL)
	return all[len(all)-1]
}

// orderOf returns only the state for an order that is not known to be paid.
func (w *world) orderOf(p purchase) cards.Order {
	for _, o := range w.cards.Orders(cards.Filter{}) {
		if o.ID == p.id {
			return o
		}
	}
	return cards.Order{State: cards.Unpaid}
}

// resell transfers a pass, as a marketplace does, and returns its new owner.
func (w *world) resell(p purchase) model.Wallet {
	id := w.orderOf(p).Token
	to := model.Wallet{0xbb}
	w.chain.set(func() { w.chain.tokens[id] = model.PassState{Owner: to, Expires: w.chain.tokens[id].Expires} })
	return to
}

// want checks the state of an order, and how many passes its buyer has on the chain.
func (w *world) want(p purchase, state cards.State, held int) {
	w.t.Helper()
	o := w.orderOf(p)
	if got := len(w.chain.passesOf(p.wallet)); o.State != state || got != held {
		w.t.Fatalf("the order is %s (%s) with %d passes, want %s with %d", o.State, o.Detail, got, state, held)
	}
}

func (w *world) wantPhase(p purchase, want passes.Phase) {
	w.t.Helper()
	if o, _ := w.passes.Orders.With(course, p.id); o.Phase != want {
		w.t.Errorf("the pass is in phase %d (%s), want %d", o.Phase, o.State, want)
	}
}
