package shop_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

var nineEuros = cards.Money{Amount: 900, Currency: "EUR"}

func (w *world) sellOn(terms cards.Terms) string {
	w.t.Helper()
	terms.Price = nineEuros
	sale, err := w.cards.Sell(w.t.Context(), course, terms)
	w.must(err)
	return sale.ID
}

// sellTrial starts a membership with 14 free days.
func (w *world) sellTrial(every string) string {
	w.allowAccounts(true)
	return w.sellOn(cards.Terms{Every: every, TrialDays: 14})
}

func (w *world) wantTrial(sale string, to passes.Recipient, want cards.NoTrial) {
	w.t.Helper()
	p, err := w.try(cards.NewCheckout{Sale: sale, To: to})
	w.must(err)
	if why, days := w.cards.WhyNoTrial(course, to), w.stripe.OptionsOf(p.URL).TrialDays; why != want || (days > 0) != (want == "") {
		w.t.Errorf("%s gets %d days, and is told %q, want %q", to.Email, days, why, want)
	}
}

// days lets them pass one by one, for the origin's clock too.
func (w *world) days(n int) {
	for range n {
		w.wait(day)
	}
}

func TestTrialConvertsFailsOrIsCancelled(t *testing.T) {
	simulate(t, setup{poll: time.Hour}, func(w *world) {
		sale := w.sellTrial("month")
		begin := func(email string, declines bool) purchase {
			p, err := w.try(cards.NewCheckout{Sale: sale, To: w.signIn(email)})
			w.must(err)
			w.must(w.stripe.Pay(p.URL, fakestripe.Buyer{Declines: declines}))
			w.wait(2 * blockTime)
			w.wantStanding(p, model.MembershipActive, model.ReasonTrial)
			return p
		}
		converts, fails, cancels := begin(ida, false), begin("bo@yard.example", true), begin("uwe@yard.example", false)
		_, trialEnd := w.stripe.Billed(converts.URL)
		if c := w.confirmationOf(converts); !c.IsTrial || c.Amount != "0 EUR" || c.Price != "9 EUR" || !c.NextAt.Equal(trialEnd) {
			w.t.Errorf("the confirmation says %+v", c)
		}

		w.ask(cards.Request{Email: "uwe@yard.example"})
		w.days(6)
		w.wantNews(converts, mail.TrialEnds, 0)
		w.days(7)
		for _, p := range []purchase{converts, fails, cancels} {
			w.wantAccess(p, true)
			w.wantCharges(p, 0)
		}
		w.wantNews(converts, mail.TrialEnds, 1)
		w.wantNews(cancels, mail.TrialEnds, 0)

		w.days(4)
		w.wantCharges(converts, 1)
		w.wantAccess(converts, true)
		w.wantStanding(fails, model.MembershipPastDue, model.ReasonPaymentFailed)
		w.wantAccess(fails, false)
		w.wantCharges(cancels, 0)
		w.wantAccess(cancels, false)
	})
}

func TestEachCustomerGetsOneTrial(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		monthly, yearly := w.sellTrial("month"), w.sellTrial("year")
		restore := w.backUp()
		her := w.signIn("ida.ahrens@gmail.com")
		w.wantTrial(monthly, her, "") // a checkout that she abandons uses nothing up
		first := w.boughtAs("", cards.NewCheckout{Sale: monthly, To: her})
		w.wantStanding(first, model.MembershipActive, model.ReasonTrial)

		w.wantTrial(yearly, her, cards.TrialUsed)
		w.wantTrial(monthly, w.signIn("IdaAhrens+again@googlemail.com"), cards.TrialUsed)
		w.wantTrial(monthly, newPasskey(), cards.TrialNeedsAccount)
		w.wantTrial(monthly, w.signIn("ida.ahrens@yard.example"), "")

		w.do(w.stripe.CancelNow(first.URL, fakestripe.NoRefund))
		w.skip(2 * month)
		restore()
		w.wait(time.Minute)
		w.must(w.passes.Buyers.EraseWallet(her.Wallet))
		w.wantTrial(monthly, her, cards.TrialUsed)
		w.wantTrial(monthly, w.signIn("ida.ahrens+third@gmail.com"), cards.TrialUsed)
	})
}

func TestTwoAccountsOfOneMailboxCannotBothBeginATrial(t *testing.T) {
	simulate(t, setup{losesWebhooks: true}, func(w *world) {
		sale := w.sellTrial("month")
		first, err := w.try(cards.NewCheckout{Sale: sale, To: w.signIn("ida+1@yard.example")})
		w.must(err)
		second, err := w.try(cards.NewCheckout{Sale: sale, To: w.signIn("ida+2@yard.example")})
		w.must(err)
		if w.stripe.Pay(first.URL, fakestripe.Buyer{}) == nil {
			w.t.Error("both checkouts are open")
		}

		w.pay(second) // no event says so
		w.wantTrial(sale, w.signIn("ida+3@yard.example"), cards.TrialUsed)
	})
}

func TestStrangerCannotUseUpATrial(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale, her := w.sellTrial("month"), w.signIn(ida)
		strangers := w.boughtAs(ida, cards.NewCheckout{Sale: sale, To: passes.Recipient{Wallet: her.Wallet}})
		w.wantCharges(strangers, 1)

		w.act(w.cards.Refund, strangers)
		w.wantTrial(sale, her, "")
	})
}

func TestTrialNeedsAMembershipAndEmailAccounts(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		for says, terms := range map[string]cards.Terms{
			"only a membership": {TrialDays: 7},
			"up to 365":         {Every: "month", TrialDays: 366},
			"email sign-in":     {Every: "month", TrialDays: 7},
		} {
			terms.Price = nineEuros
			_, err := w.cards.Sell(w.t.Context(), course, terms)
			if err == nil || fault.ProblemOf(err).Field != "/trial_days" {
				w.t.Fatalf("%+v: %v", terms, err)
			}
			w.wantRefusal(err, fault.KindOf(err), says)
		}
	})
}

func TestMembersGetOneNoticeAYearAcrossRestarts(t *testing.T) {
	const poll = 10 * time.Minute
	simulate(t, setup{poll: poll}, func(w *world) {
		days := func(n int) { // of which the origin runs for two polls each
			for range n {
				w.skip(day - 2*poll)
				w.wait(2 * poll)
			}
		}
		monthly, leaver := w.member(ida), w.member("uwe@yard.example")
		yearly := w.boughtAs("bo@yard.example", cards.NewCheckout{Sale: w.sell("year")})
		want := func(n int) {
			w.t.Helper()
			w.wantNews(monthly, mail.YearlyNotice, n)
			w.wantNews(yearly, mail.YearlyNotice, n)
		}
		days(334)
		w.ask(cards.Request{Email: "uwe@yard.example"})
		want(0)

		days(3)
		want(1)
		for range 12 {
			w.stop()
			w.start()
			days(30)
		}
		want(1)

		w.stop() // the origin is down when the next is due
		days(10)
		w.start()
		days(1)
		want(2)
		w.wantNews(leaver, mail.YearlyNotice, 0)

		w.must(w.setOptions(func(o *cards.Options) { o.YearlyNotice = false }))
		days(400)
		want(2)
	})
}
