package shop_test

import (
	"strings"
	"testing"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

func TestWithdrawalTellsTheTeamAndRefundsNothing(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		old := w.boughtAs(ida, cards.NewCheckout{Sale: w.sellForever()})
		w.skip(20 * day)
		her := w.member(ida)
		w.act(w.cards.Dismiss, her) // the same address
		_, err := w.cards.Ask(cards.Request{Email: ida, Withdraws: true}, "network")
		w.wantRefusal(err, fault.NotFound, "no such form")

		w.allowWithdrawals()
		w.ask(cards.Request{Email: ida, Withdraws: true})
		w.wantAttention(old, "")
		w.wantAttention(her, "withdrawal_unconfirmed")
		w.wantMembership(her, model.MembershipEnding)
		w.wantAccess(her, true)
		if len(w.outbox.toTeam) != 1 || !strings.Contains(w.outbox.toTeam[0], her.id) {
			w.t.Errorf("the team is told %q", w.outbox.toTeam)
		}

		w.undo(her, false, false)
		w.wantAttention(her, "")
		w.wantMembership(her, model.MembershipActive)

		w.ask(cards.Request{Email: ida, Withdraws: true, Details: "Order " + strings.ToUpper(old.id) + "."})
		w.act(w.cards.Dismiss, old)
		w.do(w.cards.Cancel(w.t.Context(), w.cards.Token(old.id), true))
		w.wantAttention(old, "withdrawn")
		w.wantAttention(her, "")
		w.wantEvents(model.OrderWithdrawn, 2)
	})
}

func TestTakingBackAWithdrawalRestartsNoPayments(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.member(ida)
		w.allowWithdrawals()
		w.ask(cards.Request{Email: ida, Withdraws: true}) // by a stranger
		w.ask(cards.Request{Email: ida})

		w.undo(her, true, true)
		w.wantAttention(her, "")
		w.skip(month)
		w.wantCharges(her, 1)
	})
}

func TestWithdrawalAfterAClosedOneReachesTheTeamAgain(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		her := w.boughtAs(ida, cards.NewCheckout{Sale: w.sellForever()})
		w.allowWithdrawals()
		w.do(w.cards.Cancel(w.t.Context(), w.cards.Token(her.id), true))
		w.act(w.cards.Dismiss, her)
		if at := w.standingOf(her).WithdrawnAt; !at.IsZero() {
			w.t.Errorf("her page still promises to check the withdrawal of %v", at)
		}

		w.skip(day)
		w.ask(cards.Request{Email: ida, Withdraws: true})
		w.wantAttention(her, "withdrawal_unconfirmed")
		w.wantEvents(model.OrderWithdrawn, 2)

		w.act(w.cards.Refund, her)
		w.wantNews(her, mail.Refunded, 1)
	})
}
