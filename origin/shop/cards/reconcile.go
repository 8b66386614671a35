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
	decidedAt time.Time                      // by Stripe's clock
	unread    error                          // of the chain
	overlaps  map[string]entitlement.Overlap // by ID
	onChain   map[string]chainSale           // likewise
	tried     map[string]bool                // the orders for which Stripe has made or refused a refund
}

// reconcile applies entitlement.Want to the pass of an order. After an error, it must be repeated.
func (s *Service) reconcile(ctx context.Context, o order) error {
	unlock, err := s.lock(ctx, o.PassOrder)
	if err != nil {
		return err
	}
	defer unlock()

	r := &reconciliation{holder: s.newHolder(o.Contract), passOrder: o.PassOrder, onChain: map[string]chainSale{}, tried: map[string]bool{}}
	r.decide(ctx)

	// No step waits for another: a refund ends the pass even if Stripe refuses to end the subscription.
	failed := errors.Join(r.refundAll(ctx), r.burn(ctx), r.reinstate(ctx), r.stopSubscriptions(ctx), r.followGap(ctx))
	if !errors.Is(failed, errCatchingUp) {
		s.noteResult(ctx, passWork+o.PassOrder, failed)
	}

	unfinished := errors.Join(failed, r.unread)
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
	r.overlaps = nil
	if r.unread == nil {
		r.overlaps, r.unread = r.findOverlaps(ctx)
	}

	facts := r.facts()
	for i, f := range facts {
		facts[i].Overlap = r.overlaps[f.ID]
		if o, found := r.orderWith(f.ID); found && o.PassOrder == r.passOrder {
			r.addFindings(ctx, &facts[i], o)
		}
	}
	r.wanted = entitlement.Want(facts, r.decidedAt)
}

// addFindings adds what speaks against keeping the money of an order, besides other orders.
func (r *reconciliation) addFindings(ctx context.Context, f *entitlement.Facts, o order) {
	f.IsPaidOnChain = r.chainSaleOf(ctx, o).isFound
	f.IsUndeliverable = r.isUndeliverable(o)
	f.EmptySince, _ = r.emptySince(o)
	f.UnplayableSince = r.unplayableSince(o)
	if d := r.declarationOf(o.ID); d.WasCharged {
		f.CancelledAt = d.CancelledAt
	}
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
		stop := func(o order) error { return r.stop(ctx, o, r.wanted.Orders[o.ID].Stop) }
		if r.wanted.Orders[o.ID].Stop != entitlement.GoOn {
			if r.overlaps[o.ID].Stops {
				failed = errors.Join(failed, r.withFreshFacts(ctx, o.ID, stop))
			} else {
				failed = errors.Join(failed, stop(o))
			}

			if r.successorOf(o).ID != "" || r.overlaps[o.ID].Stops || o.Money.RefundedFor != "" {
				r.voidInvoicesIfEnded(ctx, o.ID)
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
	triggers := r.changedOverlaps()
	for passOrder, orders := range r.paid {
		for _, o := range orders {
			// An overlap is left to changedOverlaps, because this pass's view of the other's buyer may differ from its own.
			isReplaced := r.wanted.Orders[o.ID].Stop != entitlement.GoOn && !r.overlaps[o.ID].Stops
			if isReplaced && passOrder != r.passOrder {
				triggers = append(triggers, aboutSession+o.Session)
			}
		}
	}
	return r.addTriggers(triggers...)
}

// conclude renews the pass for an order, and stores how that stands.
func (r *reconciliation) conclude(ctx context.Context, o order, isUnfinished bool) error {
	was := o.State
	want := r.withDeclaration(o, r.wanted.Orders[o.ID])
	o.Token = r.held[r.passOrder].Token
	o.NextAt = earliestOf(want.NextAt, r.onChain[o.ID].lookAgainAt)
	o.Substitute = want.Substitute

	if o.MayRefund {
		r.warnOfRefunds(o, want.RefundAt)
	}
	untold := r.upholdSuspension(ctx, o)
	if r.unread == nil {
		untold = errors.Join(untold, r.noteOverlap(&o, &want))
		r.noteAttention(&o, want)
	}

	notRenewed := errors.Join(untold, r.deliver(ctx, &o))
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
