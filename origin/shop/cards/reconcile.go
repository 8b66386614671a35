package cards

import (
	"context"
	"errors"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/cards/entitlement"
)

// reconciliation makes one pass and its orders agree with what their holder should have. Passes are reconciled one by
// one, so that a crowd of buyers does not wait in a single line for Stripe and the chain.
type reconciliation struct {
	*holder
	passOrder string
	wanted    entitlement.Wanted
	decidedAt time.Time // by Stripe's clock
	unread    error     // of the chain
	// sameAddressAs has order.SameAddressAs by ID; nil if it is unknown.
	sameAddressAs map[string]string
}

// reconcile applies entitlement.Want to the pass of an order. After an error, it must be repeated.
func (s *Service) reconcile(ctx context.Context, o order) error {
	unlock, err := s.lock(ctx, o.PassOrder)
	if err != nil {
		return err
	}
	defer unlock()

	r := &reconciliation{holder: s.newHolder(o.Contract), passOrder: o.PassOrder}
	r.decide(ctx)

	// No step waits for another: a refund ends the pass even if Stripe refuses to end the subscription.
	notBurnt := r.burn(ctx)
	notStopped := r.stopSubscriptions(ctx)
	s.noteResult(ctx, passWork+o.PassOrder, errors.Join(notBurnt, notStopped))

	unfinished := errors.Join(notBurnt, notStopped, r.unread, r.compareAddress(ctx))
	if unfinished == nil {
		unfinished = r.remindOthers()
	}
	for _, o := range r.paid[r.passOrder] {
		unfinished = errors.Join(unfinished, r.conclude(ctx, o, unfinished != nil))
	}
	return unfinished
}

// decide gathers the current facts.
func (r *reconciliation) decide(ctx context.Context) {
	r.holder = r.newHolder(r.contract)
	r.addPass(r.passOrder)

	// An ordinary purchase needs no read, and so neither does a crowd.
	needsChain := func(o order) bool { return o.Every != "" || len(o.Troubled) > 0 }
	r.unread = nil
	if len(r.held) > 1 || slices.ContainsFunc(r.paid[r.passOrder], needsChain) {
		r.unread = r.readChain(ctx)
	}

	r.decidedAt = r.now()
	r.wanted = entitlement.Want(r.facts(), r.decidedAt)
}

func (r *reconciliation) isBurnDue() bool {
	token := r.wanted.Tokens[r.passOrder]
	exists := !r.held[r.passOrder].IsCancelled() || token.BurnsSubstitute
	return exists && !token.BurnAt.IsZero() && !token.BurnAt.After(r.decidedAt)
}

func (r *reconciliation) burn(ctx context.Context) error {
	if !r.isBurnDue() {
		return nil
	}
	if err := r.readOtherOrders(ctx); err != nil || !r.isBurnDue() {
		return err
	}

	// The burn takes a block or more, so do not wait. A restored database may lack the collection.
	err := r.cfg.Passes.Orders.StartCancel(r.contract, r.passOrder)
	if err != nil && fault.KindOf(err) != fault.NotFound {
		return err
	}
	r.decide(ctx)
	return nil
}

// readOtherOrders makes sure that no payment for a member's pass is unknown or about to be made, because a burn is final.
func (r *reconciliation) readOtherOrders(ctx context.Context) error {
	if r.paid[r.passOrder][0].Every == "" {
		return nil
	}
	if !r.knowsAllOrders() {
		return errCatchingUp
	}

	all := r.ordersOf(r.passOrder)
	if len(all) == 1 {
		return nil
	}
	for _, o := range all {
		if err := r.closeAndRead(ctx, o); err != nil {
			return err
		}
	}

	r.decide(ctx)
	return nil
}

func (r *reconciliation) stopSubscriptions(ctx context.Context) (failed error) {
	hasStopped := false
	for _, o := range r.paid[r.passOrder] {
		if how := r.wanted.Orders[o.ID].Stop; how != entitlement.GoOn {
			failed = errors.Join(failed, r.stop(ctx, o, how))
			if r.successorOf(o).ID != "" {
				r.voidOpenInvoices(ctx, o.ID)
			}
			hasStopped = true
		}
	}

	if hasStopped {
		r.decide(ctx)
	}
	return failed
}

// remindOthers has the holder's other passes reconciled, if this one changes anything for them.
func (r *reconciliation) remindOthers() error {
	var triggers []string
	for passOrder, orders := range r.paid {
		for _, o := range orders {
			want := r.wanted.Orders[o.ID]
			differs := want.Stop != entitlement.GoOn || want.DuplicateOf != o.DuplicateOf
			if differs && passOrder != r.passOrder {
				triggers = append(triggers, aboutSession+o.Session)
			}
		}
	}
	return r.addTriggers(triggers...)
}

// conclude renews the pass for an order, and stores how that stands.
func (r *reconciliation) conclude(ctx context.Context, o order, isUnfinished bool) error {
	was := o.State
	want := r.withChainSales(ctx, o, r.wanted.Orders[o.ID])
	want = r.withSameAddress(&o, want)
	want = r.withDeclaration(o, want)
	o.Token = r.held[r.passOrder].Token
	o.NextAt = want.NextAt
	o.Substitute = want.Substitute
	if r.unread == nil {
		o.noteAttention(want)
	}

	notRenewed := r.deliver(ctx, &o)
	o.Unapplied = isUnfinished || notRenewed != nil
	if o.State == Unfulfilled && was != Unfulfilled {
		if err := r.tell(ctx, model.OrderUnfulfilled, o); err != nil {
			return err
		}
	}

	if err := r.store(o); err != nil {
		r.cfg.Log.Error("state of an order not stored", zap.Error(err))
		return err
	}
	return notRenewed
}
