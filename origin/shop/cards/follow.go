package cards

import (
	"cmp"
	"context"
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
