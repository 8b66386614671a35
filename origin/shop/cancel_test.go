package shop_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

// ask fills in a public form.
func (w *world) ask(r cards.Request) {
	w.t.Helper()
	_, err := w.cards.Ask(r, fmt.Sprint(w.wallets.Add(1)))
	w.must(err)
	w.wait(blockTime)
}

func (w *world) member(email string) purchase {
	w.t.Helper()
	return w.boughtAs(email, cards.NewCheckout{Sale: w.sell("month")})
}

func (w *world) standingOf(p purchase) cards.Standing {
	w.t.Helper()
	s, err := w.cards.Standing(w.cards.Token(p.id))
	w.must(err)
	return s
}

func (w *world) undo(p purchase, withdrawal, guard bool) {
	w.t.Helper()
	w.do(w.cards.Undo(w.t.Context(), w.cards.Token(p.id), withdrawal, guard))
}

func (w *world) allowWithdrawals() {
	w.must(w.setOptions(func(o *cards.Options) { o.WithdrawalPage = true }))
}

func TestFormEndsAMembershipWithItsPeriod(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her, other := w.member(ida), w.member("bo@yard.example")
		w.skip(10 * day)
		w.ask(cards.Request{Email: "IDA@Yard.example"})

		w.wantMembership(her, model.MembershipEnding)
		w.wantMembership(other, model.MembershipActive)
		w.wantEvents(model.OrderCancelled, 1)
		_, paidUntil := w.stripe.Billed(her.URL)
		if news := w.outbox.newsOf(her, mail.Cancelled); len(news) != 1 || !news[0].Until.Equal(paidUntil) {
			w.t.Errorf("she has paid until %v, and is told %v", paidUntil, news)
		}

		w.skip(20 * day)
		w.wantAccess(her, true)
		w.skip(4 * day)
		w.wantAccess(her, false)
		w.wantCharges(her, 1)
	})
}

func TestFormAnswersBeforeItLooksAnythingUp(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.member(ida)
		w.stop() // nothing works on the requests
		for _, email := range []string{ida, "nobody@yard.example"} {
			rows := len(w.cardRows.clone().all)
			if _, err := w.cards.Ask(cards.Request{Email: email}, "network"); err != nil || len(w.cardRows.clone().all) != rows+1 {
				w.t.Errorf("%s: %v, and %d new rows", email, err, len(w.cardRows.clone().all)-rows)
			}
		}
		for key, value := range w.cardRows.clone().all {
			if strings.Contains(string(value), "@yard.example") {
				w.t.Errorf("row %s has an address", key)
			}
		}

		w.start()
		w.wait(time.Minute)
		w.wantMembership(her, model.MembershipEnding)
		for key := range w.cardRows.clone().all {
			if strings.HasPrefix(key, "request/") {
				w.t.Errorf("row %s is left", key)
			}
		}
		if len(w.outbox.news) != 1 || len(w.outbox.toTeam) != 0 {
			w.t.Errorf("the unknown address has caused an email: %v %v", w.outbox.news, w.outbox.toTeam)
		}
	})
}

func TestUndoContinuesAndCanGuardAMembership(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.member(ida)
		w.ask(cards.Request{Email: ida})
		w.undo(her, false, false)
		w.wantMembership(her, model.MembershipActive)
		w.wantNews(her, mail.Undone, 1)
		w.wantEvents(model.OrderResumed, 1)

		w.ask(cards.Request{Email: ida})
		w.wantMembership(her, model.MembershipEnding)
		w.undo(her, false, true)
		for range 10 {
			w.ask(cards.Request{Email: ida})
		}
		w.wantNews(her, mail.ConfirmCancellation, 3)
		w.skip(month)
		w.wantCharges(her, 2)

		w.do(w.cards.Cancel(w.t.Context(), w.cards.Token(her.id), false))
		w.wantMembership(her, model.MembershipEnding)
		w.wantNews(her, mail.Cancelled, 3)
	})
}

func TestLinkAlsoUndoesACancellationInThePortal(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.member(ida)
		w.do(w.stripe.SetEnding(her.URL, true))
		w.undo(her, false, false)
		w.skip(month)
		w.wantCharges(her, 2)
	})
}

