package shop_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node/demo/fakestripe"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func TestCancellingAtOnceEndsThePassOnlyWithARefund(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale := w.sell("year")
		prorated, kept := w.bought(sale), w.bought(sale)
		favoured := w.bought(sale)
		w.do(w.stripe.Refund(w.lastPayment(favoured), 50))
		w.skip(month)

		w.do(w.stripe.CancelNow(prorated.URL, fakestripe.ProratedRefund))
		w.do(w.stripe.CancelNow(kept.URL, fakestripe.NoRefund))
		w.do(w.stripe.CancelNow(favoured.URL, fakestripe.NoRefund))

		w.wantAccess(prorated, false)
		w.wantPaidTime(kept)
		w.wantPaidTime(favoured)
		w.wantAttention(favoured, "ended_early")
		w.wantMembers(2, "[]")
	})
}

func TestInvoicesOfNothingDoNotHideTheLastPayment(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		onTrial, withCoupon := w.bought(w.sell("month")), w.bought(w.sell("month"))
		w.do(w.stripe.GiveTrial(onTrial.URL, w.stripe.Now().Add(9*month)))
		w.do(w.stripe.SetFree(withCoupon.URL, true))
		w.skip(8 * month)
		w.wait(time.Minute)
		w.wantStanding(onTrial, model.MembershipActive, model.ReasonTrial)

		for _, p := range []purchase{onTrial, withCoupon} {
			w.wantAccess(p, true)
			w.act(w.cards.Refund, p)
			w.want(p, cards.Refunded, 0)
			w.wantMembership(p, model.MembershipEnded)
		}
	})
}

func TestPreventedDisputeEndsThePassIfItMovesMoney(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		resolved, blocked := w.bought(w.sell("")), w.bought(w.sell(""))
		w.do(w.stripe.PreventDispute(w.lastPayment(resolved), "resolution"))
		w.do(w.stripe.PreventDispute(w.lastPayment(blocked), "block"))

		w.want(resolved, cards.Disputed, 0)
		w.want(blocked, cards.Fulfilled, 1)
		w.wantIncome("[9 EUR]")
	})
}

func TestFailedRefundNeedsAttentionUntilItIsRepeated(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		for _, every := range []string{"", "month"} {
			p := w.bought(w.sell(every))
			w.act(w.cards.Refund, p)
			w.do(w.stripe.FailRefund(w.lastPayment(p)))
			w.want(p, cards.Unfulfilled, 0)
			w.wantAttention(p, "refund_failed")

			w.act(w.cards.Refund, p)
			w.want(p, cards.Refunded, 0)
			w.wantAttention(p, "")
		}
		w.wantEvents(model.OrderRefunded, 4)
	})
}

func TestWonDisputeBringsThePassBackForTheTimeThatItHadLeft(t *testing.T) {
	for _, every := range []string{"", "month"} {
		for _, meanwhile := range []string{"nothing", "a restore"} {
			test := func(w *world) {
				p := w.bought(w.sell(every))
				link, expires := w.linkOf(p), w.chain.passesOf(p.wallet)[0].Expires
				w.skip(10 * day)
				w.do(w.stripe.Dispute(w.lastPayment(p), "needs_response"))
				w.want(p, cards.Disputed, 0)
				w.wantIncome("[]")
				restore := w.backUp()

				w.skip(60 * day)
				w.do(w.stripe.Dispute(w.lastPayment(p), "won"))
				if meanwhile == "a restore" {
					restore()
				}
				w.wait(time.Minute)

				w.want(p, cards.Fulfilled, 1)
				w.wantAttention(p, "")
				gained := w.chain.passesOf(p.wallet)[0].Expires.Sub(expires)
				if (gained-60*day).Abs() > time.Minute || w.linkOf(p) != link || len(w.outbox.newsOf(p, mail.Reinstated)) == 0 {
					w.t.Errorf("the pass has gained %v, and she is told %v", gained, w.outbox.news)
				}

				w.act(w.cards.Refund, p)
				w.want(p, cards.Refunded, 0)
			}
			t.Run(every+", "+meanwhile, func(t *testing.T) { simulate(t, setup{}, test) })
		}
	}
}

func TestWonDisputeLeavesTheMembershipThatSheHasBegunMeanwhile(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		n := cards.NewCheckout{Sale: w.sell("month"), To: newPasskey()}
		disputed := w.boughtAs(ida, n)
		w.do(w.stripe.Dispute(w.lastPayment(disputed), "needs_response"))
		w.wait(time.Hour)
		next := w.boughtAs(ida, n)

		w.skip(2 * day)
		w.do(w.stripe.Dispute(w.lastPayment(disputed), "won"))
		w.wait(time.Minute)
		w.wantKept(disputed, 0)
		w.skip(month)
		w.wantKept(next, 1800)
		w.want(next, cards.Fulfilled, 1)
	})
}

func TestWonDisputeOfAnOrderThatARestoreHasForgottenNeedsAttention(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		sale, restore := w.sell("year"), w.backUp()
		p := w.bought(sale)
		w.do(w.stripe.Dispute(w.lastPayment(p), "needs_response"))
		restore()
		w.wait(time.Minute)

		w.do(w.stripe.Dispute(w.lastPayment(p), "won"))
		w.wait(time.Minute)
		w.want(p, cards.Unfulfilled, 0)
		w.wantAttention(p, "dispute_won")
	})
}

