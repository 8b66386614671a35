package origin

import (
	"time"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/chain/payer"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// passPayer implements origin/shop/passes.Payer for one chain.
type passPayer struct{ *payer.Payer }

func (p passPayer) PassCode(name, symbol string, profile model.PassProfile) []byte {
	return operator.Collection{Name: name, Symbol: symbol, Admin: p.Account(), Profile: profile}.Code()
}

func (p passPayer) OlderPassCode(name, symbol string) []byte {
	return operator.AccessPassCode(name, symbol, p.Account())
}

func (passPayer) SaleCode(pass model.Address, t passes.Terms, now time.Time) ([]byte, error) {
	return saleCode(pass, t, now)
}

func (passPayer) FactoryCode() []byte { return operator.PasskeyFactoryCode() }

func (passPayer) TicketCode(at, pass model.Address) []byte { return sale.TicketCode(at, pass) }

func (passPayer) AddressOf(salt model.Hash, code []byte) model.Address {
	return operator.AddressOf(salt, code)
}
