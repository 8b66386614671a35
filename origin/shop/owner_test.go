package shop_test

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards"
)

// This file has what an owner does and sees.

// do lets something that has happened at Stripe reach the chain.
func (w *world) do(err error) {
	w.t.Helper()
	w.must(err)
	w.wait(2 * blockTime)
}

// act runs one of the owner's commands for an order.
func (w *world) act(command func(context.Context, string) (cards.Order, error), p purchase) {
	w.t.Helper()
	_, err := command(w.t.Context(), p.id)
	w.do(err)
}

func (w *world) wantAccess(p purchase, want bool) {
	w.t.Helper()
	held := w.chain.passesOf(p.wallet)
	now := w.stripe.Now()
	if got := slices.ContainsFunc(held, func(s model.PassState) bool { return s.Expires.After(now) }); got != want {
		w.t.Fatalf("at %v, she can watch: %v, with %v and %+v", now, got, held, w.orderOf(p))
	}
}

func (w *world) wantAttention(p purchase, want string) {
	w.t.Helper()
	o := w.orderOf(p)
	isListed := slices.ContainsFunc(w.cards.Orders(cards.Filter{NeedsAttention: true}), func(o cards.Order) bool { return o.ID == p.id && o.Detail != "" })
	if o.Attention != want || isListed != (want != "") {
		w.t.Errorf("attention for %q (%s), listed: %v; want %q", o.Attention, o.Detail, isListed, want)
	}
}

func (w *world) wantStanding(p purchase, state model.MembershipState, reason model.MembershipReason) {
	w.t.Helper()
	if m := w.orderOf(p).Membership; m.State != state || m.Reason != reason {
		w.t.Errorf("the membership is %s (%s), want %s (%s)", m.State, m.Reason, state, reason)
	}
}

func (w *world) wantCharges(p purchase, want int) {
	w.t.Helper()
	if got := len(w.stripe.PaymentsOf(p.URL)); got != want {
		w.t.Errorf("%d charges, want %d", got, want)
	}
}

func (w *world) wantMembers(count int, monthlyIncome string) {
	w.t.Helper()
	if m := w.cards.Figures(course).Members; m.Count != count || fmt.Sprint(m.MonthlyIncome) != monthlyIncome {
		w.t.Errorf("%+v, want %d members and %s", m, count, monthlyIncome)
	}
}

func (w *world) wantIncome(want string) {
	w.t.Helper()
	if got := fmt.Sprint(w.cards.Figures(course).Income); got != want {
		w.t.Errorf("an income of %s, want %s", got, want)
	}
}

func (w *world) wantProblem(text string) {
	w.t.Helper()
	if got := w.cards.Status().Problem; !strings.Contains(got, text) || (got == "") != (text == "") {
		w.t.Fatalf("the problem is %q, want %q", got, text)
	}
}
