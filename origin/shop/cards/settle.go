package cards

import (
	"cmp"
	"context"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/stripe"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// settlement is one run of settle for a session that is paid.
type settlement struct {
	*Service
	api     *stripe.Client
	session stripe.Session
	signed  signedOrder
	was     order // as it was stored
	order   order
}

// settle reads the current state of a session from Stripe, and makes its order, its pass and its subscription agree with
// that. Every step can be repeated. payment is one whose disputes count too, besides those of the last; it may be empty.
func (s *Service) settle(ctx context.Context, session, payment string) error {
	api, err := s.stripe()
	if err != nil {
		return err
	}
	unlock, err := s.lock(ctx, session)
	if err != nil {
		return err
	}
	defer unlock()

	current, err := api.Session(ctx, session)
	if fault.KindOf(err) == fault.NotFound { // it belongs to an account that was connected earlier
		return cmp.Or(s.abandon(session), err)
	}
	if err != nil {
		return err
	}
	if current.IsExpired() {
		return s.abandon(session)
	}
	t, ours := s.signedOrderOf(current.Metadata)
	was, known := s.orderOfSession(session)
	switch {
	case !current.IsPaid(), !ours && !known:
		return nil
	case !known:
		if _, isCopy := s.orderWith(t.Order); isCopy { // another session with the metadata of ours
			s.cfg.Log.Warn("paid session ignored, because it copies an order", zap.String("order", t.Order), zap.String("subject", session))
			return nil
		}
		was = t.order(session, current.Live)
	}
	st := settlement{Service: s, api: api, session: current, signed: t, was: was, order: was}
	return st.run(ctx, payment)
}

func (s *Service) orderOfSession(session string) (_ order, found bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	o, found := s.orders[s.byRef[session]]
	return o, found
}

func (st *settlement) run(ctx context.Context, payment string) error {
	o := &st.order
	charge, err := st.readLastPayment(ctx)
	if err != nil {
		return err
	}
	reversal, err := st.readReversal(ctx, charge, payment)
	if err != nil {
		return err
	}
	switch {
	case o.State == Disputed && reversal == "":
		o.Detail = "the dispute is over and the money is back, so the customer needs a new link"
	case o.isReversed():
	case reversal != "":
		err = st.reverse(reversal)
	default:
		err = st.fulfil()
	}
	if err != nil {
		return err
	}
	st.cfg.Passes.Checkouts.Release(o.Contract, o.ID)
	pass, _ := st.cfg.Passes.Orders.With(o.Contract, o.PassOrder)
	o.Token = pass.Token
	for _, what := range st.news() {
		if err := st.tell(ctx, what, *o); err != nil {
			return err
		}
	}
	if err := st.store(*o); err != nil {
		return err
	}
	return st.stopChargingIfLost(ctx)
}

// readLastPayment notes the payment of a session, or the last one of its subscription, and returns its charge.
func (st *settlement) readLastPayment(ctx context.Context) (charge stripe.Charge, err error) {
	o, session := &st.order, st.session
	o.PaidAt = session.Created.UTC()
	if o.Every == "" {
		o.Payment, o.Amount, charge = session.Payment.ID, moneyOf(session.Total, session.Currency), session.Payment.Value.Charge.Value
	} else if err = st.readInvoices(ctx); err == nil && o.Payment != "" {
		charge, err = st.api.ChargeOf(ctx, o.Payment)
	}
	o.Refunded = charge.AmountRefunded
	return charge, err
}

// readReversal returns Refunded or Disputed if the money has gone back, and otherwise nothing.
func (st *settlement) readReversal(ctx context.Context, last stripe.Charge, other string) (State, error) {
	var payments []string
	if last.Disputed {
		payments = append(payments, st.order.Payment)
	}
	if other != "" && other != st.order.Payment {
		payments = append(payments, other)
	}
	if earlier := st.order.DisputedPayment; earlier != "" && !slices.Contains(payments, earlier) {
		payments = append(payments, earlier)
	}
	for _, payment := range payments {
		disputes, err := st.api.DisputesOf(ctx, payment)
		if err != nil {
			return "", err
		}
		if slices.ContainsFunc(disputes, stripe.Dispute.TakesMoney) {
			st.order.DisputedPayment = payment
			return Disputed, nil
		}
	}
	if last.Refunded {
		return Refunded, nil
	}
	return "", nil
}

// reverse ends the pass of an order, unless a later membership has taken it over.
func (st *settlement) reverse(to State) error {
	o := &st.order
	o.State, o.Detail = to, ""
	if st.successorOf(*o) != "" {
		return nil
	}

	// The burn takes a block or more, and this order is locked meanwhile, so do not wait.
	err := st.cfg.Passes.Orders.StartCancel(o.Contract, o.PassOrder)
	if fault.KindOf(err) == fault.NotFound { // a restored database may lack the collection
		o.Detail = "its pass could not be taken back: " + fault.Public(err)
		return nil
	}
	return err
}

// fulfil has the pass minted, if it is owed. follow sees it through, and renews it.
func (st *settlement) fulfil() error {
	o, t := &st.order, st.signed
	if o.State == Unpaid || o.Subscription.PaidUntil.After(st.was.Subscription.PaidUntil) {
		o.State, o.Detail, o.Since = Paid, "", time.Now().UTC()
	}
	if o.State == Fulfilled {
		return nil
	}
	o.Subscription.RenewedUntil = time.Time{} // so that a renewal that has failed is asked for again
	st.followSoon(o.ID)

	pass, exists := st.cfg.Passes.Orders.With(o.Contract, o.PassOrder)
	if exists && pass.Phase != passes.PhaseNotMinted {
		return st.sendLink(pass)
	}
	c, err := st.cfg.Passes.Collections.Get(o.Contract)
	if err == nil && t.Order == "" && !exists {
		err = fault.New("origin/shop/cards", fault.Conflict, "the checkout's metadata was changed at Stripe, so its recipient is unknown")
	}
	if err = cmp.Or(err, st.checkMode(st.session.Live, c.Chain)); err == nil {
		buyer := st.session.Customer
		n := passes.NewOrder{ID: o.PassOrder, Name: buyer.Name, Email: buyer.Email, Lasts: t.Lasts, PaidUntil: o.Subscription.validUntil()}
		pass, err = st.cfg.Passes.Checkouts.Fulfil(o.Contract, passes.Paid{NewOrder: n, To: t.To, NoResale: t.NoResale})
	}
	switch kind := fault.KindOf(err); {
	case err == nil:
		return st.sendLink(pass)
	case kind == fault.Conflict || kind == fault.NotFound || kind == fault.Invalid:
		o.State, o.Detail = Unfulfilled, fault.Public(err)
		return nil
	}
	return err
}

// sendLink emails the link of a new order. A full outbox must not hold up the order; the buyer can ask for the link.
func (st *settlement) sendLink(pass passes.Order) error {
	isNew := st.was.State == Unpaid || st.was.State == Unfulfilled
	if st.cfg.SendLink == nil || !isNew || pass.Email == "" || pass.Withheld || pass.IsCancelled() {
		return nil
	}
	err := st.cfg.SendLink(pass)
	if fault.KindOf(err) == fault.TooMany {
		st.cfg.Log.Warn("link of an order not sent", zap.String("order", st.order.ID), zap.Error(err))
		return nil
	}
	return err
}

// news returns the events for what has changed.
func (st *settlement) news() (out []model.EventType) {
	was, now := st.was, st.order
	if was.State == Unpaid {
		out = append(out, model.OrderPaid)
	} else if now.Subscription.PaidUntil.After(was.Subscription.PaidUntil) {
		out = append(out, model.OrderRenewed)
	}
	what, isNews := map[State]model.EventType{Refunded: model.OrderRefunded, Disputed: model.OrderDisputed, Unfulfilled: model.OrderUnfulfilled}[now.State]
	if isNews && now.State != was.State {
		out = append(out, what)
	}
	return out
}
