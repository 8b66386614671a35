// Package payee refuses addresses at which money would be lost. The API and the command line use it wherever somebody
// names who gets the money of a sale, or a royalty.
//
// It cannot prove that an address has an owner. It accepts unused addresses, and all contracts that it does not
// recognize, because they may be wallets or splitters.
package payee

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Chain is the chain on which the money is paid.
type Chain interface {
	// Currencies lists the tokens in which passes can be priced.
	Currencies() []model.Currency
	// Identify returns at least the kind of an address.
	Identify(ctx context.Context, a model.Address) (model.ContractFacts, error)
	IsSale(ctx context.Context, a model.Address) (bool, error)
}

// Check fails with Invalid, at a field, if an address could never collect money. It also fails if it cannot read the chain.
func Check(ctx context.Context, chain Chain, field string, a model.Address) error {
	const op = "chain/payee.Check"
	what, err := recognize(ctx, chain, a)
	if err != nil || what == "" {
		return fault.Wrap(op, err)
	}
	return fault.At(op, fault.Invalid, field, "%s is %s, so it could never collect the money: name your own wallet", evm.Checksum(a), what)
}

// recognize says what an address is, if it cannot be a payee.
func recognize(ctx context.Context, chain Chain, a model.Address) (string, error) {
	switch {
	case hasNoOwner(a):
		return "an address that nobody owns", nil
	case isSharedContract(a):
		return "a contract that everybody shares", nil
	case chains.IsUSDC(a), slices.ContainsFunc(chain.Currencies(), func(c model.Currency) bool { return c.Token == a }):
		return "the contract of a token", nil
	}

	facts, err := chain.Identify(ctx, a)
	switch {
	case err != nil:
		return "", err
	case facts.IsToken():
		return "the contract of a pass or a token", nil
	case facts.Kind != model.KindOther:
		return "", nil
	}

	isSale, err := chain.IsSale(ctx, a)
	if err != nil || !isSale {
		return "", err
	}
	return "the contract of a sale", nil
}
