package moneygrant

import (
	"fmt"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func royaltyID(pass, owner model.Address) string { return hashID(pass.String() + owner.String()) }

// NoteProfile must succeed before the profile of a managed pass is stored. It takes no lock of the passes. An owner is a
// grant even at 0 %, because marketplaces let it set earnings on their own sites.
func (r *Registry) NoteProfile(who account.Caller, pass model.Address, was, next passes.Profile) error {
	if next.Owner == was.Owner && next.RoyaltyBps == was.RoyaltyBps {
		return nil
	}
	if err := r.Allow(who); err != nil {
		return err
	}

	if next.Owner == was.Owner || next.Owner.IsZero() {
		return nil
	}
	return r.record(who, Royalty, royaltyID(pass, next.Owner), maker{})
}

func (r *Registry) royalties() map[string]Grant {
	out := map[string]Grant{}
	for _, c := range r.collections() {
		if p := c.Profile; p != nil && !p.Owner.IsZero() {
			name := fmt.Sprintf("%s, %g %%", c.Name, float64(p.RoyaltyBps)/100)
			if p.State == passes.Failed {
				name += " (the chain has another profile)"
			}
			out[royaltyID(c.Contract, p.Owner)] = Grant{Name: name, Payee: evm.Checksum(p.Owner)}
		}
	}
	return out
}

func (r *Registry) endRoyalties(ids map[string]bool) error {
	for _, c := range r.collections() {
		if c.Profile == nil || !ids[royaltyID(c.Contract, c.Profile.Owner)] {
			continue
		}
		if err := r.cfg.Passes.Collections.RemoveOwner(c.Contract, c.Profile.Owner); err != nil {
			return err
		}
	}
	return nil
}
