package shop_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/passkey/passkeytest"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const ida = "ida@yard.example"

func newPasskey() passes.Recipient {
	key := passkeytest.New().Key
	return passes.Recipient{Wallet: key.Account(), Passkey: passes.Credential{Key: key}}
}

// signIn returns a new email account, and lets the course be delivered to it.
func (w *world) signIn(email string) passes.Recipient {
	w.allowAccounts(true)
	to := newPasskey()
	to.IsAccount, to.Email = true, email
	return to
}

func (w *world) allowAccounts(isOn bool) {
	_, err := w.passes.Accounts.Switch(course, isOn)
	w.must(err)
}

// boughtAs completes a checkout whose buyer types an address at Stripe.
func (w *world) boughtAs(email string, n cards.NewCheckout) purchase {
	w.t.Helper()
	p, err := w.try(n)
	w.must(err)
	w.must(w.stripe.Pay(p.URL, fakestripe.Buyer{Email: email}))
	w.wait(2 * blockTime)
	return p
}

func (w *world) wantConflict(n cards.NewCheckout, field string) {
	w.t.Helper()
	if _, err := w.try(n); err == nil || fault.KindOf(err) != fault.Conflict || fault.ProblemOf(err).Field != field {
		w.t.Errorf("got %v, want a conflict at %s", err, field)
	}
}

func (w *world) wantInAccount(p purchase) {
	w.t.Helper()
	if o, _ := w.passes.Orders.With(course, p.id); !o.InAccount || o.Wallet != p.wallet {
		w.t.Errorf("the pass is not in the account: %+v", o)
	}
}

func TestAccountBuysWithItsOwnAddressAndOnlyOnce(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		n := cards.NewCheckout{Sale: w.sell(""), To: w.signIn(ida)}
		w.allowAccounts(false)
		w.wantConflict(n, "/deliver")

		w.allowAccounts(true)
		p := w.boughtAs("typo@yard.example", n)
		w.want(p, cards.Fulfilled, 1)
		w.wantInAccount(p)
		if len(w.passes.Buyers.PurchasesOf(ida)) != 1 {
			w.t.Error("the order lacks her address")
		}
		w.wantConflict(n, "/pass")

		w.must(w.cardRows.ScanAll(func(key, value []byte) (bool, error) {
			if strings.Contains(string(value), ida) || strings.Contains(string(value), p.wallet.String()) {
				w.t.Errorf("row %s names her: %s", key, value)
			}
			return true, nil
		}))
	})
}

func TestAccountHasOneOpenCheckoutOnAllItsDevices(t *testing.T) {
	simulate(t, setup{losesWebhooks: true}, func(w *world) {
		n := cards.NewCheckout{Sale: w.sell("month"), To: w.signIn(ida)}
		before, err := w.try(n)
		w.must(err)
		w.stop()
		w.start()
		w.wait(blockTime)

		w.stripeDelay.Store(int64(300 * time.Millisecond))
		devices := make([]purchase, 3)
		var requests errgroup.Group
		for i := range devices {
			requests.Go(func() (err error) {
				devices[i], err = w.try(n)
				return err
			})
		}
		w.must(requests.Wait())
		w.stripeDelay.Store(0)

		isClosed := func(p purchase) bool { return w.stripe.Pay(p.URL, fakestripe.Buyer{}) != nil }
		if paid := slices.DeleteFunc(append(devices, before), isClosed); len(paid) != 1 {
			w.t.Fatalf("%d checkouts could be paid", len(paid))
		}
		w.wantConflict(n, "/membership")
	})
}

func TestProvenAddressDoesNotBuyWhatItHasElsewhere(t *testing.T) {
	for name, give := range map[string]func(*world, string){
		"on a passkey": func(w *world, sale string) {
			w.boughtAs("IDA@yard.example", cards.NewCheckout{Sale: sale, To: newPasskey()})
		},
		"in a wallet": func(w *world, sale string) { w.boughtAs(ida, cards.NewCheckout{Sale: sale}) },
		"as a link": func(w *world, _ string) {
			_, err := w.passes.Orders.Links(course, account.Maker{}, passes.NewOrder{ID: ida, PaidUntil: w.stripe.Now().Add(30 * day)})
			w.must(err)
		},
	} {
		test := func(w *world) {
			n := cards.NewCheckout{Sale: w.sell(""), To: w.signIn(ida)}
			give(w, n.Sale)
			w.wantConflict(n, "/address")

			_, err := w.try(cards.NewCheckout{Sale: w.sellForever(), To: n.To}) // that is more than she has
			w.must(err)
			w.skip(25 * day)
			w.wait(day) // for the next poll
			w.want(w.boughtAs(ida, n), cards.Fulfilled, 1)
		}
		t.Run(name, func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestBuyerOfAGiftCanInsistOnOneOfHerOwn(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		n := cards.NewCheckout{Sale: w.sell(""), To: w.signIn(ida)}
		w.boughtAs(ida, cards.NewCheckout{Sale: n.Sale})
		w.wantConflict(n, "/address")

		n.IsAnother = true
		w.want(w.boughtAs(ida, n), cards.Fulfilled, 1)
		w.wantConflict(n, "/pass")
	})
}

func TestRevokedLinkDoesNotStopAPurchase(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		links, err := w.passes.Orders.Links(course, account.Maker{}, passes.NewOrder{ID: ida})
		w.must(err)

		n := cards.NewCheckout{Sale: w.sell(""), To: w.signIn(ida)}
		w.wantConflict(n, "/address")
		w.revoke(links[0])
		w.want(w.boughtAs(ida, n), cards.Fulfilled, 1)
	})
}

