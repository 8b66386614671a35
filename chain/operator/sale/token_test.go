package sale_test

import (
	"bytes"
	"math/big"
	"strings"
	"testing"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/internal/model"
)

// answers are the results of a token's functions, by signature. It reverts for all others.
type answers map[string][]byte

func word(n int64) []byte { return common.BigToHash(big.NewInt(n)).Bytes() }

func text(s string) []byte {
	return append(append(word(32), word(int64(len(s)))...), common.RightPadBytes([]byte(s), (len(s)+31)/32*32)...)
}

// usdc answers as Circle's contract on Ethereum does, with its real domain separator.
func usdc() answers {
	return answers{"decimals()": word(6), "symbol()": text("USDC"), "name()": text("USD Coin"), "version()": text("2"),
		"DOMAIN_SEPARATOR()":                  common.FromHex("0x06c37168a7db5138defc7866392bb87a741f9b3d104deb5094588ce041cae335"),
		"authorizationState(address,bytes32)": word(0), "balanceOf(address)": word(9_000_000), "allowance(address,address)": word(0),
		"paused()": word(0), "isBlacklisted(address)": word(0)}
}

func read(token answers) (model.Sale, bool) {
	s := model.Sale{SaleRef: model.SaleRef{Chain: 1, Contract: model.Address{1}}}
	s.TokenPrice.Amount = "9000000"
	s.TokenPrice.Token = model.Address(common.HexToAddress("0xA0b86991c6218b36c1d19D4a2e9Eb0cE3606eB48"))
	wallet := model.Wallet{2}
	reader := sale.NewTokenReader(&s, wallet)
	for _, r := range reader.Reads() {
		for signature, result := range token {
			signature, about, _ := strings.Cut(signature, " of the ")
			argument := map[string][]byte{"sale": s.Contract[:], "wallet": wallet[:]}[about]
			if len(result) > 0 && bytes.HasPrefix(r.Data, crypto.Keccak256([]byte(signature))[:4]) && bytes.HasSuffix(r.Data, argument) {
				r.Take(result)
			}
		}
	}
	isShown := reader.Finish()
	return s, isShown
}

func TestTokenSaysWhetherAndHowAWalletPays(t *testing.T) {
	for _, c := range []struct {
		name, function string
		result         []byte // nil if it reverts
		version        string
		obstacle       model.Obstacle
	}{
		{"USDC", "", nil, "2", ""},
		{"it does not tell its version", "version()", nil, "2", ""},
		{"its name is not that of its domain", "name()", text("USDC"), "", ""},
		{"it has a domain, but no EIP-3009", "authorizationState(address,bytes32)", nil, "", ""},
		{"the wallet has cancelled the authorization", "authorizationState(address,bytes32)", word(1), "", ""},
		{"one unit is missing", "balanceOf(address)", word(8_999_999), "2", model.TooLittle},
		{"the balance is unknown", "balanceOf(address)", nil, "2", ""},
		{"paused", "paused()", word(1), "2", model.TokenPaused},
		{"blocked by Circle", "isBlacklisted(address) of the wallet", word(1), "2", model.WalletBlocked},
		{"blocked by Tether", "isBlackListed(address) of the wallet", word(1), "2", model.WalletBlocked},
		{"sale blocked by Circle", "isBlacklisted(address) of the sale", word(1), "2", model.TokenPaused},
		{"sale blocked by Tether", "isBlackListed(address) of the sale", word(1), "2", model.TokenPaused},
	} {
		token := usdc()
		token[c.function] = c.result
		s, isShown := read(token)
		if !isShown || s.TokenPrice.Decimals != 6 || s.DomainVersion != c.version || s.Obstacle != c.obstacle {
			t.Errorf("%s: %+v", c.name, s.TokenState)
		}
	}
}

func TestPriceIsNeverShownWrong(t *testing.T) {
	token := usdc()
	for _, symbol := range [][]byte{nil, word(7), text("000 USDC"), text("US\u202eCD"), text("USDС")} { // the last C is Cyrillic
		token["symbol()"] = symbol
		if s, _ := read(token); s.TokenPrice.Symbol != s.TokenPrice.Token.Short() {
			t.Errorf("%x is shown as %q", symbol, s.TokenPrice.Symbol)
		}
	}
	for _, decimals := range [][]byte{nil, word(256), {6}} {
		token["decimals()"] = decimals
		if s, isShown := read(token); isShown {
			t.Errorf("%x is taken for %d decimals", decimals, s.TokenPrice.Decimals)
		}
	}
}

func FuzzTokenAnswers(f *testing.F) {
	for _, result := range usdc() {
		f.Add(result)
	}
	f.Fuzz(func(t *testing.T, result []byte) {
		token := usdc()
		for function := range token {
			token[function] = result
		}
		if s, _ := read(token); s.TokenPrice.Symbol == "" || s.DomainVersion != "" {
			t.Errorf("%+v", s)
		}
		_, _ = sale.ForToken.State(result)
	})
}
