package passes

import (
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/walletlist"
	"github.com/streamgate/streamgate/origin/account"
)

// A shop's key can read the link of any order, and change its address. This file remembers who did, so that revoking a
// stolen key also reaches the orders that it has not made.

// noteReader reports whether somebody has been given the unused link of an order for the first time. Needs s.mu.
func (c *collection) noteReader(o *order, by account.Maker) bool {
	isUnused := c.passes[o.Number] == nil || o.Replacing
	if !isUnused || by.By == o.Maker.By || slices.Contains(o.ShownTo, by.By) {
		return false
	}
	o.ShownTo = append(slices.Clone(o.ShownTo), by.By)
	return true
}

func (o *order) noteAddress(before string, by account.Maker) {
	if walletlist.EmailKey(before) != walletlist.EmailKey(o.email()) {
		o.AddressBy = by.By
	}
}

// Distrust prepares the revocation of what some actors have made. The unused links that one was given become its own, and
// an address that one has set gets no email about the pass until the team sends the link there.
func (s Orders) Distrust(isRevoked func(actor string) bool) error {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, c := range s.collections {
		var changed []record
		for _, was := range c.orders {
			o := *was
			if i := slices.IndexFunc(o.ShownTo, isRevoked); i >= 0 && !isRevoked(o.Maker.By) {
				o.Maker = account.Maker{By: o.ShownTo[i]}
			}
			if o.AddressBy != "" && isRevoked(o.AddressBy) {
				o.Withheld, o.AddressBy = true, ""
			}
			if o.Maker != was.Maker || o.AddressBy != was.AddressBy {
				changed = append(changed, &o)
			}
		}

		for some := range slices.Chunk(changed, ordersPerWrite) {
			if err := s.commit(c, some...); err != nil {
				return fault.Wrap("origin/shop/passes.Distrust", err)
			}
		}
	}
	return nil
}
