package origin

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"math/big"
	"time"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/chain/payee"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/api/shop"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// Sales reads sales through a watcher. Contracts that are not sales are left out.
func (c cluster) Sales(ctx context.Context, refs []model.SaleRef, w model.Wallet) ([]model.Sale, error) {
	d, err := c.Watchers.Describe(ctx, nil, w, nil, refs)
	return d.Sales, err
}

// Currencies returns the tokens in which passes can be priced on a chain.
func (c cluster) Currencies(chain model.ChainID) []model.Currency {
	return chains.Currencies(c.role.Chains, chain)
}

// TokenDecimals asks a watcher for the decimals of a token, by having it describe a rule for that token.
func (c cluster) TokenDecimals(ctx context.Context, token model.TokenRef) (int, error) {
	gate := fmt.Appendf(nil, `{"erc20":{"chain":%d,"contract":%q,"min":"1"}}`, token.Chain, evm.Checksum(token.Contract))
	d, err := c.Watchers.Describe(ctx, gate, model.Wallet{19: 1}, nil, nil) // some tokens refuse the zero address
	if err != nil {
		return 0, err
	}
	if len(d.Rules) != 1 || d.Rules[0].Decimals == 0 {
		return 0, fault.New("node/origin.TokenDecimals", fault.Unavailable,
			"no token answers at %s on chain %d: try again, or ask the operator to check chains[].currencies",
			evm.Checksum(token.Contract), token.Chain)
	}
	return d.Rules[0].Decimals, nil
}

// PrepareSale returns the transactions that make a sale: its deployment, and the role that lets it
// mint. A random salt gives each sale an address of its own, which is known in advance. A retry with
// the same idempotency key gets the same address, so the sale is deployed once.
func (c cluster) PrepareSale(_ context.Context, s shop.NewSale) (shop.PreparedSale, error) {
	code, err := saleCode(s.Pass, s.Terms, time.Now())
	if err != nil {
		return shop.PreparedSale{}, err
	}
	var salt model.Hash
	_, _ = rand.Read(salt[:]) // never returns an error
	if s.Key != "" {
		salt = evm.Keccak256([]byte(s.Key))
	}
	contract := operator.AddressOf(salt, code)
	grant, err := operator.GrantRoleData("minter", contract)
	if err != nil {
		return shop.PreparedSale{}, err
	}
	return shop.PreparedSale{Chain: s.Chain, Contract: evm.Checksum(contract), Transactions: []shop.Transaction{
		c.SaleDeployment(s.Chain, append(salt[:], code...)),
		{Chain: s.Chain, To: evm.Checksum(s.Pass), Data: "0x" + hex.EncodeToString(grant), Does: "lets the sale mint passes"},
	}}, nil
}

// SaleDeployment returns the transaction that sends a salt and the code of a sale to the CREATE2 deployer.
func (cluster) SaleDeployment(chain model.ChainID, data []byte) shop.Transaction {
	return shop.Transaction{Chain: chain, To: evm.Checksum(chains.Factory()), Data: "0x" + hex.EncodeToString(data),
		Does: "deploys the sale"}
}

// saleCode returns the creation code of a sale. Its errors name the member of the request.
func saleCode(pass model.Address, t passes.Terms, now time.Time) ([]byte, error) {
	const op = "node/origin.saleCode"
	price, ok := new(big.Int).SetString(cmp.Or(t.TokenPrice.Amount, t.Price), 10)
	if !ok {
		return nil, fault.At(op, fault.Invalid, "/price_wei", "%.100q: want a whole number of wei, as text", t.Price)
	}
	terms := sale.Terms{Pass: pass, Creator: t.Creator, Token: t.TokenPrice.Token, Price: price, Supply: t.Number, PerWallet: t.PerWallet,
		Ends: t.Ends, Lasts: time.Duration(t.Lasts) * time.Second, FirstID: t.FirstID}
	code, err := terms.Code(now)
	if err != nil {
		return nil, fault.At(op, fault.KindOf(err), "/"+fault.FieldOf(err), "%s", fault.Detail(err))
	}
	return code, nil
}

// SaleActions returns the transactions with which the creator ends a sale and collects the money.
func (c cluster) SaleActions(s model.Sale) shop.SaleActions {
	act := func(data []byte, does string) shop.Transaction {
		return shop.Transaction{Chain: s.Chain, To: evm.Checksum(s.Contract), Data: "0x" + hex.EncodeToString(data), Does: does}
	}
	return shop.SaleActions{End: act(sale.EndData(), "ends the sale for good"), Collect: act(sale.CollectData(s.Creator), "sends the money to the creator")}
}

// CheckPayee asks a watcher whether an address could collect money.
func (c cluster) CheckPayee(ctx context.Context, chain model.ChainID, field string, a model.Address) error {
	return payee.Check(ctx, payeeChain{c, chain}, field, a)
}

// payeeChain reads a chain through its watchers.
type payeeChain struct {
	cluster cluster
	id      model.ChainID
}

// Currencies implements payee.Chain.
func (c payeeChain) Currencies() []model.Currency { return c.cluster.Currencies(c.id) }

// Identify implements payee.Chain.
func (c payeeChain) Identify(ctx context.Context, a model.Address) (model.ContractFacts, error) {
	all, err := c.cluster.Watchers.Identify(ctx, c.id, []model.Address{a}, "")
	if err != nil {
		return model.ContractFacts{}, err
	}
	return all[0], nil
}

// IsSale implements payee.Chain.
func (c payeeChain) IsSale(ctx context.Context, a model.Address) (bool, error) {
	sales, err := c.cluster.Sales(ctx, []model.SaleRef{{Chain: c.id, Contract: a}}, model.Wallet{})
	return len(sales) > 0, err
}
