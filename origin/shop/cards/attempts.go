package cards

import (
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// A network address may start so many checkouts within checkoutTime without paying, and hold a tenth of the passes that are
	// left, but at least minHolds.
	maxAttempts, minHolds = 200, 3
	// maxAddresses limits the addresses whose attempts are counted.
	maxAddresses = 20_000
	// maxOrders limits the orders, which are all in memory.
	maxOrders = 200_000
)

// attempt is a checkout that counts against its network address.
type attempt struct {
	order    string
	contract model.Address
	at       time.Time
	starting bool // it has no order yet
}

// admit counts a checkout, or fails with TooMany. left is how many more passes could be held, by the supply and the money.
func (s *Service) admit(client string, t signedOrder, left int) error {
	const op = "origin/shop/cards.Checkout"
	s.mu.Lock()
	defer s.mu.Unlock()
	recent, holds := s.unpaid(s.attempts[client]), 0
	s.attempts[client] = recent
	for _, a := range recent {
		if _, isOpen := s.orders[a.order]; a.contract == t.Contract && (isOpen || a.starting) {
			holds++
		}
	}
	switch {
	case len(s.orders) >= maxOrders:
		s.lastError = fmt.Sprintf("the limit of %d orders by card is reached", maxOrders)
		return errPaused
	case len(recent) >= maxAttempts, holds >= max(minHolds, (left+holds)/10), len(s.attempts) > maxAddresses:
		if len(recent) == 0 {
			delete(s.attempts, client)
		}
		return fault.New(op, fault.TooMany, "too many checkouts were started and not paid: try again in a few minutes")
	}
	s.attempts[client] = append(recent, attempt{t.Order, t.Contract, time.Now(), true})
	return nil
}

// started notes that an attempt has an order, or has failed.
func (s *Service) started(client, order string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if i := slices.IndexFunc(s.attempts[client], func(a attempt) bool { return a.order == order }); i >= 0 {
		s.attempts[client][i].starting = false
	}
}

// unpaid removes the attempts that are old, or paid. Needs s.mu.
func (s *Service) unpaid(all []attempt) []attempt {
	return slices.DeleteFunc(all, func(a attempt) bool {
		o, found := s.orders[a.order]
		return time.Since(a.at) > checkoutTime || (found && o.State != Unpaid)
	})
}

// forgetAttempts drops the network addresses whose attempts are all old.
func (s *Service) forgetAttempts() {
	s.mu.Lock()
	defer s.mu.Unlock()
	maps.DeleteFunc(s.attempts, func(_ string, all []attempt) bool {
		return len(all) == 0 || time.Since(all[len(all)-1].at) > checkoutTime
	})
}
