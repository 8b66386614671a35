package conf

import (
	"math/big"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// PayingKeyFile is the key that `streamgate setup` makes beside the node's certificate. No setting names it until the
// site has a chain.
const PayingKeyFile = "paying.key"

// Limits returns the daily limits in wei, by chain.
func (c Claims) Limits() (map[model.ChainID]*big.Int, error) {
	out := map[model.ChainID]*big.Int{}
	for _, text := range c.DailyLimits {
		chain, coins, _ := strings.Cut(strings.TrimSpace(text), " ")
		id, err := strconv.ParseUint(chain, 10, 64)
		amount, ok := evm.ParseCoins(strings.TrimSpace(coins))
		if err != nil || id == 0 || !ok || amount.Sign() == 0 || out[model.ChainID(id)] != nil {
			return nil, fault.At("internal/conf.Limits", fault.Invalid, "origin.claims.daily_limits", "%.60q: want a chain and its coins for a day, such as \"8453 0.01\", each chain once", text)
		}
		out[model.ChainID(id)] = amount
	}
	return out, nil
}

// SecondAdmin returns the address in Admin, zero if that is empty.
func (c Claims) SecondAdmin() (model.Address, error) {
	const op, setting = "internal/conf.SecondAdmin", "origin.claims.admin"
	if c.Admin == "" {
		return model.Address{}, nil
	}
	admin, err := evm.ParseAddress(c.Admin)
	if err != nil {
		// The text stays out of the message, because somebody may have put a private key there.
		return model.Address{}, fault.At(op, fault.Invalid, setting, "want an address: 0x and 40 hex digits, with a valid checksum")
	}
	if admin.IsZero() {
		return model.Address{}, fault.At(op, fault.Invalid, setting, "nobody has the key of the zero address")
	}
	return admin, nil
}

// claims checks that an origin that pays for claims can reach the chains.
func (v *validator) claims(c *Config) {
	p := c.Origin.Claims
	// The studio may bring the chain and its limit, and then also uses the key that `streamgate setup` has made.
	mayComeLater := c.Origin.StudioSetup
	if p.KeyFile == "" && !mayComeLater {
		v.require(len(p.DailyLimits) == 0, "origin.claims.key_file", "missing, want the file with the key of the account that pays, because origin.claims.daily_limits is set")
		v.require(p.Admin == "", "origin.claims.admin", "has no effect without origin.claims.key_file")
		return
	}
	if _, err := p.SecondAdmin(); err != nil {
		v.require(false, "origin.claims.admin", "%s", fault.Detail(err))
	}
	v.require(len(p.DailyLimits) > 0 || mayComeLater, "origin.claims.daily_limits", "missing, want a daily spending limit, such as [\"8453 0.01\"]")
	v.require(p.PerWallet >= 1, "origin.claims.per_wallet", "%d: want at least 1", p.PerWallet)
	v.require(p.PerAddress >= 1, "origin.claims.per_address", "%d: want at least 1", p.PerAddress)
	limits, err := p.Limits()
	if err != nil {
		v.require(false, "origin.claims.daily_limits", "%s", fault.Detail(err))
	}
	for id := range limits {
		reached := false
		for _, chain := range c.Chains {
			reached = reached || chain.ID == id && len(chain.RPC) > 0
		}
		v.require(reached || mayComeLater, "origin.claims.daily_limits", "chain %d has no rpc in chains[]: an origin that pays needs a provider", id)
	}
}
