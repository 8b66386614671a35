package shop_test

import (
	"encoding/json"
	"maps"
	"strings"
	"testing"

	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards/earnings"
)

// months returns the shop's earnings in the form of the stand-in's ledger.
func (w *world) months() (_ map[string]fakestripe.Month, unread int) {
	books := w.cards.Books()
	period, err := earnings.ParsePeriod("", "2099-12", books.Now) // until Stripe answers, the shop's clock is behind
	w.must(err)

	out := map[string]fakestripe.Month{}
	for _, m := range earnings.ByMonth(books.Orders, period) {
		out[m.Month+" "+m.Currency] = fakestripe.Month{Paid: m.Paid.Amount, Refunded: m.Refunded.Amount, Disputed: m.Disputed.Amount}
		if net := m.Paid.Amount - m.Refunded.Amount - m.Disputed.Amount; m.Earned.Amount != net {
			w.t.Errorf("%s has earned %v, of a net sum of %d", m.Month, m.Earned, net)
		}
	}
	return out, books.Unread
}

// restartWithoutEntries stores the orders as a release without earnings did.
func (w *world) restartWithoutEntries() {
	w.stop()
	w.must(w.cardRows.clone().ScanAll(func(key, value []byte) (bool, error) {
		var fields map[string]json.RawMessage
		if !strings.HasPrefix(string(key), "order/") {
			return true, nil
		}

		w.must(json.Unmarshal(value, &fields))
		maps.DeleteFunc(fields, func(name string, _ json.RawMessage) bool { return strings.HasSuffix(name, "entries") })
		older, _ := json.Marshal(fields) // cannot fail
		return true, w.cardRows.Put(key, older)
	}))
	w.start()
}

func TestRenewalsFromBeforeAnUpgradeAreEarnings(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		member, buyer := w.bought(w.sell("month")), w.bought(w.sell(""))
		for range 3 {
			w.skip(month)
		}
		w.do(w.stripe.Refund(w.stripe.PaymentsOf(member.URL)[1], 250))
		w.do(w.stripe.Dispute(w.lastPayment(buyer), "lost"))
		w.skip(2 * day) // so that no poll finds these events again

		w.stripeIsDown.Store(true)
		w.restartWithoutEntries()
		w.wait(day)
		if got, unread := w.months(); len(got) != 2 || unread != 2 {
			t.Errorf("without Stripe: %v, and %d unread; want the last payment of both orders", got, unread)
		}

		w.stripeIsDown.Store(false)
		w.wait(2 * day)
		if got, unread := w.months(); len(got) != 4 || !maps.Equal(got, w.stripe.Ledger()) || unread != 0 {
			t.Errorf("got %v, and %d unread; want %v", got, unread, w.stripe.Ledger())
		}
	})
}