func TestMemberStaysInHerAccountWhenSheChangesPlan(t *testing.T) {
	for _, proof := range []string{"her login", "her link"} {
		test := func(w *world) {
			her := w.signIn(ida)
			old := w.boughtAs(ida, cards.NewCheckout{Sale: w.sell("month"), To: her})
			w.allowAccounts(false)

			n := cards.NewCheckout{Sale: w.sell("year"), To: her}
			if proof == "her link" {
				n.To, n.Replaces = passes.Recipient{}, w.linkOf(old)
			}
			checkout, err := w.cards.Checkout(w.t.Context(), n)
			w.must(err)
			id, _, _ := strings.Cut(checkout.Secret, ".")
			next := w.pay(purchase{checkout, id, her.Wallet})
			w.wait(blockTime)

			w.wantInAccount(next)
			w.wantStanding(old, model.MembershipEnded, model.ReasonReplaced)
		}
		t.Run(proof, func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestAccountRejoinsOnlyWithItsOwnPass(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		n := cards.NewCheckout{Sale: w.sell("month"), To: w.signIn(ida)}
		lapse := func(p purchase) purchase {
			w.must(w.stripe.SetEnding(p.URL, true))
			w.skip(3 * month)
			return p
		}

		strangers := lapse(w.boughtAs(ida, cards.NewCheckout{Sale: n.Sale, To: passes.Recipient{Wallet: n.To.Wallet}}))
		first := lapse(w.boughtAs(ida, n))
		second := w.boughtAs(ida, n)
		if w.linkOf(first) == w.linkOf(strangers) || w.linkOf(second) != w.linkOf(first) {
			w.t.Error("she has the stranger's pass, or not her first one")
		}

		_, err := w.passes.Orders.Replace(course, account.Maker{}, first.id) // a thief reads her email
		w.must(err)
		w.wantConflict(cards.NewCheckout{Sale: w.sell("year"), To: n.To}, "/address")
	})
}

func TestBackupFromBeforeHerPurchaseStillKnowsTheAccount(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		n := cards.NewCheckout{Sale: w.sell(""), To: w.signIn(ida)}
		restore := w.backUp()
		p := w.boughtAs(ida, n)

		restore()
		if _, err := w.try(n); err == nil {
			w.t.Error("she can buy it again while the origin catches up")
		}
		w.wait(time.Minute)
		w.want(p, cards.Fulfilled, 1)
		w.wantInAccount(p)
	})
}

// wantPayments compares amounts, with "-" before a refund and "+" for a receipt.
func (w *world) wantPayments(of passes.Recipient, want string) {
	w.t.Helper()
	var got []string
	for _, p := range w.cards.Payments(w.t.Context(), of.Wallet, of.Email) {
		text := p.Amount.String()
		if p.Refunded.Amount > 0 {
			text += " -" + p.Refunded.String()
		}
		if p.ReceiptURL != "" {
			text += " +"
		}
		got = append(got, text)
	}
	if got := strings.Join(got, ", "); got != want {
		w.t.Errorf("got the payments %q, want %q", got, want)
	}
}

func TestAccountListsItsPaymentsWithTheirReceipts(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.signIn(ida)
		w.act(w.cards.Refund, w.boughtAs(ida, cards.NewCheckout{Sale: w.sellForever(), To: her}))
		member := w.boughtAs(ida, cards.NewCheckout{Sale: w.sell("month"), To: her})
		w.skip(month)
		w.do(w.stripe.Refund(w.stripe.PaymentsOf(member.URL)[0], 200))

		w.stripeIsDown.Store(true)
		w.wantPayments(her, "9 EUR, 99 EUR -99 EUR")
		w.stripeIsDown.Store(false)
		w.wantPayments(her, "9 EUR +, 9 EUR -2 EUR +, 99 EUR -99 EUR +")

		w.do(w.stripe.SetEnding(member.URL, true))
		w.boughtAs("aunt@yard.example", cards.NewCheckout{Sale: w.sellForever(), To: passes.Recipient{Wallet: her.Wallet}})
		_, err := w.passes.Orders.Replace(course, account.Maker{}, member.id)
		w.must(err)
		w.wantPayments(her, "99 EUR, 99 EUR -99 EUR +") // the mailbox may be a thief's
	})
}

func TestReloadingThePaymentsCostsFewCallsToStripe(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.signIn(ida)
		w.boughtAs(ida, cards.NewCheckout{Sale: w.sell(""), To: her})

		before := w.callsTo("/sessions/")
		for range 20 * 60 {
			w.wantPayments(her, "9 EUR +")
			w.wait(time.Minute)
		}
		if n := w.callsTo("/sessions/") - before; n > 40 {
			w.t.Errorf("%d reads in a day", n)
		}
	})
}
