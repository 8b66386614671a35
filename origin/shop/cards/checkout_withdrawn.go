package cards

import (
	"context"
	"errors"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/due"
)

// withdrawalCheck is how long a checkout can still be paid after its pass has lost its last video, or its account was
// revoked.
const withdrawalCheck = 3 * time.Second

// CloseWithdrawn closes the open checkouts of prices that must not be paid any more, until ctx ends. Otherwise a buyer
// who is on Stripe's page could join a deleted course for half an hour.
func (s *Service) CloseWithdrawn(ctx context.Context, isWithdrawn func(model.OfferPlan) bool) error {
	due.Repeat(ctx, due.Backoff{Min: withdrawalCheck, Max: withdrawalCheck}, nil, func(ctx context.Context) error {
		var failed error
		payee, _ := s.Payee()
		for sale, orders := range s.unpaidBySale() {
			price, err := s.Plan(sale)
			isOver := err == nil && isWithdrawn(price) // a restored origin may not know the sale
			if isOver || payee.Paused {
				failed = errors.Join(failed, s.closeCheckouts(ctx, orders))
			}
		}
		s.noteResult(ctx, withdrawalWork, failed)
		return failed
	})
	return nil
}

// closeCheckouts stops at the first failure, because Stripe is then probably unavailable.
func (s *Service) closeCheckouts(ctx context.Context, orders []order) error {
	for _, o := range orders {
		if err := s.closeCheckout(ctx, o); err != nil {
			return err
		}
	}
	return nil
}

func (s *Service) unpaidBySale() map[string][]order {
	s.mu.Lock()
	defer s.mu.Unlock()

	out := map[string][]order{}
	for id := range s.pending {
		if o := s.orders[id]; o.State == Unpaid {
			out[o.Sale] = append(out[o.Sale], o)
		}
	}
	return out
}
