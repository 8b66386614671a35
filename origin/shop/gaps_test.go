package shop_test

import (
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

// These tests are about members whose pass opens no video.

func (w *world) setVideos(hasAny bool) {
	w.wait(10 * time.Second) // a payment in the last seconds would count as one in the gap
	w.hasNoVideos.Store(!hasAny)
	w.wait(10 * time.Second)
}

func TestNoRenewalIsCollectedWhileAPassOpensNothing(t *testing.T) {
	for _, meanwhile := range []string{"nothing", "a restore"} {
		test := func(w *world) {
			p := w.bought(w.sell("year"))
			restore := w.backUp()
			w.setVideos(false)
			w.skip(400 * day)
			if meanwhile == "a restore" {
				restore()
			}
			w.wait(time.Hour)

			w.wantCharges(p, 1)
			w.wantStanding(p, model.MembershipActive, model.ReasonSuspended)
			w.wantAttention(p, "")
			w.wantTeamTold("“Course” opens no published or scheduled video", "https://localhost/#/pass/5-0x")
			if len(w.outbox.newsOf(p, mail.Suspended)) == 0 {
				w.t.Error("she is not told")
			}

			// The year that was not charged is not given away either.
			w.setVideos(true)
			w.wantAccess(p, true)
			if news := w.outbox.newsOf(p, mail.Resumed); len(news) != 1 || news[0].NextAt.Sub(w.stripe.Now()).Round(day) != 3*day {
				w.t.Errorf("she is told %+v", news)
			}
			w.skip(4 * day)
			w.wantCharges(p, 2)
			w.wantPaidTime(p)
		}
		t.Run(meanwhile, func(t *testing.T) { simulate(t, setup{poll: time.Hour, followsVideos: true}, test) })
	}
}

func TestGapOfMinutesDisturbsNobody(t *testing.T) {
	simulate(t, setup{poll: time.Minute, followsVideos: true}, func(w *world) {
		p := w.bought(w.sell("month"))
		before := w.stripe.Statement(p.URL)
		w.setVideos(false)
		w.wait(30 * time.Minute)
		w.setVideos(true)
		w.wait(2 * time.Hour)

		after := w.stripe.Statement(p.URL)
		if len(w.outbox.news)+len(w.outbox.toTeam) > 0 || after.Pause != "" || !after.PeriodEnd.Equal(before.PeriodEnd) {
			w.t.Errorf("emails: %v, %q; at Stripe: %+v", w.outbox.news, w.outbox.toTeam, after.Subscription)
		}
		w.wantStanding(p, model.MembershipActive, "")
	})
}

func TestGapLeavesTheSellersPauseAndAMembersCancellation(t *testing.T) {
	simulate(t, setup{followsVideos: true}, func(w *world) {
		sale := w.sell("month")
		paused, leaving := w.bought(sale), w.bought(sale)
		w.do(w.stripe.PauseCollection(paused.URL, "keep_as_draft"))
		w.setVideos(false)
		w.skip(month)
		w.act(w.cards.StopRenewing, leaving)

		w.setVideos(true)
		w.skip(2 * month)
		w.wantStanding(paused, model.MembershipActive, model.ReasonFree)
		w.wantMembership(leaving, model.MembershipEnded)
		w.wantCharges(paused, 1)
		w.wantCharges(leaving, 1)
	})
}

func TestFailedPaymentIsNotRetriedDuringAGap(t *testing.T) {
	simulate(t, setup{poll: time.Hour, followsVideos: true}, func(w *world) {
		p := w.failing()
		w.setVideos(false)
		w.wait(3 * time.Hour)
		w.do(w.stripe.SetDeclines(p.URL, false))
		w.skip(month)
		w.wantCharges(p, 1)
	})
}

func TestRenewalThatStripeCollectsDuringAGapIsRefunded(t *testing.T) {
	simulate(t, setup{poll: time.Hour, followsVideos: true}, func(w *world) {
		p := w.bought(w.sell("month"))
		w.stripeIsDown.Store(true)
		w.setVideos(false)
		w.skip(month)
		w.stripeIsDown.Store(false)
		w.wait(2 * time.Hour)

		w.wantPaidBack(p, "paid_without_videos", "9 EUR")
		w.wantKept(p, 900)
		w.want(p, cards.Refunded, 0)
	})
}

func TestPresaleIsRefundedIfItsVideoNeverAppears(t *testing.T) {
	for _, outcome := range []string{"it is cancelled", "it is announced again", "it plays, and is deleted"} {
		test := func(w *world) {
			w.isPresale.Store(true)
			p := w.checkout(w.sell(""))
			w.wait(time.Minute)
			w.pay(p)
			w.skip(month)
			w.stop()
			w.start()

			w.isPresale.Store(outcome != "it plays, and is deleted")
			w.setVideos(false)
			w.wait(2 * time.Hour)
			w.skip(6 * day)
			w.want(p, cards.Fulfilled, 1)

			w.setVideos(outcome == "it is announced again")
			w.skip(2 * day)
			w.wait(time.Hour)
			if outcome != "it is cancelled" {
				w.want(p, cards.Fulfilled, 1)
				return
			}
			w.wantTeamTold("They will be refunded on", "https://localhost/#/pass/5-0x")
			w.wantKept(p, 0)
			w.want(p, cards.Refunded, 0)
		}
		t.Run(outcome, func(t *testing.T) { simulate(t, setup{poll: time.Minute, followsVideos: true}, test) })
	}
}

func TestMemberIsNotChargedWhileHerPasskeyIsStranded(t *testing.T) {
	simulate(t, setup{followsVideos: true}, func(w *world) {
		moveTo := func(domain string) {
			w.stop()
			w.domain = domain
			w.start()
			w.wait(time.Minute)
		}
		moveTo("old.example")
		sale := w.sell("month")
		stranded, other := w.boughtAs(ida, cards.NewCheckout{Sale: sale, To: newPasskey()}), w.bought(sale)

		moveTo("new.example")
		w.skip(month)
		w.wantCharges(stranded, 1)
		w.wantCharges(other, 2)

		link, err := w.passes.Orders.Replace(course, account.Maker{}, stranded.id)
		w.must(err)
		w.do(w.passes.Claims.Claim(link.Secret, newPasskey()))
		w.wait(time.Minute)
		w.skip(4 * day)
		w.wantCharges(stranded, 2)
	})
}
