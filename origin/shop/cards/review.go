package cards

import (
	"context"
	"maps"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
)

// This file finds the orders that need a look although Stripe has no event for them.

// dueAtOnce limits what one poll adds to the triggers, so that new payments do not wait behind all orders of release 0.5.
const dueAtOnce = 500

// settleDue has the orders settled whose time has come, and then those that an older release has stored.
func (s *Service) settleDue(now time.Time) error {
	var timed, members, others []string
	s.mu.Lock()
	for _, o := range s.orders {
		isTime := !o.NextAt.IsZero() && !o.NextAt.After(now)
		isOld := !o.HasEntries && !o.IsLeftBehind
		isDue := isTime || isOld || s.mayTakeBackNow(o)
		switch {
		case !isDue || o.State == Unpaid || s.triggers[aboutSession+o.Session] != nil:
		case isTime:
			timed = append(timed, aboutSession+o.Session)
		case o.Subscription.Runs():
			members = append(members, aboutSession+o.Session)
		default:
			others = append(others, aboutSession+o.Session)
		}
	}
	room := max(0, dueAtOnce-len(s.triggers))
	s.mu.Unlock()

	older := slices.Concat(members, others)
	return s.addTriggers(slices.Concat(timed, older[:min(room, len(older))])...)
}

// review has the memberships settled whose passes are lost. Only the chain knows of a transfer.
func (s *Service) review(ctx context.Context) (lastErr error) {
	members := map[model.Address]map[string][]string{} // their sessions, by collection and PassOrder
	for _, o := range s.selectOrders(func(o order) bool { return o.Subscription.Runs() }) {
		if members[o.Contract] == nil {
			members[o.Contract] = map[string][]string{}
		}
		members[o.Contract][o.PassOrder] = append(members[o.Contract][o.PassOrder], aboutSession+o.Session)
	}

	for contract, sessions := range members {
		if err := s.settleLost(ctx, contract, sessions); err != nil && ctx.Err() == nil {
			s.cfg.Log.Warn("passes of members not read", zap.Stringer("contract", contract), zap.Error(err))
			lastErr = err
		}
	}
	return lastErr
}

// settleLost adds the triggers of the passes that are lost, even if others cannot be read.
func (s *Service) settleLost(ctx context.Context, contract model.Address, byPass map[string][]string) error {
	lost, unread := s.cfg.Passes.Holders.Lost(ctx, contract, slices.Collect(maps.Keys(byPass))...)
	var triggers []string
	for _, passOrder := range lost {
		triggers = append(triggers, byPass[passOrder]...)
	}

	if err := s.addTriggers(triggers...); err != nil {
		return err
	}
	return unread
}
