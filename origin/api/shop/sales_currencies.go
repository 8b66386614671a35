package shop

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// A price below leastUnits in a token with manyDecimals was almost certainly meant in whole tokens. The sale would give
// its passes away.
const (
	leastUnits   = "1000"
	manyDecimals = 6
)

// priceFields are a price in a token, in a request. The token or its symbol is enough.
type priceFields struct {
	Amount   string `json:"amount"`
	Token    string `json:"token"`
	Symbol   string `json:"symbol"`
	Decimals int    `json:"decimals"`
}

// tokenPrice completes a price with a currency that a chain lists, and checks that against the token itself.
func (s *Handlers) tokenPrice(ctx context.Context, chain model.ChainID, in priceFields) (model.TokenPrice, error) {
	const op = "origin/api/shop.tokenPrice"
	c, err := in.currency(s.Cluster.Currencies(chain))
	if err != nil {
		return model.TokenPrice{}, err
	}
	if !model.AtLeast(in.Amount, "1") || (c.Decimals >= manyDecimals && !model.AtLeast(in.Amount, leastUnits)) {
		nine, _ := evm.ParseUnits("9", c.Decimals) // a valid amount
		return model.TokenPrice{}, fault.At(op, fault.Invalid, "/price/amount",
			"%.50q is too low, or not a whole number: the amount counts the token's smallest unit, so 9 %s is %q",
			in.Amount, c.Symbol, nine.String())
	}
	decimals, err := s.Cluster.TokenDecimals(ctx, model.TokenRef{Chain: chain, Contract: c.Token})
	if err != nil {
		return model.TokenPrice{}, err
	}
	if decimals != c.Decimals {
		return model.TokenPrice{}, fault.At(op, fault.Conflict, "/price/token",
			"%s has %d decimals on the chain, but is listed with %d: the operator must correct chains[].currencies",
			c.Symbol, decimals, c.Decimals)
	}
	return model.TokenPrice{Amount: in.Amount, Currency: c}, nil
}

// currency finds the listed currency that agrees with all that a request says about it.
func (in priceFields) currency(listed []model.Currency) (model.Currency, error) {
	refuse := func(field, format string, args ...any) (model.Currency, error) {
		return model.Currency{}, fault.At("origin/api/shop.currency", fault.Invalid, "/price/"+field, format, args...)
	}
	if in.Token != "" {
		token, err := evm.ParseAddress(in.Token)
		i := slices.IndexFunc(listed, func(c model.Currency) bool { return c.Token == token })
		if err != nil || i < 0 {
			return refuse("token", "%.50q is not a currency of this chain: the operator can add it to chains[].currencies", in.Token)
		}
		if in.Symbol == "" {
			in.Symbol = listed[i].Symbol
		}
		listed = listed[i : i+1]
	}
	c, err := evm.FindCurrency(listed, in.Symbol)
	if err != nil {
		return refuse("symbol", "%v", err)
	}
	if in.Decimals != 0 && in.Decimals != c.Decimals {
		return refuse("decimals", "%s has %d decimals, not %d", c.Symbol, c.Decimals, in.Decimals)
	}
	return c, nil
}
