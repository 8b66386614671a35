package cards

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/shop/cards/entitlement"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/origin/shop/mail"
)

// This file refunds the payments that bought nothing. Each refund has its reason in its metadata, so Stripe itself
// remembers it across a crash or a restore, and no payment is refunded twice.

const (
	reasonLabel = keyPrefix + "reason"
	// keptLockWait ends the wait for the pass of another order, whose reconciliation may be waiting for this one.
	keptLockWait = 10 * time.Second
)

// refundsItself reports whether the origin makes a refund without an owner. After one has failed, the card cannot take
// another.
func (o order) refundsItself(due entitlement.Refund) bool {
	isPossible := o.Payment != "" && !o.IsLeftBehind && !o.Money.RefundFailed && o.Money.Unknown == ""
	return due.Reason != "" && o.MayRefund && isPossible && !slices.Contains(o.Dismissed, due.Reason)
}

// refundAll refunds what is due for the orders of the pass. It notes those that Stripe refuses in r.refused.
func (r *reconciliation) refundAll(ctx context.Context) error {
	for _, o := range r.paid[r.passOrder] {
		if r.unread != nil || !o.refundsItself(r.wanted.Orders[o.ID].Refund) {
			continue
		}
		if !r.knowsAllOrders() {
			return errCatchingUp
		}

		err := r.withFreshFacts(ctx, o.ID, func(o order) error { return r.refundOrder(ctx, o) })
		if err != nil && fault.KindOf(err) != fault.Invalid {
			return fault.New("origin/shop/cards", fault.KindOf(err), "order %s could not be refunded: %s", o.ID, fault.Public(err))
		}
	}
	return nil
}

// withFreshFacts calls fn once an order and the one that covers it are read from Stripe and decided again. A restored
// database may count an order as standing that has long been refunded.
func (r *reconciliation) withFreshFacts(ctx context.Context, id string, fn func(order) error) error {
	keptID := r.overlaps[id].With
	if kept, found := r.orderWith(keptID); found {
		if kept.PassOrder != r.passOrder {
			waiting, cancel := context.WithTimeout(ctx, keptLockWait)
			defer cancel()
			unlock, err := r.lock(waiting, kept.PassOrder)
			if err != nil {
				return err
			}
			defer unlock()
		}
		if err := r.read(ctx, keptID, ""); err != nil {
			return err
		}
	}
	if err := r.read(ctx, id, ""); err != nil {
		return err
	}

	r.decide(ctx)
	if with := r.overlaps[id].With; with != "" && with != keptID {
		return fault.New("origin/shop/cards", fault.Unavailable, "its buyer's orders have changed meanwhile")
	}
	o, _ := r.orderWith(id)
	return fn(o)
}

func (r *reconciliation) refundOrder(ctx context.Context, o order) error {
	id, due := o.ID, r.wanted.Orders[o.ID].Refund
	if r.unread != nil || !o.refundsItself(due) {
		return nil
	}

	err := r.refundPayments(ctx, o, due)
	if err == nil {
		err = r.read(ctx, id, "")
		r.decide(ctx)
	}
	r.tried[id] = err == nil || fault.KindOf(err) == fault.Invalid
	return err
}

// refundPayments refunds the last payment last, because that ends the order's claim to the others.
func (r *reconciliation) refundPayments(ctx context.Context, o order, due entitlement.Refund) error {
	api, err := r.stripe()
	if err != nil {
		return err
	}
	if o.Every == "" {
		end := o.PaidAt.Add(lengthOf("", r.held[r.passOrder].Lasts))
		return refundShare(ctx, api, o.Payment, due.Share(o.PaidAt, end, true), due.Reason)
	}

	invoices, err := api.PaidInvoices(ctx, o.Subscription.ID)
	if err != nil {
		return err
	}
	for _, in := range slices.Backward(invoices) {
		payment, period := in.Payment("paid"), in.Period()
		if payment == "" || payment == o.Payment || period.End == 0 {
			continue
		}
		if err := refundShare(ctx, api, payment, due.Share(period.Start.UTC(), period.End.UTC(), false), due.Reason); err != nil {
			return err
		}
	}
	return refundShare(ctx, api, o.Payment, due.Share(o.Money.ChargedFrom, o.Money.ChargedUntil, true), due.Reason)
}

// refundShare gives back a share of what is left of a payment, unless the origin has refunded that before.
func refundShare(ctx context.Context, api *stripe.Client, payment string, share float64, reason entitlement.Attention) error {
	if share == 0 {
		return nil
	}
	current, err := api.Payment(ctx, payment)
	if err != nil {
		return err
	}

	charge := current.Charge.Value
	left := money.Of(charge.Amount-refundsOf(charge).amount, charge.Currency)
	isOwn := func(r stripe.Refund) bool { return r.Metadata[reasonLabel] != "" }
	labels := map[string]string{reasonLabel: string(reason)}
	switch amount := left.Share(share); {
	case amount <= 0 || slices.ContainsFunc(charge.Refunds.Data, isOwn):
		return nil
	case amount < left.Amount:
		return api.RefundPart(ctx, charge, amount, labels)
	}
	return api.Refund(ctx, payment, labels)
}

// whyRefunded completes a sentence for the team.
var whyRefunded = map[entitlement.Attention]string{
	entitlement.PaidWithoutPass:        "its pass could not be delivered or renewed",
	entitlement.PaidWithoutVideos:      "no video of its pass has played since it was paid",
	entitlement.ChargedAfterCancelling: "the member had cancelled before the payment",
	entitlement.PaidOnChain:            "its wallet has also paid on the chain for the same time",
	entitlement.Duplicate:              "another order pays for the same time",
	entitlement.Replaced:               "a later order covers the rest of its time",
}

// tellOfRefund writes to the buyer and the team about a refund that the origin has made by itself.
func (st *settlement) tellOfRefund() error {
	o := st.order
	reason := o.Money.RefundedFor
	if reason == "" || st.was.Money.RefundedFor != "" {
		return nil
	}

	var sum int64
	for _, charge := range st.charges {
		sum += refundsOf(charge).ownAmount
	}
	amount := o.Amount.Part(sum).String()

	st.tellTeam("refund "+o.Payment, "An order was refunded automatically", fmt.Sprintf(
		"%s of order %s (%s) went back to the customer, because %s. You need to do nothing.\n", amount, o.ID, st.nameOf(o), whyRefunded[reason]))
	return st.sendNews(o, mail.News{Kind: mail.PaidBack, At: o.Money.RefundedAt, Reason: string(reason), Amount: amount})
}
