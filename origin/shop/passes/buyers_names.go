package passes

import (
	"cmp"
	"slices"
	"strconv"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// name gives a wallet without a name that of its order. A failure must not cost the viewer the pass.
func (s *registry) name(w model.Wallet, o *order) {
	if o.Name == "" {
		return
	}
	names, err := s.cfg.Labels.Names(w)
	if err == nil && names[w] == "" {
		err = s.cfg.Labels.SetNames(map[model.Wallet]string{w: o.Name})
	}
	if err != nil {
		s.cfg.Log.Warn("name of a wallet not stored", zap.Error(err))
	}
}

// EraseWallet removes the names, addresses, ids, languages and credentials from the orders that a wallet has claimed,
// and from the unclaimed orders with the same email address. They can still be cancelled.
func (s Buyers) EraseWallet(w model.Wallet) error {
	const op = "origin/shop/passes.EraseWallet"
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.collections {
		for _, p := range c.passes {
			wallets := p.wallets()
			if p.order == nil || !slices.Contains(wallets, w) {
				continue
			}
			if err := s.unname(wallets, p.order); err != nil {
				return fault.Wrap(op, err)
			}
			// The claimed order goes last, because a retry finds the others through it.
			for _, l := range append(s.unclaimedOrdersOf(p.order.buyer()), link{c, p.order}) {
				if err := s.erase(l); err != nil {
					return fault.Wrap(op, err)
				}
			}
		}
	}
	return nil
}

// AddressesOf returns the email addresses of the orders that a wallet has claimed.
func (s Buyers) AddressesOf(w model.Wallet) (out []string) {
	s.mu.Lock()
	defer s.mu.Unlock()

	for _, c := range s.collections {
		for p := range inTurns(s.registry, c.passes) {
			if p.order != nil && slices.Contains(p.wallets(), w) {
				out = append(out, p.order.email())
			}
		}
	}
	return out
}

// EraseOrder removes the name, the address and the id from an order that no wallet has claimed.
func (s Buyers) EraseOrder(contract model.Address, token string) error {
	const op = "origin/shop/passes.EraseOrder"
	number, _ := strconv.ParseInt(token, 10, 64) // no order has 0
	s.mu.Lock()
	defer s.mu.Unlock()
	l, found := s.linkAt(OrderRef{contract, number})
	if !found {
		return fault.At(op, fault.NotFound, "/token_id", "no such order")
	}
	if p := l.collection.passes[number]; p != nil && !p.Wallet.IsZero() {
		return fault.New(op, fault.Conflict, "the order is claimed: erase its wallet, which covers the order too")
	}
	return fault.Wrap(op, s.erase(l))
}

// erase needs s.mu.
func (s Buyers) erase(l link) error {
	o := *l.order
	o.ID, o.Name, o.Email = "", "", ""
	o.Credentials = nil
	o.Language = ""
	return s.commit(l.collection, &o)
}

// unclaimedOrdersOf needs s.mu.
func (s Buyers) unclaimedOrdersOf(buyer model.Hash) []link {
	return slices.DeleteFunc(slices.Clone(s.buyers[buyer]), func(l link) bool {
		p := l.collection.passes[l.order.Number]
		return p != nil && !p.Wallet.IsZero()
	})
}

// wallets lists where the origin has put a pass, as far as it remembers.
func (p *pass) wallets() []model.Wallet {
	return append([]model.Wallet{p.Wallet, p.moving(), p.MovedTo}, p.Former...)
}

// unname undoes name for all wallets of an order.
func (s Buyers) unname(wallets []model.Wallet, o *order) error {
	names, err := s.cfg.Labels.Names(wallets...)
	erased := map[model.Wallet]string{}
	for w, name := range names {
		if name == o.Name {
			erased[w] = ""
		}
	}
	return cmp.Or(err, s.cfg.Labels.SetNames(erased))
}

// Names returns the names of those wallets that have one. It leaves out a name that is that of an order from whose
// pass the wallet was displaced, because the wallet may be a thief's.
func (s Buyers) Names(wallets ...model.Wallet) (map[model.Wallet]string, error) {
	names, err := s.cfg.Labels.Names(wallets...)
	if err != nil || len(names) == 0 {
		return names, err
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.collections {
		for o := range inTurns(s.registry, c.orders) {
			if o.Generation <= 1 && o.RecoveredAt.IsZero() {
				continue
			}
			if p := c.passes[o.Number]; p != nil {
				DropBorrowedNames(names, o.Name, staysOf(o, p))
			}
		}
	}
	return names, nil
}

// DropBorrowedNames deletes the name of an order's buyer from the wallets that were displaced from its pass, and have
// not got it back.
func DropBorrowedNames(names map[model.Wallet]string, buyer string, stays []Stay) {
	for _, stay := range stays {
		if names[stay.Wallet] == buyer && IsDisplaced(stay.Wallet, stays) {
			delete(names, stay.Wallet)
		}
	}
}

// IsDisplaced reports whether a wallet has had a pass, and was displaced each time.
func IsDisplaced(w model.Wallet, stays []Stay) bool {
	had := slices.ContainsFunc(stays, func(s Stay) bool { return s.Wallet == w })
	return had && !slices.ContainsFunc(stays, func(s Stay) bool { return s.Wallet == w && !s.Displaced })
}
