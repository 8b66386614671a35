package cards

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/origin/shop/due"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// This file decides when a pending order is looked at: after a change of its pass, and at its deadlines.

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
