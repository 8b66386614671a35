package passes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/walletlist"
)

// This file finds the orders that the buyers of a list have already. A shop's next export has the same people under
// other order numbers, and release 0.4 made a link for every row.

// Match is what a collection has for an entry of a list.
type Match struct {
	// ID is the id under which Links finds or makes the entry's order.
	ID string
	// Order is nil if the entry has none yet.
	Order *Order
}

// Match returns a Match for each entry, and changes nothing. No two entries get the same order.
func (s Orders) Match(contract model.Address, listed []walletlist.Order) ([]Match, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	c, err := s.find(contract)
	if err != nil {
		return nil, fault.Wrap("origin/shop/passes.Match", err)
	}
	out, taken := make([]Match, len(listed)), map[*order]bool{}
	take := func(i int, all []candidate) {
		all = slices.DeleteFunc(all, func(one candidate) bool { return taken[one.order] })
		if len(all) > 0 {
			best := slices.MinFunc(all, func(a, b candidate) int { return c.compareOrders(a.order, b.order) })
			taken[best.order] = true
			out[i] = Match{ID: best.id, Order: new(c.view(best.order))}
		}
	}
	// Addresses go first, so that a link stays with its person when several people share an order's number.
	for i, entry := range listed {
		take(i, s.withAddressOf(c, entry))
	}
	for i, entry := range listed {
		if out[i].Order == nil {
			take(i, c.withIDsOf(entry))
		}
	}
	for i, entry := range listed {
		if out[i].Order == nil {
			out[i].ID = entry.ID
			if taken[c.orderWith(entry.ID)] {
				out[i].ID = cmp.Or(entry.Email, entry.ID)
			}
		}
	}
	return out, nil
}

// candidate is an order that an entry may stand for, with the id that leads to it. An erased order has forgotten its id.
type candidate struct {
	id    string
	order *order
}

// withIDsOf returns the orders with one of an entry's ids. Needs s.mu.
func (c *collection) withIDsOf(entry walletlist.Order) (out []candidate) {
	if o := c.orderWith(entry.ID); o != nil { // if it has another address, the list corrects that
		out = append(out, candidate{entry.ID, o})
	}
	for _, id := range entry.OtherIDs {
		o := c.orderWith(id)
		if o != nil && (o.Email == "" || strings.EqualFold(o.Email, entry.Email)) {
			out = append(out, candidate{id, o})
		}
	}
	return out
}

// withAddressOf returns the orders of an entry that have its email address. Needs s.mu.
func (s Orders) withAddressOf(c *collection, entry walletlist.Order) []candidate {
	if entry.Email == "" {
		return nil
	}
	own := c.withIDsOf(entry)
	// Release 0.4 kept the address of only some rows of a buyer, and the buyer may have claimed another.
	if !slices.ContainsFunc(own, func(one candidate) bool { return strings.EqualFold(one.order.email(), entry.Email) }) {
		own = nil
	}
	own = slices.DeleteFunc(own, func(one candidate) bool {
		return one.order.Email != "" && !strings.EqualFold(one.order.Email, entry.Email)
	})
	if !entry.ByBuyer {
		return own
	}
	for _, o := range s.ordersOf(c, entry.Email) {
		if !c.isCancelled(o) { // whoever buys again after a refund gets a new pass
			own = append(own, candidate{o.ID, o})
		}
	}
	return own
}

// ordersOf returns a collection's orders with an email address. Needs s.mu.
func (s Orders) ordersOf(c *collection, email string) (out []*order) {
	for _, l := range s.buyers[buyerKey(email)] {
		if l.collection == c && c.orderWith(l.order.ID) == l.order {
			out = append(out, l.order)
		}
	}
	return out
}

// compareOrders puts the order first that matters most to its buyer: a claimed one, then an unused one, and of those
// the oldest.
func (c *collection) compareOrders(a, b *order) int {
	rank := func(o *order) int {
		switch {
		case c.isCancelled(o):
			return 2
		case c.passes[o.Number] == nil:
			return 1
		}
		return 0
	}
	return cmp.Or(rank(a)-rank(b), a.CreatedAt.Compare(b.CreatedAt))
}
