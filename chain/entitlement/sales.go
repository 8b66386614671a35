package entitlement

import (
	"context"
	"slices"

	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/internal/model"
)

// Calls without arguments that describe a token.
const (
	nameCall     = "\x06\xfd\xde\x03"
	symbolCall   = "\x95\xd8\x9b\x41"
	decimalsCall = "\x31\x3c\xe5\x67"
)

// maxKnownSales bounds the sales whose contracts are remembered.
const maxKnownSales = 4096

// saleContracts are the contracts that a sale's terms name. The token is zero for the chain's coin.
type saleContracts struct{ pass, token model.Address }

// readSales returns the contracts that are sales, and the number that could not be read.
//
// A sale takes two round trips: its state, then its pass and its token. For a sale that was read before, the calls
// of the second are sent with the first. That is only a guess: if a reorg has changed the terms, or the wallet
// has bought for a token before, the calls that differ still follow.
func (d *Decider) readSales(ctx context.Context, points []readPoint, refs []model.SaleRef, w model.Wallet) (sales []model.Sale, unread int) {
	reader := newDetailReader(points)
	all := make([]saleReading, len(refs))
	var first, second []detail
	for i, ref := range refs {
		all[i] = saleReading{sale: model.Sale{SaleRef: ref}, wallet: w}
		first = slices.Concat(first, all[i].stateDetails(), d.expectedDetails(ref, w))
	}
	reader.read(ctx, first)

	for i := range all {
		if s := all[i].sale; !s.Pass.IsZero() {
			d.sales.Add(s.SaleRef, saleContracts{s.Pass, s.TokenPrice.Token})
			second = append(second, all[i].remainingDetails()...)
		}
	}
	reader.read(ctx, second)

	for i := range all {
		switch r := &all[i]; {
		case reader.lacksAny(r.required):
			unread++
		case r.sale.Pass.IsZero(): // not a sale
		case r.token == nil || r.token.Finish():
			sales = append(sales, d.withListedSymbol(r.sale))
		}
	}
	return sales, unread
}

// withListedSymbol names a sale's token as its chain lists it. Polygon's bridged USDC.e calls itself USDC.
func (d *Decider) withListedSymbol(s model.Sale) model.Sale {
	for _, listed := range d.watchers[s.Chain].Chain().Currencies {
		if listed.Token == s.TokenPrice.Token {
			s.TokenPrice.Symbol = listed.Symbol
		}
	}
	return s
}

// expectedDetails returns the calls that followed a sale's state the last time. They fill in a copy, which is dropped.
func (d *Decider) expectedDetails(ref model.SaleRef, w model.Wallet) []detail {
	known, ok := d.sales.Get(ref)
	if !ok {
		return nil
	}
	guess := saleReading{sale: model.Sale{SaleRef: ref, Pass: known.pass}, wallet: w}
	guess.sale.TokenPrice.Token = known.token
	return guess.remainingDetails()
}

// saleReading is a sale while it is read for a wallet.
type saleReading struct {
	sale     model.Sale
	wallet   model.Wallet
	token    *sale.TokenReader // nil for the chain's coin
	required []detail          // the sale is not shown unless these are answered
}

func (r *saleReading) detail(to model.Address, data []byte, take func([]byte)) detail {
	return detail{detailCall{r.sale.Chain, to, string(data)}, take}
}

// stateDetails ask for the state of both kinds of sales. Pass stays zero if the contract is neither.
func (r *saleReading) stateDetails() (out []detail) {
	for _, kind := range []sale.Kind{sale.ForCoins, sale.ForToken} {
		out = append(out, r.detail(r.sale.Contract, kind.StateCall(r.wallet), func(b []byte) {
			if state, err := kind.State(b); err == nil {
				state.SaleRef = r.sale.SaleRef
				r.sale = state
			}
		}))
	}
	r.required = append(r.required, out...)
	return out
}

// remainingDetails ask for the name of the pass, for balances, and for what the token says.
func (r *saleReading) remainingDetails() []detail {
	s := &r.sale
	out := []detail{
		r.detail(s.Pass, []byte(nameCall), func(b []byte) { s.PassName = shownText(b) }),
		r.detail(model.Address{}, balanceCode(r.wallet), func(b []byte) { s.Coins = decimal(b) }),
	}
	if !s.IsForToken() {
		return append(out, r.detail(model.Address{}, balanceCode(s.Contract), func(b []byte) { s.Balance = decimal(b) }))
	}

	r.token = sale.NewTokenReader(s, r.wallet)
	for _, call := range r.token.Reads() {
		ofToken := r.detail(s.TokenPrice.Token, call.Data, call.Take)
		out = append(out, ofToken)
		r.required = append(r.required, ofToken)
	}
	return out
}

// balanceCode is code that returns the coins of an account: PUSH20 account, BALANCE, and RETURN of
// the word.
func balanceCode(a model.Address) []byte {
	return append(append([]byte{0x73}, a[:]...), 0x31, 0x60, 0, 0x52, 0x60, word, 0x60, 0, 0xf3)
}
