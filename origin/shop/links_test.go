package shop_test

import (
	"strconv"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func (w *world) boughtLink(sale string) purchase {
	w.t.Helper()
	p := w.boughtAs(ida, cards.NewCheckout{Sale: sale, AsLink: true})
	w.want(p, cards.Fulfilled, 0)
	w.wantPhase(p, passes.PhaseUnclaimed)
	return p
}

func (w *world) claimFor(p *purchase, to passes.Recipient) error {
	p.wallet = to.Wallet
	o, _ := w.passes.Orders.With(course, p.id)
	err := w.passes.Claims.Claim(o.Secret, to)
	w.wait(2 * blockTime)
	return err
}

func TestBoughtLinkKeepsItsPassAndItsTerms(t *testing.T) {
	simulate(t, setup{supply: 2}, func(w *world) {
		sale, err := w.cards.Sell(w.t.Context(), course, cards.Terms{Price: cards.Money{Amount: 900, Currency: "EUR"}, NoResale: true})
		w.must(err)
		w.boughtAs(ida, cards.NewCheckout{Sale: sale.ID, To: newPasskey()})
		p := w.boughtLink(sale.ID)
		w.wantNews(p, mail.WasItAGift, 1)
		w.wantConflict(cards.NewCheckout{Sale: sale.ID, AsLink: true}, "/supply")

		_, o, err := w.passes.Claims.Look(w.t.Context(), w.linkOf(p))
		if err != nil || o.EarlierPasskey != (passes.Credential{}) {
			w.t.Errorf("the link shows the passkey of its address: %+v, %v", o, err)
		}

		w.skip(40 * day)
		w.wantRefusal(w.claimFor(&p, passes.Recipient{Wallet: newPasskey().Wallet}), fault.Conflict, "without resale")
		w.must(w.claimFor(&p, w.signIn(ida)))
		w.wantAccess(p, true)
		w.wantInAccount(p)
	})
}

func TestRenewalsExtendAnUnusedLinkAndThenItsPass(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.boughtLink(w.sell("month"))
		w.wantConflict(cards.NewCheckout{Sale: w.sell("year"), To: w.signIn(ida)}, "/address")

		w.must(w.stripe.SetDeclines(p.URL, true))
		w.wait(month + 3*day)
		w.wantPhase(p, passes.PhaseLinkEnded)
		w.do(w.stripe.SetDeclines(p.URL, false))
		w.want(p, cards.Fulfilled, 0)

		w.must(w.claimFor(&p, newPasskey()))
		w.wantPaidTime(p)
		w.skip(month)
		w.wantPaidTime(p)
	})
}

func TestRefundEndsABoughtLinkOrItsPass(t *testing.T) {
	simulate(t, setup{supply: 1}, func(w *world) {
		sale := w.sell("month")
		unused := w.boughtLink(sale)
		w.act(w.cards.Refund, unused)
		w.wantRefusal(w.claimFor(&unused, newPasskey()), fault.Conflict, "cancelled")

		used := w.boughtLink(sale)
		restore := w.backUp()
		w.must(w.claimFor(&used, newPasskey()))
		restore()
		w.act(w.cards.Refund, used)
		w.want(used, cards.Refunded, 0)
	})
}

func TestMemberIsRenewedAlthoughARestoreHasForgottenHerClaim(t *testing.T) {
	for _, backup := range []string{"before the purchase", "before the claim"} {
		test := func(w *world) {
			sale := w.sell("month")
			restore := w.backUp()
			p := w.boughtLink(sale)
			link := w.linkOf(p)
			if backup == "before the claim" {
				restore = w.backUp()
			}
			w.must(w.claimFor(&p, newPasskey()))

			restore()
			w.wait(time.Minute)
			w.skip(month)
			w.wait(time.Minute)
			w.wantPaidTime(p)
			if w.linkOf(p) != link {
				w.t.Error("she has another link")
			}
		}
		t.Run(backup, func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestBoughtLinkWhosePassIsRefusedIsUnfulfilledAndRetried(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.boughtLink(w.sell(""))
		w.chain.set(func() { w.chain.refusal = errRefused })
		w.must(w.claimFor(&p, newPasskey()))
		w.want(p, cards.Unfulfilled, 0)

		w.chain.set(func() { w.chain.refusal = nil })
		w.wait(time.Hour + time.Minute)
		w.want(p, cards.Fulfilled, 1)
	})
}

func (w *world) revoke(link passes.Order) {
	number, err := strconv.ParseInt(link.Token, 10, 64)
	w.must(err)
	w.must(w.passes.Orders.EndLinks(course, []int64{number}))
}

func TestRevokedReplacementLinkEndsAndItsOrderGetsANewOne(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell(""))
		stolen, err := w.passes.Orders.Replace(course, account.Maker{}, p.id)
		w.must(err)
		w.revoke(stolen)
		if o, _ := w.passes.Orders.With(course, p.id); o.State != passes.OrderEnded || w.passes.Claims.Claim(stolen.Secret, newPasskey()) == nil {
			w.t.Errorf("the revoked link is %s, or works", o.State)
		}

		_, err = w.passes.Orders.Links(course, account.Maker{}, passes.NewOrder{ID: p.id})
		w.must(err)
		w.must(w.claimFor(&p, newPasskey()))
		w.wait(time.Minute)
		w.want(p, cards.Fulfilled, 1)
	})
}

func TestStolenKeyLosesTheLinksThatItReadAndTheAddressesThatItSet(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		shop, thief := account.Maker{By: "key:shop"}, account.Maker{By: "key:stolen"}
		ask := func(by account.Maker, id, email string) {
			_, err := w.passes.Orders.Links(course, by, passes.NewOrder{ID: id, Email: email})
			w.must(err)
		}
		for _, id := range []string{"untouched", "read", "readdressed", "mailed"} {
			ask(shop, id, id+"@yard.example")
		}
		ask(thief, "read", "")
		ask(thief, "readdressed", "thief@yard.example")
		_, err := w.passes.Buyers.TrustMailbox(course, thief, "mailed", "thief@yard.example")
		w.must(err)

		w.must(w.passes.Orders.Distrust(func(actor string) bool { return actor == thief.By }))
		for id, want := range map[string]struct {
			maker      account.Maker
			isWithheld bool
		}{"untouched": {shop, false}, "read": {thief, false}, "readdressed": {thief, true}, "mailed": {shop, true}} {
			if o, _ := w.passes.Orders.With(course, id); o.Maker != want.maker || o.Withheld != want.isWithheld {
				w.t.Errorf("%s belongs to %v, and is withheld: %t", id, o.Maker, o.Withheld)
			}
		}
	})
}
