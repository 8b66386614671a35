package shop_test

import (
	"encoding/json"
	"testing"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/loss"
)

func (w *world) wantRenewals(want cards.Renewals) {
	w.t.Helper()
	if got := w.cards.Renewals(course); got != want {
		w.t.Fatalf("%+v, want %+v", got, want)
	}
}

func TestStoppingAllRenewalsOutlastsAnOutageAndARestart(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		monthly := w.sell("month")
		members := make([]purchase, 40)
		for i := range members {
			members[i] = w.bought(monthly)
		}
		w.bought(w.sell(""))
		w.wantRenewals(cards.Renewals{Renewing: len(members)})

		w.stripeIsDown.Store(true)
		_, err := w.cards.StopRenewals(course)
		w.do(err)
		w.wantProblem("Stripe")
		w.stop()
		w.start()
		w.wantRenewals(cards.Renewals{Stopping: len(members)})

		w.stripeIsDown.Store(false)
		newcomer := w.bought(monthly)
		w.wait(time.Hour)
		w.wantRenewals(cards.Renewals{Renewing: 1})
		w.wantAccess(members[0], true)

		w.skip(month)
		w.wantCharges(newcomer, 2)
		for _, p := range members {
			w.wantCharges(p, 1)
		}
	})
}

func TestOnlyTheLossOfItsLastVideoEmptiesAPass(t *testing.T) {
	simulate(t, setup{}, func(w *world) {
		w.bought(w.sell("month"))
		forMembers := model.Gate{Rule: model.Rule{Subscription: &model.TimedRule{Chain: chainID, Contract: course}}}
		counter := loss.Counter{Passes: w.passes, Cards: w.cards,
			Videos:    func() []catalog.Promised { return []catalog.Promised{{ID: "a", Series: "s"}, {ID: "b", Series: "s"}} },
			ParseGate: func(json.RawMessage) (model.Gate, error) { return forMembers, nil }}

		for _, c := range []struct {
			change loss.Change
			want   int
		}{
			{loss.Change{Action: loss.Delete, Videos: []model.VideoID{"a"}}, 0},
			{loss.Change{Action: loss.Postpone, Series: "s"}, 0},
			{loss.Change{Action: loss.SetGate, Series: "s"}, 0}, // the new gate names it too
			{loss.Change{Action: loss.Unpublish, Series: "s"}, 1},
		} {
			if got, err := counter.Of(w.t.Context(), c.change); err != nil || len(got.Passes) != c.want {
				w.t.Errorf("%+v: %+v, %v", c.change, got, err)
			}
		}
	})
}
