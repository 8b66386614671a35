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

// EraseWallet removes the names, addresses, ids and credentials from the orders that a wallet has claimed, and from the
// unclaimed orders with the same email address. They can still be cancelled.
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

// unname undoes name for all wallets of an order, because they are one person's.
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
