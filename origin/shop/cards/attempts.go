package cards

import (
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// A network address may start so many checkouts within checkoutTime without paying, and hold a tenth of the passes that are
	// left, but at least minHolds.
	maxAttempts, minHolds = 200, 3
	// maxOrders limits the orders, which are all in memory.
	maxOrders = 200_000
)

// hold is an open checkout, which counts against its network address.
type hold struct {
	client   string
	contract model.Address
}

// countAttempt counts a checkout, or fails with TooMany. left is how many more passes could be held, by the supply and the money.
func (s *Service) countAttempt(client string, t signedOrder, left int) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.orders) >= maxOrders {
		return errPaused
	}

	wanted := hold{client, t.Contract}
	held := 0
	for _, h := range s.holds {
		if h == wanted {
			held++
		}
	}
	if held >= max(minHolds, (left+held)/10) || !s.attempts.Take(client, maxAttempts) {
		return fault.New("origin/shop/cards.Checkout", fault.TooMany, "too many checkouts were started and not paid: try again in a few minutes")
	}

	s.holds[t.Order] = wanted
	return nil
}

// dropUnlessOpen ends the hold of a checkout that was admitted, but could not be started.
func (s *Service) dropUnlessOpen(order string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if _, isOpen := s.orders[order]; !isOpen {
		delete(s.holds, order)
	}
}
