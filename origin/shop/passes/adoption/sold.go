package adoption

import (
	"context"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Sold is a paid checkout. The caller must have verified that this origin has signed it.
type Sold struct {
	Contract model.Address
	Identity Identity // zero if release 0.5 has made it; the rest stands in for it then
	Order    string   // the id of the pass's order
	Lasts    int64
	At       time.Time
}

// FromSale adopts the collection of a checkout. It asks no provider if that is known. With an error of the kind
// NotFound or Conflict, the chains that are configured do not show where it is.
func (s *Service) FromSale(ctx context.Context, sold Sold) (err error) {
	const op = "origin/shop/passes/adoption.FromSale"
	proven := Proven{Contract: sold.Contract, Identity: sold.Identity, By: byRestore}
	if proven.Identity == (Identity{}) {
		proven.CreatedAt = sold.At.Unix()
		proven.Terms = Terms{Lasts: sold.Lasts, IsGuess: true}
	}
	if s.registry.Knows(sold.Contract) {
		return fault.Wrap(op, s.registry.CompleteTerms(sold.Contract, proven.Terms))
	}

	if proven.Chain == 0 {
		if proven.Chain, err = s.chainOfSale(ctx, sold); err != nil {
			return fault.Wrap(op, err)
		}
	}
	return fault.Wrap(op, s.adopt(ctx, proven))
}

// chainOfSale finds the chain of a checkout that names none. Every chain must answer, because a stranger can repeat the
// deployment at the same address on another. Only our key can mint there, so the order's pass then decides.
func (s *Service) chainOfSale(ctx context.Context, sold Sold) (model.ChainID, error) {
	const op = "origin/shop/passes/adoption.chainOfSale"
	var candidates []model.ChainID
	for _, chain := range s.chains {
		switch _, err := s.cfg.Finders[chain].Describe(ctx, sold.Contract); {
		case err == nil:
			candidates = append(candidates, chain)
		case fault.KindOf(err) != fault.NotFound:
			return 0, err
		}
	}

	switch len(candidates) {
	case 0:
		return 0, fault.New(op, fault.NotFound, "none of the chains %v has its collection %s", s.chains, evm.Checksum(sold.Contract))
	case 1:
		return candidates[0], nil
	}

	token := s.registry.TokenOf(sold.Contract, sold.Order)
	for _, chain := range candidates {
		states, _, err := s.cfg.Finders[chain].States(ctx, sold.Contract, token)
		if err != nil {
			return 0, err
		}
		if !states[0].Owner.IsZero() {
			return chain, nil
		}
	}
	return 0, fault.New(op, fault.Conflict, "several chains have its collection: an owner runs streamgate passes adopt %s",
		evm.Checksum(sold.Contract))
}
