package cards

import (
	"cmp"
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/earnings"
	"github.com/streamgate/streamgate/origin/shop/cards/entitlement"
	"github.com/streamgate/streamgate/origin/shop/mail"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// This file has what the team sees of orders, and does with them.

// Order is a paid order as the team sees it.
type Order struct {
	ID         string            `json:"id"`
	Sale       string            `json:"sale"`
	Contract   model.Address     `json:"contract"`
	Token      string            `json:"token_id,omitempty"`
	State      State             `json:"state"`
	Detail     string            `json:"detail,omitempty"`
	Amount     Money             `json:"amount"`
	Refunded   Money             `json:"refunded,omitzero"`
	Payment    string            `json:"stripe_payment,omitempty"`
	Test       bool              `json:"test,omitempty"`
	CreatedAt  time.Time         `json:"created_at"`
	Membership *model.Membership `json:"membership,omitempty"`

	Replaces    string `json:"replaces,omitempty"`
	DuplicateOf string `json:"duplicate_of,omitempty"`
	Attention   string `json:"attention,omitempty"` // Detail then says what to do

	Consent     string    `json:"consent,omitempty"`
	HadTrial    bool      `json:"had_trial,omitempty"`
	CancelledAt time.Time `json:"cancelled_at,omitzero"` // on the site's own pages
	WithdrawnAt time.Time `json:"withdrawn_at,omitzero"`

	Entries []earnings.Entry `json:"entries,omitempty"` // the oldest first
}

func (s *Service) view(o order) Order {
	out := Order{ID: o.ID, Sale: o.Sale, Contract: o.Contract, Token: o.Token, State: o.State, Detail: s.detailOf(o),
		Amount: o.Amount, Payment: o.Payment, Test: o.Test, CreatedAt: o.PaidAt, Membership: s.membershipOf(o),
		Replaces: o.Replaces, DuplicateOf: o.coveredBy(), Attention: string(o.attention())}
	out.Refunded = o.Amount.Part(o.Refunded)
	out.Entries = o.Entries
	out.Consent, out.HadTrial = o.Consent, o.Trial != ""

	d := s.declarationOf(o.ID)
	out.WithdrawnAt = d.WithdrawnAt
	if !s.willBeCharged(o) { // otherwise the member has continued it at Stripe
		out.CancelledAt = d.CancelledAt
	}
	if out.Membership != nil {
		out.Membership.InvoiceURL = "" // it shows the member's name and address to whoever has it
	}
	return out
}

func (s *Service) detailOf(o order) string {
	detail := cmp.Or(s.problemOf(passWork+o.PassOrder), o.Detail, o.advice())
	switch next := s.successorOf(o); {
	case detail == "" && o.Money.RefundedFor != "":
		return "it was refunded automatically, because " + whyRefunded[o.Money.RefundedFor]
	case detail != "" || next.ID == "":
		return detail
	case next.PassOrder == o.PassOrder:
		return "the member has joined again, so the pass and later payments belong to order " + next.ID
	default:
		return "the member has changed to another plan, with order " + next.ID
	}
}

// Filter selects orders. A zero field stands for all.
type Filter struct {
	Contract       model.Address
	State          State
	Token          string
	NeedsAttention bool
}

// Orders lists paid orders, the newest first.
func (s *Service) Orders(f Filter) []Order {
	found := s.selectOrders(func(o order) bool {
		if f.NeedsAttention && o.attention() == "" {
			return false
		}
		isOfPass := o.Contract == cmp.Or(f.Contract, o.Contract) && o.Token == cmp.Or(f.Token, o.Token)
		return isOfPass && o.State != Unpaid && o.State == cmp.Or(f.State, o.State)
	})
	out := make([]Order, len(found))
	for i, o := range found {
		out[i] = s.view(o)
	}
	return out
}

// act calls fn for a paid order while its pass is locked, and returns the order once that is reconciled.
func (s *Service) act(ctx context.Context, op, id string, fn func(order) error) (Order, error) {
	o, found := s.orderWith(id)
	if !found || o.State == Unpaid {
		return Order{}, fault.New(op, fault.NotFound, "no such order")
	}
	if err := s.withOrder(ctx, o, fn); err != nil {
		return Order{}, fault.Wrap(op, err)
	}

	if s.reconcile(ctx, o) != nil { // the order says why
		s.reconcileSoon(id)
	}
	o, _ = s.orderWith(id)
	return s.view(o), nil
}

// Settle reads a paid order from Stripe now, and tries again to fulfil it.
func (s *Service) Settle(ctx context.Context, id string) (Order, error) {
	return s.act(ctx, "origin/shop/cards.Settle", id, func(order) error { return s.read(ctx, id, "") })
}

// Refund gives back the payment of an order, or a member's last one. That ends its subscription, and its pass unless
// something else covers that. Of an order that a later one has replaced, it gives back the unused part. Repeating it
// changes nothing.
func (s *Service) Refund(ctx context.Context, id string) (Order, error) {
	return s.act(ctx, "origin/shop/cards.Refund", id, func(order) error { return s.refund(ctx, id) })
}

func (s *Service) refund(ctx context.Context, id string) error {
	const op = "origin/shop/cards"
	if err := s.read(ctx, id, ""); err != nil { // a member may have paid again since
		return err
	}

	o, _ := s.orderWith(id)
	api, err := s.stripe()
	switch {
	case err != nil || o.State == Refunded:
		return err
	case o.State == Disputed:
		return fault.New(op, fault.Conflict, "the payment is disputed, so only Stripe's dashboard can settle it")
	case o.Money.RefundedFor != "":
		return fault.New(op, fault.Conflict, "its unused time has been refunded: to return the rest too, use Stripe's dashboard")
	case o.attention() == entitlement.Replaced && !o.MayRefund:
		o.MayRefund, o.Unapplied = true, true
		return s.store(o)
	case o.FailedPart != "" && o.attention() == entitlement.RefundFailed:
		return fault.New(op, fault.Conflict, "%s. To refund all of the last payment instead, first mark the order as done", o.advice())
	case o.Payment == "":
		return fault.New(op, fault.Conflict, "no card was charged for this order: cancel it instead")
	}

	if err := api.Refund(ctx, o.Payment, nil); err != nil {
		return err
	}
	// The money is back, so the pass must not wait for the next poll if the read below fails.
	if err := s.addTriggers(aboutPayment + o.Payment); err != nil {
		return err
	}
	if err := s.read(ctx, id, ""); err != nil {
		return err
	}

	if o, _ = s.orderWith(id); o.State != Refunded || !s.declarationOf(id).WithdrawnAt.IsZero() { // settle tells of a withdrawal's
		return nil
	}
	return s.sendNews(o, mail.News{Kind: mail.Refunded, At: o.Money.RefundedAt})
}

// PassOrderOf returns the id of the order of a token that was paid by card; empty for any other.
func (s *Service) PassOrderOf(contract model.Address, token string) string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.byToken[tokenRef{contract, token}]
}

// PaidFor returns the ids of the orders whose money the seller would keep for nothing, if their pass were taken back now.
// That is none if from is set and is not the buyer's wallet.
func (s *Service) PaidFor(ctx context.Context, contract model.Address, passOrder string, from model.Wallet) (ids []string, err error) {
	h := s.newHolder(contract)
	pass, _ := s.cfg.Passes.Holders.OfOrder(contract, passOrder) // it may not have been entered
	h.addAlone(passOrder, pass)
	if len(h.paid[passOrder]) == 0 || (!from.IsZero() && from != pass.Wallet) {
		return nil, nil
	}
	if err := h.readChain(ctx); err != nil {
		return nil, fault.Wrap("origin/shop/cards.PaidFor", err)
	}

	for _, f := range h.facts() {
		o, _ := s.orderWith(f.ID)
		exists := !pass.IsCancelled() || pass.Phase == passes.PhaseKept || f.Token.Substitute != ""
		if exists && o.Contract == contract && o.Payment != "" && !o.IsLeftBehind && f.HasPaidTimeLeft(s.now()) {
			ids = append(ids, f.ID)
		}
	}
	return ids, nil
}
