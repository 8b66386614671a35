package shop_test

import (
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// These tests are about the refunds that the shop makes by itself.

// asOfRelease06 makes an open checkout one that the previous release has begun.
func (w *world) asOfRelease06(p purchase) purchase {
	w.must(w.stripe.RemoveMetadata(p.URL, "streamgate_may_refund"))
	return p
}

// yearlyMember returns a membership for 9 EUR that has lasted for a third of its year, which is a leap year.
func (w *world) yearlyMember(edit func(purchase) purchase) purchase {
	p := w.checkout(w.sell("year"))
	w.pay(edit(p))
	w.skip(121 * day)
	w.wait(day)
	return p
}

func asOfToday(p purchase) purchase { return p }

func TestChangeOfPlanRefundsTheUnusedTime(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		old := w.yearlyMember(asOfToday)
		next := w.changed(old, w.sellForever())
		w.wait(blockTime)

		w.wantPaidBack(old, "replaced", "6 EUR")
		w.wantKept(old, 300)
		w.want(next, cards.Fulfilled, 1) // so the old pass cannot be resold

		_, err := w.cards.Refund(w.t.Context(), old.id)
		w.wantRefusal(err, fault.Conflict, "has been refunded")
	})
}

func TestPartialRefundIsMadeOnceWhateverHappensToItsAnswer(t *testing.T) {
	for _, meanwhile := range []string{"a lost answer", "a restore", "a full disk"} {
		test := func(w *world) {
			old := w.yearlyMember(asOfToday)
			next, err := w.change(old, w.sellForever())
			w.must(err)
			restore := w.backUp()

			var requests atomic.Int32
			stripe := w.api
			w.api = http.HandlerFunc(func(answer http.ResponseWriter, r *http.Request) {
				isFirstRefund := r.URL.Path == "/v1/refunds" && r.FormValue("amount") != "" && requests.Add(1) == 1
				if isFirstRefund && meanwhile == "a lost answer" {
					answer.WriteHeader(http.StatusInternalServerError)
				}
				if isFirstRefund && meanwhile == "a full disk" {
					w.cardRows.setFull(true)
				}
				stripe.ServeHTTP(answer, r)
			})
			w.pay(next)
			w.wait(time.Minute)

			w.cardRows.setFull(false)
			if meanwhile == "a restore" {
				restore()
			}
			w.wait(time.Hour)
			w.wantKept(old, 300)
			w.want(next, cards.Fulfilled, 1)
			w.wantProblem("")
			if n := requests.Load(); n != 1 {
				w.t.Errorf("%d requests for a refund", n)
			}
		}
		t.Run(meanwhile, func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestOrdersFromBeforeTheUpgradeAreRefundedOnlyByTheOwner(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		replaced := w.yearlyMember(w.asOfRelease06)
		w.changed(replaced, w.sellForever())

		n := cards.NewCheckout{Sale: w.sell("month"), To: newPasskey()}
		first, err := w.try(n)
		w.must(err)
		w.wait(time.Second)
		second, err := w.try(n)
		w.must(err)
		w.payTogether(w.asOfRelease06(first), w.asOfRelease06(second))

		w.wantMembership(replaced, model.MembershipEnding)
		w.wantKept(replaced, 900)
		w.wantKept(second, 900)
		for p, kind := range map[purchase]string{replaced: "replaced", second: "duplicate"} {
			w.wantAttention(p, kind)
			w.wantTeamTold("needs your attention", p.id, "“Course”", "https://localhost/#/passes")
			w.act(w.cards.Refund, p)
			w.wantAttention(p, "")
		}
		w.wantKept(replaced, 300)
		w.wantKept(second, 0)
	})
}

func TestEveryChargeOfADuplicateIsRefundedAfterALongOutage(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		n := cards.NewCheckout{Sale: w.sell("month"), To: newPasskey()}
		first, err := w.try(n)
		w.must(err)
		w.wait(time.Second)
		second, err := w.try(n)
		w.must(err)

		w.stop()
		w.must(w.stripe.Pay(first.URL, fakestripe.Buyer{Email: ida}))
		w.must(w.stripe.Pay(second.URL, fakestripe.Buyer{Email: ida}))
		w.skip(40 * day)
		w.start()
		w.wait(time.Minute)

		w.wantKept(first, 1800)
		w.wantPaidBack(second, "duplicate", "18 EUR")
	})
}

