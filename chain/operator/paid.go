package operator

import (
	"context"
	"math/big"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Gas limits of transactions that this key pays for others.
const (
	maxDeployGas = 6_000_000 // a collection takes some 3 million
	maxMintGas   = 500_000   // some chains count the cost of their data as gas
)

// Payment has the callbacks of a transaction that this key pays for others.
type Payment struct {
	// Approve gets the highest cost in wei before anything is signed. If it returns an error, nothing is sent.
	Approve func(cost *big.Int) error
	// Sent gets the transaction's hash.
	Sent func(model.Hash)
}

// pay sends a transaction, and returns what it cost in the end: zero if nothing was sent, and the highest cost if it
// is unknown whether the transaction was mined.
func (o *Operator) pay(ctx context.Context, op string, to common.Address, data []byte, maxGas uint64, p Payment) (*big.Int, *types.Receipt, error) {
	spent := new(big.Int)
	receipt, err := o.sendWith(ctx, &to, data, hooks{
		approve: func(tx *types.DynamicFeeTx) error {
			if tx.Gas > maxGas {
				return fault.New(op, fault.Conflict, "the transaction needs %d gas, limit %d", tx.Gas, maxGas)
			}
			most := new(big.Int).Mul(tx.GasFeeCap, new(big.Int).SetUint64(tx.Gas))
			if err := p.Approve(most); err != nil {
				return err
			}
			spent = most
			return nil
		},
		sent: func(tx *types.Transaction) { p.Sent(model.Hash(tx.Hash())) },
	})
	if err != nil {
		return spent, nil, fault.Wrap(op, err)
	}
	if receipt.EffectiveGasPrice != nil {
		spent = new(big.Int).Mul(receipt.EffectiveGasPrice, new(big.Int).SetUint64(receipt.GasUsed))
	}
	return spent, receipt, nil
}

// PayForPasses deploys an AccessPass collection with this key as its admin, and returns what that cost. The address is
// AddressOf(salt, AccessPassCode(…)). If the collection exists, nothing is sent.
func (o *Operator) PayForPasses(ctx context.Context, salt model.Hash, name, symbol string, p Payment) (*big.Int, error) {
	const op = "chain/operator.PayForPasses"
	code := AccessPassCode(name, symbol, o.Address())
	there, err := o.codeAt(ctx, common.Address(AddressOf(salt, code)))
	if err != nil || len(there) > 0 {
		return new(big.Int), err
	}
	if has, err := o.hasFactory(ctx); err != nil {
		return new(big.Int), err
	} else if !has {
		return new(big.Int), fault.New(op, fault.Unsupported, "chain %d has no CREATE2 deployer: choose another chain", o.chain)
	}
	cost, _, err := o.pay(ctx, op, common.Address(chains.Factory()), append(salt[:], code...), maxDeployGas, p)
	return cost, err
}

// PayForMint mints a pass for a wallet, and returns what that cost. The key needs the minter role.
func (o *Operator) PayForMint(ctx context.Context, contract, to model.Address, id string, p Payment) (*big.Int, error) {
	const op = "chain/operator.PayForMint"
	n, err := tokenID(id)
	if err != nil {
		return new(big.Int), err
	}
	data, err := bindings.NewAccessPass().TryPackMint(common.Address(to), n)
	if err != nil {
		return new(big.Int), fault.As(op, fault.Invalid, err)
	}
	cost, _, err := o.pay(ctx, op, common.Address(contract), data, maxMintGas, p)
	return cost, err
}
