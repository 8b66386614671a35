package chains

import (
	"cmp"
	"math/big"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

const (
	// DevDollar is the address of the dev chain's stand-in for USDC (contracts/src/mocks/Dollar.sol).
	DevDollar = "0xd011a4000000000000000000000000000000d011"

	usdcDecimals = 6
	// maxDecimals leaves room for a few hundred tokens in a sale's price, which has 128 bits.
	maxDecimals = 36
)

// Currency is a token that a chain lists for prices.
type Currency struct {
	model.Currency
	// MinSponsored is the lowest price, in the smallest unit, at which the operator pays a buyer's gas.
	MinSponsored *big.Int
}

// usdc has the USDC that Circle itself issues. Bridged tokens of that name are left out: they differ in their issuer,
// their signatures and even their decimals.
func usdc() map[model.ChainID]string {
	return map[model.ChainID]string{
		1:        "0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48",
		10:       "0x0b2C639c533813f4Aa9D7837CAf62653d097Ff85",
		137:      "0x3c499c542cEF5E3811e1192ce70d8cC03d5c3359",
		8453:     "0x833589fCD6eDb6E08f4c7C32D4f71b54bdA02913",
		42161:    "0xaf88d065e77c8cC2239327C5EDb3A432268e5831",
		43113:    "0x5425890298aed601595a70ab815c96711a31bc65",
		43114:    "0xB97EF9Ef8734C71904D8002F8b6Bc66Dd9c48a6E",
		59144:    "0x176211869cA2b568f2A7D4EE941E073a821EE1ff",
		80002:    "0x41e94eb019c0762f9bfcf9fb1e58725bfb0e7582",
		84532:    "0x036CbD53842c5426634e7929541eC2318f3dCF7e",
		421614:   "0x75faf114eafb1BDbe2F0316DF893fd58CE46AA4d",
		11155111: "0x1c7D4B196Cb0C7B01d743Fbc6116a902379C7238",
		11155420: "0x5fd84259d66Cd46123540766Be93DFE6D43130D7",
		devChain: DevDollar,
	}
}

// currenciesOf checks chains[].currencies. Without any, a chain has USDC, if Circle issues it there.
func currenciesOf(id model.ChainID, listed []model.ListedCurrency) (out []Currency, err error) {
	if token := usdc()[id]; len(listed) == 0 && token != "" {
		listed = []model.ListedCurrency{{Symbol: "USDC", Token: token, Decimals: usdcDecimals}}
	}
	for _, l := range listed {
		refuse := func(why string) error {
			return fault.At("chain/chains.currenciesOf", fault.Invalid, "currencies", "chain %d: currency %q: %s", id, l.Symbol, why)
		}
		if _, symbol := evm.SplitPrice("1 " + l.Symbol); symbol == "" || symbol != l.Symbol {
			return nil, refuse("want a symbol of one word that starts with a letter")
		}
		token, err := evm.ParseAddress(l.Token)
		if err != nil || token.IsZero() {
			return nil, refuse("want the address of its contract as token")
		}
		if l.Decimals < 1 || l.Decimals > maxDecimals {
			return nil, refuse("want its decimals, 1 to 36")
		}
		least, err := evm.ParseUnits(cmp.Or(l.MinSponsoredPrice, "1"), l.Decimals)
		if err != nil {
			return nil, refuse("min_sponsored_price " + err.Error())
		}
		if slices.ContainsFunc(out, func(c Currency) bool { return c.Token == token || strings.EqualFold(c.Symbol, l.Symbol) }) {
			return nil, refuse("it is listed twice")
		}
		out = append(out, Currency{model.Currency{Token: token, Symbol: l.Symbol, Decimals: l.Decimals}, least})
	}
	return out, nil
}

// Currencies returns the tokens of a chain: those of its configuration if it is among all, or else the default.
func Currencies(all []Chain, id model.ChainID) (out []model.Currency) {
	listed, _ := currenciesOf(id, nil) // the defaults are tested
	if i := slices.IndexFunc(all, func(c Chain) bool { return c.ID == id }); i >= 0 {
		listed = all[i].Currencies
	}
	for _, c := range listed {
		out = append(out, c.Currency)
	}
	return out
}

// IsUSDC reports whether Circle's USDC has an address on any chain.
func IsUSDC(a model.Address) bool {
	for _, token := range usdc() {
		if strings.EqualFold(token, a.String()) {
			return true
		}
	}
	return false
}
