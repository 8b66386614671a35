package operator

import (
	"context"
	"math/big"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/operator/sale"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// EndSale ends a sale permanently. The key must be that of the sale's creator.
func (o *Operator) EndSale(ctx context.Context, contract model.Address) (model.BlockRef, error) {
	return o.transact(ctx, "operator.EndSale", contract, sale.EndData(), nil)
}

// CollectSale sends the money of a sale to an account. The key must be that of the sale's creator.
func (o *Operator) CollectSale(ctx context.Context, contract, to model.Address) (model.BlockRef, error) {
	return o.transact(ctx, "operator.CollectSale", contract, sale.CollectData(to), nil)
}

// Sale returns the state of a sale for a wallet. The error is NotFound if there is none.
func (o *Operator) Sale(ctx context.Context, contract model.Address, w model.Wallet) (model.Sale, error) {
	const op = "chain/operator.Sale"
	code, err := o.codeAt(ctx, common.Address(contract))
	if err != nil {
		return model.Sale{}, err
	}
	if !sale.IsSale(code) {
		return model.Sale{}, fault.New(op, fault.NotFound, "the contract at %s on chain %d is not a sale of this release", common.Address(contract), o.chain)
	}
	out, err := o.call(ctx, contract, sale.StateCall(w))
	if err != nil {
		return model.Sale{}, err
	}
	s, err := sale.State(out)
	if err != nil {
		return model.Sale{}, fault.Wrap(op, err)
	}
	s.SaleRef = model.SaleRef{Chain: o.chain, Contract: contract}
	for account, into := range map[model.Address]*string{contract: &s.Balance, w: &s.Coins} {
		n, err := o.Balance(ctx, account)
		if err != nil {
			return s, err
		}
		*into = n.String()
	}
	return s, nil
}

// Balance returns the coins of an account in wei.
func (o *Operator) Balance(ctx context.Context, account model.Address) (*big.Int, error) {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	n, err := o.client.BalanceAt(ctx, common.Address(account), nil)
	return n, callError("operator.Balance", "balance of "+common.Address(account).Hex(), err)
}

// maxClaimGas is the gas limit of a claim: a sale uses some 200,000, and a contract account a few
// hundred thousand more for its signature.
const maxClaimGas = 1_000_000

// Claim carries out a claim that a wallet has signed, and pays for the transaction. It calls approve with
// the highest cost in wei before it signs anything; if that returns an error, nothing is sent. Sent gets
// the transaction's hash. The result is what the claim cost in the end: zero if nothing was sent, and the
// highest cost if it is unknown whether the transaction was mined.
func (o *Operator) Claim(ctx context.Context, c sale.Claim, approve func(cost *big.Int) error, sent func(model.Hash)) (*big.Int, model.BlockRef, error) {
	const op = "chain/operator.Claim"
	data, err := c.Data()
	if err != nil {
		return new(big.Int), model.BlockRef{}, fault.As(op, fault.Invalid, err)
	}
	cost, receipt, err := o.pay(ctx, op, common.Address(c.Sale.Contract), data, maxClaimGas, Payment{Approve: approve, Sent: sent})
	if err != nil {
		return cost, model.BlockRef{}, err
	}
	return cost, o.blockOf(ctx, receipt), nil
}
