package cards

import (
	"cmp"
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// State is how far an order is.
type State string

// The states of an order. The last two are final.
const (
	Unpaid      State = "unpaid"
	Paid        State = "paid"        // its pass is being minted or renewed
	Fulfilled   State = "fulfilled"   // or the creator has taken the pass back
	Unfulfilled State = "unfulfilled" // its pass cannot come, or is overdue
	Refunded    State = "refunded"
	Disputed    State = "disputed"
)

// order is a Checkout Session, as it was last read. It says nothing about its buyer.
type order struct {
	ID string `json:"id"`
	// PassOrder is the id of its pass's order. That is ID, unless a member has come back.
	PassOrder string        `json:"pass_order"`
	Token     string        `json:"token_id,omitempty"`
	Sale      string        `json:"sale"`
	Contract  model.Address `json:"contract"`
	Price     Money         `json:"price"`
	Every     string        `json:"every,omitempty"`
	Session   string        `json:"session"`
	Test      bool          `json:"test,omitempty"`
	State     State         `json:"state"`
	Detail    string        `json:"detail,omitempty"`
	// Since is when its checkout began, or from when its pass or its last renewal is owed.
	Since time.Time `json:"since"`

	PaidAt       time.Time    `json:"paid_at,omitzero"` // when its checkout began, by Stripe's clock
	Payment      string       `json:"payment,omitempty"`
	Amount       Money        `json:"amount,omitzero"`    // of that payment, which is a member's last
	Refunded     int64        `json:"refunded,omitempty"` // of that amount
	Subscription subscription `json:"subscription,omitzero"`
	// DisputedPayment may be an earlier one of a member.
	DisputedPayment string `json:"disputed_payment,omitempty"`
}

func (t signedOrder) order(session string, live bool) order {
	return order{ID: t.Order, PassOrder: t.PassOrder, Sale: t.Sale, Contract: t.Contract, Price: t.Price, Every: t.Every,
		Session: session, Test: !live, State: Unpaid, Since: time.Now().UTC()}
}

func (o order) isReversed() bool { return o.State == Refunded || o.State == Disputed }

func (o order) isPending() bool { return o.State != Fulfilled && !o.isReversed() }

// selectOrders returns copies, the newest first.
func (s *Service) selectOrders(wanted func(order) bool) (out []order) {
	s.mu.Lock()
	for _, o := range s.orders {
		if wanted(o) {
			out = append(out, o)
		}
	}
	s.mu.Unlock()
	slices.SortFunc(out, newestFirst)
	return out
}

func newestFirst(a, b order) int {
	return cmp.Or(cmp.Or(b.PaidAt, b.Since).Compare(cmp.Or(a.PaidAt, a.Since)), cmp.Compare(a.ID, b.ID))
}

// edit changes an order while its session is locked.
func (s *Service) edit(ctx context.Context, id string, change func(*order) error) error {
	o, _ := s.orderWith(id)
	unlock, err := s.lock(ctx, o.Session)
	if err != nil {
		return err
	}
	defer unlock()
	o, found := s.orderWith(id)
	if !found {
		return nil
	}
	if err := change(&o); err != nil {
		return err
	}
	return s.store(o)
}

// tell adds an event about an order. Call it before the change is stored, so that no crash loses it. An order has one
// event of each type for each invoice.
func (s *Service) tell(ctx context.Context, what model.EventType, o order) error {
	c, _ := s.cfg.Passes.Collections.Get(o.Contract) // a restored database may lack it
	pass, _ := s.cfg.Passes.Orders.With(o.Contract, o.PassOrder)
	data := model.OrderData{PassData: model.PassData{Chain: c.Chain, Contract: o.Contract, Token: o.Token, Order: o.ID},
		Amount: o.Amount.String(), PaidUntil: o.Subscription.PaidUntil, Test: o.Test}
	if what == model.OrderUnfulfilled {
		data.Reason = o.Detail
	}
	raw, _ := json.Marshal(data) // cannot fail
	e := model.Event{Type: what, Time: time.Now().UTC(), Data: raw, Key: o.ID + "/" + string(what) + "/" + o.Subscription.Invoice}
	if pass.ID != "" { // an erased wallet stays erased
		e.Wallet = pass.Wallet
	}
	return fault.As("origin/shop/cards.tell", fault.Unavailable, s.cfg.Tell(ctx, e))
}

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
}

func (s *Service) view(o order) Order {
	out := Order{ID: o.ID, Sale: o.Sale, Contract: o.Contract, Token: o.Token, State: o.State, Detail: o.Detail,
		Amount: o.Amount, Payment: o.Payment, Test: o.Test, CreatedAt: o.PaidAt, Membership: s.membershipOf(o)}
	if o.Refunded > 0 {
		out.Refunded = Money{o.Refunded, o.Amount.Currency}
	}
	if later := s.successorOf(o); later != "" {
		out.Detail = cmp.Or(o.Detail, "the member has joined again, so the pass and later payments belong to order "+later)
	}
	return out
}

// Filter selects orders. A zero field stands for all.
type Filter struct {
	Contract model.Address
	State    State
	Token    string
}

// Orders lists paid orders, the newest first.
func (s *Service) Orders(f Filter) []Order {
	found := s.selectOrders(func(o order) bool {
		isOfPass := o.Contract == cmp.Or(f.Contract, o.Contract) && o.Token == cmp.Or(f.Token, o.Token)
		return isOfPass && o.State != Unpaid && o.State == cmp.Or(f.State, o.State)
	})
	out := make([]Order, len(found))
	for i, o := range found {
		out[i] = s.view(o)
	}
	return out
}

// Settle reads a paid order from Stripe now, and tries again to fulfil it.
func (s *Service) Settle(ctx context.Context, id string) (Order, error) {
	const op = "origin/shop/cards.Settle"
	o, found := s.orderWith(id)
	if !found || o.State == Unpaid {
		return Order{}, fault.New(op, fault.NotFound, "no such order")
	}
	if err := s.settle(ctx, o.Session, ""); err != nil {
		return Order{}, fault.Wrap(op, err)
	}
	o, _ = s.orderWith(id)
	return s.view(o), nil
}

// Refund gives back the payment of an order, or a member's last one. That ends its pass and its subscription.
// Repeating it changes nothing.
func (s *Service) Refund(ctx context.Context, id string) (Order, error) {
	const op = "origin/shop/cards.Refund"
	o, err := s.Settle(ctx, id) // a member may have paid again since
	switch {
	case err != nil || o.State == Refunded:
		return o, err
	case o.State == Disputed:
		return o, fault.New(op, fault.Conflict, "the payment is disputed, so only Stripe's dashboard can settle it")
	case o.Payment == "":
		return o, fault.New(op, fault.Conflict, "no card was charged for this order: cancel it instead")
	}
	api, err := s.stripe()
	if err != nil {
		return o, err
	}
	if err := api.Refund(ctx, o.Payment); err != nil {
		return o, fault.Wrap(op, err)
	}
	// The money is back, so the pass must not wait for the next poll if the read below fails.
	if err := s.addTriggers(aboutPayment + o.Payment); err != nil {
		return o, err
	}
	return s.Settle(ctx, id)
}
