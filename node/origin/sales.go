package origin

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"math/big"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/api"
)

// Sales reads sales through a watcher. Contracts that are not sales are left out.
func (c cluster) Sales(ctx context.Context, refs []model.SaleRef, w model.Wallet) ([]model.Sale, error) {
	d, err := c.Watchers.Describe(ctx, nil, w, nil, refs)
	return d.Sales, err
}

// PrepareSale returns the transactions that make a sale: its deployment, and the role that lets it
// mint. A random salt gives each sale an address of its own, which is known in advance. A retry with
// the same idempotency key gets the same address, so the sale is deployed once.
func (c cluster) PrepareSale(_ context.Context, s api.NewSale) (api.PreparedSale, error) {
	const op = "node/origin.PrepareSale"
	price, ok := new(big.Int).SetString(s.PriceWei, 10)
	if !ok {
		return api.PreparedSale{}, fault.At(op, fault.Invalid, "/price_wei", "%.100q: want a whole number of wei, as text", s.PriceWei)
	}
	terms := sale.Terms{Pass: s.Pass, Creator: s.Creator, Price: price, Supply: s.Number, PerWallet: s.PerWallet,
		Ends: s.Ends, Lasts: time.Duration(s.LastsSeconds) * time.Second, FirstID: s.FirstID}
	code, err := terms.Code(time.Now())
	if err != nil {
		return api.PreparedSale{}, fault.At(op, fault.KindOf(err), "/"+fault.FieldOf(err), "%s", fault.Detail(err))
	}
	var salt model.Hash
	_, _ = rand.Read(salt[:]) // never returns an error
	if s.Key != "" {
		salt = evm.Keccak256([]byte(s.Key))
	}
	contract := operator.AddressOf(salt, code)
	grant, err := operator.GrantRoleData("minter", contract)
	if err != nil {
		return api.PreparedSale{}, err
	}
	return api.PreparedSale{Chain: s.Chain, Contract: evm.Checksum(contract), Transactions: []api.Transaction{
		{Chain: s.Chain, To: evm.Checksum(chains.Factory()), Data: "0x" + hex.EncodeToString(append(salt[:], code...)), Does: "deploys the sale"},
		{Chain: s.Chain, To: evm.Checksum(s.Pass), Data: "0x" + hex.EncodeToString(grant), Does: "lets the sale mint passes"},
	}}, nil
}

// SaleActions returns the transactions with which the creator ends a sale and collects the money.
func (c cluster) SaleActions(s model.Sale) api.SaleActions {
	act := func(data []byte, does string) api.Transaction {
		return api.Transaction{Chain: s.Chain, To: evm.Checksum(s.Contract), Data: "0x" + hex.EncodeToString(data), Does: does}
	}
	return api.SaleActions{End: act(sale.EndData(), "ends the sale for good"), Collect: act(sale.CollectData(s.Creator), "sends the money to the creator")}
}
