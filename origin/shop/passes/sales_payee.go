package passes

import (
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// CheckPayee fails with Invalid if the origin knows that an address could never collect the money of a sale.
// It covers what the chain cannot tell yet. The API has checked the rest with chain/payee.
func (s Sales) CheckPayee(payee model.Address) error {
	refuse := func(reason string) error {
		return fault.At("origin/shop/passes.CheckPayee", fault.Invalid, "/creator",
			"%s, so it could never collect the money: name your own wallet", reason)
	}

	s.mu.Lock()
	defer s.mu.Unlock()
	for _, c := range s.collections {
		if c.Contract == payee || c.sales[payee] != nil {
			return refuse("this is the address of a pass or a sale")
		}
		for _, p := range c.passes {
			if p.hasBeenOnPasskeyAt(payee) {
				return refuse("this is the account of a passkey, which cannot send transactions")
			}
		}
	}
	return nil
}

// hasBeenOnPasskeyAt reports whether an account is that of a passkey which has the pass, had it, or is getting it.
func (p *pass) hasBeenOnPasskeyAt(account model.Address) bool {
	if !slices.Contains(p.wallets(), account) {
		return false
	}
	known := []Credential{{Key: p.Passkey}}
	for _, ch := range p.Changes {
		known = append(known, Credential{Key: ch.Passkey})
	}
	if p.order != nil {
		known = append(known, p.order.Credentials...)
	}
	return slices.ContainsFunc(known, func(c Credential) bool { return c != Credential{} && c.Key.Account() == account })
}
