package cards

import (
	"cmp"
	"context"
	"strconv"
	"time"

	"go.uber.org/zap"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	followEvery = 500 * time.Millisecond
	// overdueAfter is how long a paid order may wait for its pass before it counts as unfulfilled.
	overdueAfter = 10 * time.Minute
	// settleAgainEvery is how often an unfulfilled order is read from Stripe and tried again.
	settleAgainEvery = time.Hour
	// atOnce is how many orders are settled, or followed, at a time. Stripe allows test keys 25 calls a second.
	atOnce = 4
)

// backoff is a pause that doubles.
type backoff struct {
	pause  time.Duration
	nextAt time.Time
}

func (b *backoff) extend(least, most time.Duration) {
	b.pause = min(max(2*b.pause, least), most)
	b.nextAt = time.Now().Add(b.pause)
}

// waiting is what is in memory about a pending order.
type waiting struct {
	backoff             // of its buyer's reads while it is unpaid, and then of follow
	settledAt time.Time // when follow last had it settled
}

// followSoon ends the pause of an order.
func (s *Service) followSoon(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.pending[id] != nil {
		s.pending[id] = &waiting{settledAt: time.Now()}
	}
}

// followOrders sees the pending orders through, until ctx ends.
func (s *Service) followOrders(ctx context.Context) {
	for tick := time.Tick(followEvery); ; {
		select {
		case <-ctx.Done():
			return
		case <-tick:
		}
		owed, toSettle := s.duePending()
		if err := s.addTriggers(toSettle...); err != nil {
			s.noteResult(ctx, "orders", err)
		}
		var all errgroup.Group
		all.SetLimit(atOnce)
		for _, o := range owed {
			all.Go(func() error { return s.follow(ctx, o) })
		}
		if err := all.Wait(); err != nil && ctx.Err() == nil {
			s.cfg.Log.Error("state of an order not stored", zap.Error(err))
		}
	}
}

// duePending returns the orders whose passes to look at, and triggers for expired checkouts and unfulfilled orders.
func (s *Service) duePending() (owed []order, toSettle []string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	for id, w := range s.pending {
		o := s.orders[id]
		isExpired := o.State == Unpaid && time.Since(o.Since) > checkoutTime && time.Since(w.settledAt) > time.Minute
		isStuck := o.State == Unfulfilled && time.Since(w.settledAt) > settleAgainEvery
		if isExpired || isStuck {
			w.settledAt = time.Now()
			toSettle = append(toSettle, aboutSession+o.Session)
		}
		if o.State != Unpaid && !time.Now().Before(w.nextAt) {
			owed = append(owed, o)
		}
	}
	return owed, toSettle
}

// follow notes that the pass of a paid order has arrived, or that it cannot.
func (s *Service) follow(ctx context.Context, o order) error {
	unlock, err := s.lock(ctx, o.Session)
	if err != nil {
		return err
	}
	defer unlock()
	was, _ := s.orderWith(o.ID)
	if !was.isPending() {
		return nil
	}
	o = was
	switch p := s.progressOf(ctx, &o); {
	case p.isDone:
		o.State, o.Detail = Fulfilled, ""
	case p.hasFailed || time.Since(o.Since) > overdueAfter:
		o.State, o.Detail = Unfulfilled, cmp.Or(p.detail, o.Detail, "the chain has not taken its transaction yet")
	}
	if o.State == Unfulfilled && was.State != Unfulfilled {
		if err := s.tell(ctx, model.OrderUnfulfilled, o); err != nil {
			return err
		}
	}
	return s.store(o)
}

// progress is how far the pass of a paid order is.
type progress struct {
	isDone, hasFailed bool
	detail            string
}

// progressOf begins the renewal that an order needs, once its pass has arrived.
func (s *Service) progressOf(ctx context.Context, o *order) progress {
	pass, found := s.cfg.Passes.Orders.With(o.Contract, o.PassOrder)
	sub := &o.Subscription
	needsRenewal := sub.RenewedUntil.Before(sub.validUntil())
	switch {
	case !found:
		return progress{hasFailed: true} // settle has noted why
	case sub.ID != "" && sub.validUntil().Before(s.now()):
		return progress{isDone: true} // the time that was paid for is over
	case pass.IsCancelled() && (sub.IsRenewal || o.PassOrder != o.ID):
		return progress{hasFailed: true, detail: "the member has paid again, but the pass was taken back"}
	case pass.IsCancelled():
		return progress{isDone: true}
	case pass.Phase == passes.PhaseNotMinted:
		return progress{hasFailed: true, detail: pass.Detail}
	case pass.IsArriving() || pass.Renewing:
		return progress{detail: pass.Detail}
	case needsRenewal:
		return s.renew(ctx, o, pass)
	case sub.ID != "" && pass.NotRenewed:
		return progress{hasFailed: true, detail: pass.Detail}
	}
	return progress{isDone: true}
}

// renew sets the expiry of a member's pass. It also runs after the first minting, because after a restore
// that step may only have found an existing pass with an older expiry.
func (s *Service) renew(ctx context.Context, o *order, pass passes.Order) progress {
	until := o.Subscription.validUntil()
	number, _ := strconv.ParseInt(pass.Token, 10, 64) // the origin wrote it
	_, err := s.cfg.Passes.Holders.RenewUntil(ctx, o.Contract, number, until)
	if err == nil {
		o.Subscription.RenewedUntil = until
		pass, _ = s.cfg.Passes.Orders.With(o.Contract, o.PassOrder)
		return progress{isDone: !pass.Renewing}
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.pending[o.ID].extend(time.Second, time.Minute)
	return progress{hasFailed: fault.KindOf(err) == fault.Conflict, detail: fault.Public(err)}
}