func TestRefundThatFailsOrIsRefusedIsLeftToTheOwner(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		n := cards.NewCheckout{Sale: w.sellForever(), To: newPasskey()}
		_, second := w.payTwice(n)
		w.do(w.stripe.FailRefund(w.lastPayment(second)))
		w.wait(day)
		w.wantKept(second, 9900)
		w.wantAttention(second, "refund_failed")
		w.wantTeamTold(second.id, "a refund has failed")

		w.must(w.stripe.Configure(fakestripe.Settings{NoWrite: []string{"refunds"}}))
		n.To = newPasskey()
		_, second = w.payTwice(n)
		w.wantProblem("order " + second.id + " could not be refunded")

		w.must(w.stripe.Configure(fakestripe.Settings{}))
		w.wait(2 * time.Minute)
		w.wantKept(second, 0)
		w.wait(day) // for the next check of the key
		w.wantProblem("")
	})
}

func TestPassThatCannotBeDeliveredIsRefundedAfterThreeDays(t *testing.T) {
	for _, refusal := range []error{errRefused, errDown} {
		test := func(w *world) {
			w.chain.set(func() { w.chain.refusal = refusal })
			p := w.pay(w.checkout(w.sell("")))
			w.wait(71 * time.Hour)
			w.wantKept(p, 900)
			w.wait(2 * time.Hour)
			w.wantPaidBack(p, "paid_without_pass", "9 EUR")

			w.chain.set(func() { w.chain.refusal = nil })
			w.wait(time.Hour)
			w.want(p, cards.Refunded, 0)
		}
		t.Run(fmt.Sprint(refusal), func(t *testing.T) { simulate(t, setup{}, test) })
	}
}

func TestOnlyPaidTimeThatIsLeftIsOwedAfterATakingBack(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		over := w.lapsed(w.sell("month"))
		held, resold := w.bought(w.sell("")), w.bought(w.sell(""))
		w.resell(resold)

		for p, want := range map[purchase]int{held: 1, resold: 1, over: 0} {
			if ids, err := w.cards.PaidFor(w.t.Context(), course, p.id, model.Wallet{}); err != nil || len(ids) != want {
				w.t.Errorf("%+v is owed %v: %v", w.orderOf(p), ids, err)
			}
		}
	})
}

func TestLeaderThatSeesAnothersSaleStopsSellingForAnHour(t *testing.T) {
	simulate(t, setup{poll: time.Minute, followsVideos: true}, func(w *world) {
		sale := w.sell("")
		restore := w.backUp()
		forgotten := w.bought(sale)
		restore()
		w.wait(time.Minute)
		w.want(forgotten, cards.Fulfilled, 1)
		open := w.checkout(sale) // a sale from before its start is no sign of a rival

		// The other leader has the same keys, and a copy of the database.
		rival := &world{t: w.t, setup: setup{holdsEvents: true}, stripe: w.stripe, api: w.api, labels: w.labels, events: map[string]model.EventType{},
			passRows: w.passRows.clone(), recordRows: w.recordRows.clone(), cardRows: w.cardRows.clone(), domainRows: newRows(),
			chain: &chain{now: w.stripe.Now, tokens: map[string]model.PassState{}, minted: map[string]model.Wallet{}}}
		rival.openLedger(newRows())
		rival.start()
		w.wait(time.Second)
		theirs, err := rival.try(cards.NewCheckout{Sale: sale, To: passes.Recipient{Wallet: model.Wallet{0xee}}})
		w.must(err)
		rival.stop()

		w.pay(theirs)
		w.wait(time.Minute)
		w.want(theirs, cards.Fulfilled, 1)
		w.wantPause(sale, "another server sells")
		if w.stripe.Pay(open.URL, fakestripe.Buyer{}) == nil {
			w.t.Error("an open checkout could still be paid")
		}

		w.wait(time.Hour)
		w.bought(sale)
	})
}

func TestOpenCheckoutsAreClosedForEveryLastingReason(t *testing.T) {
	for name, c := range map[string]struct {
		do       func(w *world, sale string)
		isClosed bool
	}{
		"the price has ended": {func(w *world, sale string) { w.must(w.cards.EndSale(course, sale)) }, true},
		"the videos are gone": {func(w *world, _ string) { w.hasNoVideos.Store(true) }, true},
		"sales are paused":    {func(w *world, _ string) { w.isPaused.Store(true) }, true},
		"they were for a moment": {func(w *world, _ string) {
			w.isPaused.Store(true)
			w.wait(4 * time.Second)
			w.isPaused.Store(false)
		}, false},
	} {
		test := func(w *world) {
			sale := w.sell("")
			p := w.checkout(sale)
			c.do(w, sale)
			w.wait(10 * time.Second)
			if err := w.stripe.Pay(p.URL, fakestripe.Buyer{}); (err != nil) != c.isClosed {
				w.t.Errorf("paying: %v", err)
			}
		}
		t.Run(name, func(t *testing.T) { simulate(t, setup{followsVideos: true}, test) })
	}
}