func TestWonDisputeRevivesNoPassThatTheOwnerHasEnded(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		before, after := w.bought(w.sellForever()), w.bought(w.sellForever())
		w.do(w.passes.Orders.StartCancel(course, before.id))
		for _, p := range []purchase{before, after} {
			w.do(w.stripe.Dispute(w.lastPayment(p), "needs_response"))
			w.do(w.stripe.Dispute(w.lastPayment(p), "won"))
		}
		w.do(w.passes.Orders.StartCancel(course, after.id))

		for _, p := range []purchase{before, after} {
			w.act(w.cards.Settle, p)
			w.wantAccess(p, false)
		}
	})
}

func TestWonDisputeGivesANewLinkForOneThatWasUnused(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.boughtLink(w.sell(""))
		w.do(w.stripe.Dispute(w.lastPayment(p), "needs_response"))
		w.do(w.stripe.Dispute(w.lastPayment(p), "won"))

		w.wantAttention(p, "")
		w.must(w.claimFor(&p, newPasskey()))
		w.wantAccess(p, true)
	})
}

func TestUnknownStatesChangeNothingAndNeedAttention(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		disputed, frozen := w.bought(w.sell("month")), w.bought(w.sell("month"))
		w.do(w.stripe.Dispute(w.lastPayment(disputed), "in_arbitration"))
		w.do(w.stripe.SetStatus(frozen.URL, "frozen"))

		for _, p := range []purchase{disputed, frozen} {
			w.wantPaidTime(p)
			w.wantAttention(p, "unknown_state")
		}
		w.do(w.stripe.SetStatus(frozen.URL, "active"))
		w.wantAttention(frozen, "")
	})
}

func TestRefundLeavesTheTimeThatTheOwnerHasGiven(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("year"))
		number, err := w.passes.Orders.PassOfOrder(course, p.id)
		w.must(err)
		_, err = w.passes.Holders.RenewUntil(w.t.Context(), course, number, time.Now().Add(10*day))
		w.do(err)

		w.act(w.cards.Refund, p)
		w.skip(8 * day)
		w.wait(day)
		w.wantAccess(p, true)
		w.wantAttention(p, "renewed_by_hand")

		w.wait(3 * day)
		w.want(p, cards.Refunded, 0)
		w.wantAttention(p, "")
	})
}

// giveNewPass does what the studio's button does, and has the customer claim the link.
func (w *world) giveNewPass(p purchase) {
	w.t.Helper()
	made, err := w.passes.Orders.Links(course, account.Maker{}, passes.NewOrder{ID: p.id, Again: true, PaidUntil: w.cards.OwedUntil(course, p.id)})
	w.do(err)
	w.wantAttention(p, "")
	w.do(w.passes.Claims.Claim(made[0].Secret, passes.Recipient{Wallet: p.wallet}))
}

func TestPassThatIsGivenAfterARefundOutlastsEveryLookAtTheOrder(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		for _, every := range []string{"", "year"} {
			p := w.bought(w.sell(every))
			token := w.orderOf(p).Token
			w.act(w.cards.Refund, p)
			w.giveNewPass(p)

			w.act(w.cards.Settle, p)
			w.want(p, cards.Refunded, 1)
			if got := w.orderOf(p).Token; got != token {
				w.t.Errorf("the payment has left pass %s for %s", token, got)
			}
		}
	})
}

func TestPassThatIsGivenForACancelledOrderLastsThePaidTimeAndEndsWithARefund(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("year"))
		w.do(w.passes.Orders.StartCancel(course, p.id))
		w.giveNewPass(p)
		w.wantPaidTime(p)

		w.act(w.cards.Refund, p)
		w.want(p, cards.Refunded, 0)
	})
}

func TestFailedPartialRefundIsNotRepeatedInFull(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sell("year"))
		w.do(w.stripe.Refund(w.lastPayment(p), 100))
		w.do(w.stripe.CancelNow(p.URL, fakestripe.NoRefund))
		w.do(w.stripe.FailRefund(w.lastPayment(p)))
		w.want(p, cards.Unfulfilled, 0)

		_, err := w.cards.Refund(w.t.Context(), p.id)
		w.wantRefusal(err, fault.Conflict, "a refund of 1 EUR")

		w.act(w.cards.Dismiss, p)
		w.do(w.stripe.Refund(w.lastPayment(p), 50))
		w.do(w.stripe.FailRefund(w.lastPayment(p)))
		w.wantAttention(p, "refund_failed")

		w.do(w.stripe.Refund(w.lastPayment(p), 100))
		w.wantAttention(p, "")
	})
}

func TestRefundThatFailedLongAfterTheBackupNeedsAttention(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		p := w.bought(w.sellForever())
		restore := w.backUp()
		w.do(w.stripe.Refund(w.lastPayment(p), 0))
		w.do(w.stripe.FailRefund(w.lastPayment(p)))
		w.skip(2 * month) // Stripe forgets its events

		restore()
		w.wait(day)
		w.wantAttention(p, "refund_failed")
	})
}
