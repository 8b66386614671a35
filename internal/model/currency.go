package model

import (
	"encoding/binary"
	"math/big"
)

// ListedCurrency is an entry of chains[].currencies.
type ListedCurrency struct {
	Symbol   string `yaml:"symbol"`
	Token    string `yaml:"token"`
	Decimals int    `yaml:"decimals"`
	// MinSponsoredPrice is in whole tokens; empty for 1.
	MinSponsoredPrice string `yaml:"min_sponsored_price,omitempty"`
}

// Currency is an ERC-20 token in which passes can be priced.
type Currency struct {
	Token    Address `json:"token"`
	Symbol   string  `json:"symbol"`
	Decimals int     `json:"decimals"`
}

// TokenPrice is an amount of a Currency: decimal, in its smallest unit.
type TokenPrice struct {
	Amount string `json:"amount"`
	Currency
}

// IsZero reports whether there is no price in a token.
func (p TokenPrice) IsZero() bool { return p.Token.IsZero() }

// SponsoredCurrency is a token for whose purchases an operator pays the gas, from a price in its smallest unit.
type SponsoredCurrency struct {
	Chain    ChainID `json:"chain"`
	Token    Address `json:"token"`
	MinPrice string  `json:"min_price"`
}

// Covers reports whether a sale is in this currency, and costs enough.
func (c SponsoredCurrency) Covers(s Sale) bool {
	return s.Chain == c.Chain && s.TokenPrice.Token == c.Token && AtLeast(s.TokenPrice.Amount, c.MinPrice)
}

// AtLeast reports whether one decimal amount reaches another. It is false if either is not a number.
func AtLeast(amount, least string) bool {
	a, aOK := new(big.Int).SetString(amount, 10)
	b, bOK := new(big.Int).SetString(least, 10)
	return aOK && bOK && a.Cmp(b) >= 0
}

// Obstacle is why a wallet cannot pay a price in a token now.
type Obstacle string

// The obstacles.
const (
	TooLittle     Obstacle = "funds"
	TokenPaused   Obstacle = "paused"  // for everybody, or the issuer has blocked the sale
	WalletBlocked Obstacle = "blocked" // by the token's issuer
)

// TokenState is what the token of a sale says. Amounts are in its smallest unit, and empty if unknown.
type TokenState struct {
	TokenBalance string   `json:"balance,omitempty"` // what the creator can collect
	Funds        string   `json:"funds,omitempty"`   // what the wallet has
	Obstacle     Obstacle `json:"obstacle,omitempty"`
	Allowance    string   `json:"-"` // of the wallet for the sale
	// The token's signing domain (EIP-712). The version is empty unless the wallet can pay with a signature (EIP-3009).
	DomainName    string `json:"-"`
	DomainVersion string `json:"-"`
}

// PurchaseNonce returns the nonce of a wallet's next authorization for a sale: the sale's address, and how many passes
// the wallet has got there. So a purchase that is signed twice is paid once (contracts/src/TokenSale.sol).
func (s Sale) PurchaseNonce() (nonce Hash) {
	copy(nonce[:], s.Contract[:])
	binary.BigEndian.PutUint32(nonce[len(nonce)-4:], s.Taken)
	return nonce
}
