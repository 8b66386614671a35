package cards

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

const (
	// overdueAfter is how long a paid order may wait for its pass before it counts as unfulfilled.
	overdueAfter = 10 * time.Minute
	// settleAgainEvery is how often an unfulfilled order is read from Stripe and tried again.
	settleAgainEvery = time.Hour
	// atOnce is how many orders are settled, or followed, at a time. Stripe allows test keys 25 calls a second.
	atOnce = 4
)

// waiting is what is in memory about a pending order. Service.mu guards it.
type waiting struct {
	reads     due.Pause // of its buyer, while it is unpaid
	settledAt time.Time
	news      int // counts the changes of the order and its pass
	followed  int // how many of those follow has dealt with
}

// followSoon has an order that is being settled followed afterwards.
func (s *Service) followSoon(id string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if w := s.pending[id]; w != nil {
		w.settledAt = time.Now()
		w.news++
		s.follower.Wake()
	}
}

// noteChange must not take s.mu, whose holder may be waiting for the lock of passes.
func (s *Service) noteChange(ch passes.Change) {
	s.changes.Store(ch, nil)
	s.follower.Wake()
}

// takeChanges marks the pending orders whose passes have changed. It returns triggers for the members who must not be
// charged again.
func (s *Service) takeChanges() (triggers []string) {
	s.mu.Lock()
	defer s.mu.Unlock()

	for key := range s.changes.Range {
		s.changes.Delete(key)
		ch := key.(passes.Change)
		passOrder := cmp.Or(s.byToken[tokenRef{ch.Contract, strconv.FormatInt(ch.Number, 10)}], ch.ID)

		for _, id := range s.byPass[passOrder] {
			if w := s.pending[id]; w != nil {
				w.news++
			}
			if o := s.orders[id]; ch.IsCancelled && o.Subscription.charges() {
				triggers = append(triggers, aboutSession+o.Session)
			}
		}
	}
	return triggers
}

// orderTasks lists what is next for each pending order.
func (s *Service) orderTasks(yield func(due.Task[string]) bool) {
	if err := s.addTriggers(s.takeChanges()...); err != nil {
		s.cfg.Log.Warn("subscriptions of cancelled passes wait for the next review", zap.Error(err))
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	for id, w := range s.pending {
		if !yield(s.taskOf(s.orders[id], w)) {
			return
		}
	}
}

// taskOf needs s.mu.
func (s *Service) taskOf(o order, w *waiting) due.Task[string] {
	t := due.Task[string]{ID: o.ID, Version: w.news}
	hasNews := w.followed != w.news
	step := s.follow

	switch again := w.settledAt.Add(settleAgainEvery); {
	case o.State == Unpaid: // no event tells us that a checkout has expired
		t.NotBefore = slices.MaxFunc([]time.Time{o.Since.Add(checkoutTime), w.settledAt.Add(time.Minute)}, time.Time.Compare)
		step = s.settleAgain
	case o.State == Unfulfilled && (!hasNews || again.Before(time.Now())):
		t.NotBefore = again
		step = s.settleAgain
	case !hasNews:
		t.NotBefore = o.Since.Add(overdueAfter)
	}

	t.Run = func(ctx context.Context) due.Result { return step(ctx, o, w) }
	return t
}

func (s *Service) settleAgain(ctx context.Context, o order, w *waiting) due.Result {
	if err := s.addTriggers(aboutSession + o.Session); err != nil {
		s.noteResult(ctx, "orders", err)
		return due.Idle
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	w.settledAt = time.Now()
	return due.Advanced
}

// follow notes that the pass of a paid order has arrived, or that it cannot.
func (s *Service) follow(ctx context.Context, o order, w *waiting) due.Result {
	s.mu.Lock()
	news := w.news // before the pass is read, so that a change meanwhile is followed again
	s.mu.Unlock()

	var p progress
	err := s.edit(ctx, o.ID, func(o *order) error {
		if !o.isPending() {
			return nil
		}
		p = s.progressOf(ctx, o)
		return s.noteProgress(ctx, o, p)
	})
	if err != nil && ctx.Err() == nil {
		s.cfg.Log.Error("state of an order not stored", zap.Error(err))
	}
	if err != nil || p.needsRetry {
		return due.Idle
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	w.followed = news
	return due.Advanced
}

func (s *Service) noteProgress(ctx context.Context, o *order, p progress) error {
	was := o.State
	switch {
	case p.isDone:
		o.State, o.Detail = Fulfilled, ""
	case p.hasFailed || time.Since(o.Since) >= overdueAfter:
		o.State, o.Detail = Unfulfilled, cmp.Or(p.detail, o.Detail, "the chain has not taken its transaction yet")
	}

	if o.State == Unfulfilled && was != Unfulfilled {
		return s.tell(ctx, model.OrderUnfulfilled, *o)
	}
	return nil
}

// progress is what the status of a pass means for an order that has paid for it.
type progress struct {
	isDone, hasFailed bool
	needsRetry        bool // its renewal could not be asked for, so no change will be reported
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
	_, began, err := s.cfg.Passes.Holders.RenewUntil(ctx, o.Contract, number, until)
	if err != nil {
		return progress{needsRetry: true, hasFailed: fault.KindOf(err) == fault.Conflict, detail: fault.Public(err)}
	}

	o.Subscription.RenewedUntil = until
	return progress{isDone: !began}
}
