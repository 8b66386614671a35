package evm

import (
	"math/big"
	"strings"
)

// weiPerCoin is how many units of its smallest part a coin has, on every EVM chain.
var weiPerCoin = big.NewRat(1_000_000_000_000_000_000, 1)

// maxCoinsText bounds the text of an amount.
const maxCoinsText = 40

// ParseCoins reads a decimal amount of a chain's coin, such as 0.02, as wei. What is smaller than a
// wei is cut off. It reports false for anything else, negative amounts included.
func ParseCoins(text string) (*big.Int, bool) {
	if len(text) > maxCoinsText || strings.ContainsAny(text, "/eEpP") {
		return nil, false
	}
	n, ok := new(big.Rat).SetString(text)
	if !ok || n.Sign() < 0 {
		return nil, false
	}
	n.Mul(n, weiPerCoin)
	return new(big.Int).Div(n.Num(), n.Denom()), true
}

// Coins writes an amount of wei in the chain's coin, without trailing zeros.
func Coins(wei *big.Int) string { return Units(wei, 18) }

// Units writes an amount of a token's smallest unit in whole tokens, without trailing zeros.
func Units(amount *big.Int, decimals int) string {
	if decimals <= 0 {
		return amount.String()
	}
	text := new(big.Rat).SetFrac(amount, new(big.Int).Exp(big.NewInt(10), big.NewInt(int64(decimals)), nil)).FloatString(decimals)
	return strings.TrimSuffix(strings.TrimRight(text, "0"), ".")
}