func TestMemberKeepsPassAndPriceIfAStrangerCancelsTooLateForAnUndo(t *testing.T) {
	for name, cancel := range map[string]func(*world, purchase){
		"a minute before the renewal": func(w *world, her purchase) {
			_, paidUntil := w.stripe.Billed(her.URL)
			w.skip(paidUntil.Sub(w.stripe.Now()) - time.Minute)
			w.ask(cards.Request{Email: ida})
		},
		"while a payment is overdue": func(w *world, her purchase) {
			w.do(w.stripe.SetDeclines(her.URL, true))
			w.skip(month)
			w.ask(cards.Request{Email: ida})
		},
	} {
		test := func(w *world) {
			her := w.member(ida)
			cancel(w, her)
			w.must(w.cards.EndSale(course, w.orderOf(her).Sale)) // the price has gone up
			w.skip(5 * day)
			token := w.cards.Token(her.id)
			w.wantRefusal(w.cards.Undo(w.t.Context(), token, false, false), fault.Conflict, "has ended")

			first, err := w.cards.Rejoin(w.t.Context(), token, true, cards.NewCheckout{})
			w.must(err)
			second, err := w.cards.Rejoin(w.t.Context(), token, true, cards.NewCheckout{})
			w.must(err)
			if w.stripe.Pay(first.URL, fakestripe.Buyer{}) == nil {
				w.t.Error("a second press lets her pay twice")
			}

			id, _, _ := strings.Cut(second.Secret, ".")
			back := w.pay(purchase{second, id, her.wallet})
			w.wait(2 * blockTime)
			w.want(back, cards.Fulfilled, 1)
			w.wantAccess(back, true)
			if o := w.orderOf(back); o.Amount.String() != "9 EUR" || o.Token != w.orderOf(her).Token || w.standingOf(her).CanRejoin {
				w.t.Errorf("she is back with %+v", o)
			}

			w.ask(cards.Request{Email: ida}) // the guard holds for the new order
			w.wantMembership(back, model.MembershipActive)
		}
		t.Run(name, func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestOldPriceIsOnlyForWhatTheFormHasEndedRecently(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		byForm, byLink, robbed := w.member(ida), w.member("bo@yard.example"), w.member("uwe@yard.example")
		w.ask(cards.Request{Email: ida})
		w.ask(cards.Request{Email: "uwe@yard.example"})
		w.do(w.cards.Cancel(w.t.Context(), w.cards.Token(byLink.id), false))
		_, err := w.passes.Orders.Replace(course, account.Maker{}, robbed.id) // a thief reads his email
		w.must(err)

		w.skip(month)
		if !w.standingOf(byForm).CanRejoin || w.standingOf(byLink).CanRejoin || w.standingOf(robbed).CanRejoin {
			w.t.Error("want it only for the first")
		}
		w.skip(month)
		w.wait(day) // a poll tells Stripe's time
		_, err = w.cards.Rejoin(w.t.Context(), w.cards.Token(byForm.id), false, cards.NewCheckout{})
		w.wantRefusal(err, fault.Conflict, "cannot be continued")
	})
}

func TestCancellationOutlastsAnOutageAndRefundsAChargeMeanwhile(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.member(ida)
		w.stripeIsDown.Store(true)
		w.ask(cards.Request{Email: ida})
		w.wantNews(her, mail.Cancelled, 1)
		if w.standingOf(her).Renews {
			w.t.Error("her page says that it renews")
		}

		w.stop()
		w.skip(month)
		w.stripeIsDown.Store(false)
		w.start()
		w.wait(time.Minute)
		w.wantMembership(her, model.MembershipEnded)
		w.wantPaidBack(her, "charged_after_cancelling", "9 EUR")
		w.wantKept(her, 900)
		if !w.standingOf(her).IsRefunded || len(w.outbox.toTeam) != 1 {
			w.t.Errorf("she sees %+v, and the team is told %q", w.standingOf(her), w.outbox.toTeam)
		}
	})
}

func TestUndoDuringAnOutageChangesNothing(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.member(ida)
		w.stripeIsDown.Store(true)
		w.ask(cards.Request{Email: ida})
		w.wantRefusal(w.cards.Undo(w.t.Context(), w.cards.Token(her.id), false, false), fault.Unavailable, "try again")

		w.wait(time.Hour) // the stop now pauses for long
		w.stripeIsDown.Store(false)
		w.undo(her, false, false)
		w.wait(2 * day)
		w.wantMembership(her, model.MembershipActive)
		w.wantProblem("")
	})
}

func TestMistypedOrderNumberEndsNoOtherMembership(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		first, second := w.member(ida), w.member(ida)
		w.outbox.news = nil // she was asked whether one is a gift
		w.ask(cards.Request{Email: ida, Details: second.id[:len(second.id)-1]})

		w.wantMembership(first, model.MembershipActive)
		w.wantMembership(second, model.MembershipActive)
		if len(w.outbox.news) != 1 || w.outbox.news[0].Kind != mail.NothingToEnd || len(w.outbox.toTeam) != 1 {
			w.t.Errorf("she is told %v, and the team %q", w.outbox.news, w.outbox.toTeam)
		}
	})
}

func TestGuardHoldsForLaterOrdersOfTheAddress(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		first := w.member(ida)
		w.ask(cards.Request{Email: ida})
		w.undo(first, false, true)

		next := w.member(ida)
		w.ask(cards.Request{Email: ida})
		w.wantMembership(next, model.MembershipActive)
		w.wantNews(next, mail.ConfirmCancellation, 1)
	})
}

func TestRequestWithoutAnOrderReachesTheTeamOnlyWithDetails(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.member("ida@yrad.example")
		buyer := w.boughtAs("bo@yard.example", cards.NewCheckout{Sale: w.sellForever()})

		w.ask(cards.Request{Email: "bo@yard.example"})
		w.wantNews(buyer, mail.NothingToEnd, 1)
		w.ask(cards.Request{Email: ida, Details: her.id})
		w.wantMembership(her, model.MembershipActive) // she would not notice
		if told := w.outbox.toTeam; len(told) != 1 || !strings.Contains(told[0], ida) || !strings.Contains(told[0], her.id) {
			w.t.Errorf("the team is told %q", told)
		}

		for range 100 {
			w.ask(cards.Request{Email: "spam@yard.example", Details: "Buy now"})
		}
		if n := len(w.outbox.toTeam); n != 50 {
			w.t.Errorf("%d emails to the team in a day", n)
		}
	})
}

func TestFormLimitsANetworkAndTokensEndWithTheirAddress(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.member(ida)
		var err error
		for range 31 {
			w.must(err)
			_, err = w.cards.Ask(cards.Request{Email: "nobody@yard.example"}, "one network")
		}
		w.wantRefusal(err, fault.TooMany, "too many")

		token := w.cards.Token(her.id)
		_, err = w.passes.Buyers.TrustMailbox(course, account.Maker{}, her.id, "ida@new.example")
		w.must(err)
		for _, wrong := range []string{token, her.id, her.id + ".", her.Secret, ""} {
			w.wantRefusal(w.cards.Cancel(w.t.Context(), wrong, false), fault.NotFound, "no longer works")
		}
	})
}
