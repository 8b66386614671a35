package sale

import (
	"math/big"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	domainType     = "EIP712Domain(string name,string version,uint256 chainId,address verifyingContract)"
	maxSymbolRunes = 16
	maxDomainBytes = 100 // of a name or a version
)

// Read is a call to a token. Take gets its result, unless it fails.
type Read struct {
	Data []byte
	Take func(result []byte)
}

// TokenReader completes a TokenSale with what its token says: make the Reads at one block, then call Finish.
type TokenReader struct {
	sale   *model.Sale
	wallet model.Wallet

	hasDecimals     bool
	paused, blocked bool
	name, version   string
	separator       model.Hash
	nonceIsFree     bool // only a token with EIP-3009 says so
}

// NewTokenReader returns a reader that writes into a sale, which has its address and was read for this wallet.
func NewTokenReader(s *model.Sale, w model.Wallet) *TokenReader {
	return &TokenReader{sale: s, wallet: w}
}

// Reads returns the calls. Most tokens lack some of the functions.
func (r *TokenReader) Reads() []Read {
	token, s := bindings.NewDollar(), r.sale // the stand-in has USDC's functions
	wallet, sale := common.Address(r.wallet), common.Address(s.Contract)
	amount := func(into *string) func([]byte) {
		return func(b []byte) {
			if len(b) >= common.HashLength {
				*into = new(big.Int).SetBytes(b[:common.HashLength]).String()
			}
		}
	}
	flag := func(into *bool) func([]byte) {
		return func(b []byte) {
			isSet, _ := token.UnpackPaused(b)
			*into = *into || isSet
		}
	}
	text := func(b []byte) string {
		out, _ := token.UnpackName(b) // empty if it is no string
		return out
	}
	// USDT spells the function with a capital L.
	isBlockedAtTether := func(account common.Address) []byte {
		return append(crypto.Keccak256([]byte("isBlackListed(address)"))[:4], common.LeftPadBytes(account[:], 32)...)
	}

	return []Read{
		{token.PackDecimals(), func(b []byte) {
			decimals, err := token.UnpackDecimals(b)
			s.TokenPrice.Decimals, r.hasDecimals = int(decimals), err == nil
		}},
		{token.PackSymbol(), func(b []byte) { s.TokenPrice.Symbol = text(b) }},
		{token.PackBalanceOf(sale), amount(&s.TokenBalance)},
		{token.PackBalanceOf(wallet), amount(&s.Funds)},
		{token.PackAllowance(wallet, sale), amount(&s.Allowance)},
		{token.PackPaused(), flag(&r.paused)},
		{token.PackIsBlacklisted(wallet), flag(&r.blocked)},
		{isBlockedAtTether(wallet), flag(&r.blocked)},
		// To buyers, a blocked sale is like a pause. USDT would take their money, but never release it.
		{token.PackIsBlacklisted(sale), flag(&r.paused)},
		{isBlockedAtTether(sale), flag(&r.paused)},
		{token.PackName(), func(b []byte) { r.name = text(b) }},
		{token.PackVersion(), func(b []byte) { r.version = text(b) }},
		{token.PackDOMAINSEPARATOR(), func(b []byte) { r.separator, _ = token.UnpackDOMAINSEPARATOR(b) }},
		{token.PackAuthorizationState(wallet, s.PurchaseNonce()), func(b []byte) {
			isUsed, err := token.UnpackAuthorizationState(b)
			r.nonceIsFree = err == nil && !isUsed
		}},
	}
}

// Finish reports whether the sale can be shown. Without the token's decimals, its price would be wrong.
func (r *TokenReader) Finish() bool {
	s := r.sale
	if !isPlainSymbol(s.TokenPrice.Symbol) {
		s.TokenPrice.Symbol = s.TokenPrice.Token.Short()
	}
	switch {
	case r.paused:
		s.Obstacle = model.TokenPaused
	case r.blocked:
		s.Obstacle = model.WalletBlocked
	case s.Funds != "" && !model.AtLeast(s.Funds, s.TokenPrice.Amount):
		s.Obstacle = model.TooLittle
	}
	// USDC's name differs between chains, and some tokens do not tell their version. A signature for the wrong domain
	// is only refused after the buyer has made it.
	for _, version := range []string{r.version, "1", "2"} {
		if r.nonceIsFree && r.isDomain(version) {
			s.DomainName, s.DomainVersion = r.name, version
			break
		}
	}
	return r.hasDecimals
}

// isDomain reports whether the token's name and a version give its DOMAIN_SEPARATOR.
func (r *TokenReader) isDomain(version string) bool {
	if len(r.name) > maxDomainBytes || len(version) > maxDomainBytes || !utf8.ValidString(r.name+version) {
		return false
	}
	chain := common.BigToHash(new(big.Int).SetUint64(uint64(r.sale.Chain)))
	token := common.BytesToHash(r.sale.TokenPrice.Token[:])
	separator := crypto.Keccak256Hash(crypto.Keccak256([]byte(domainType)), crypto.Keccak256([]byte(r.name)),
		crypto.Keccak256([]byte(version)), chain[:], token[:])
	return model.Hash(separator) == r.separator
}

// isPlainSymbol reports whether a symbol can follow an amount without changing how that reads.
func isPlainSymbol(symbol string) bool {
	first, _ := utf8.DecodeRuneInString(symbol)
	isOdd := func(r rune) bool {
		return !unicode.In(r, unicode.Latin, unicode.Digit, unicode.Sc) && !strings.ContainsRune(".-+_", r)
	}
	return unicode.IsLetter(first) && utf8.RuneCountInString(symbol) <= maxSymbolRunes && !strings.ContainsFunc(symbol, isOdd)
}
