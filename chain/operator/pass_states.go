package operator

import (
	"context"
	"errors"
	"math/big"
	"time"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// lastSecond is the end of the year 9999, the latest time that JSON can express.
const lastSecond = 253_402_300_799

// PassStates reads the owners and expiries of some passes at the newest block, whose number and time it returns.
func (o *Operator) PassStates(
	ctx context.Context, contract model.Address, ids ...string,
) ([]model.PassState, model.BlockRef, error) {
	const op = "chain/operator.PassStates"
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	head, err := o.client.HeaderByNumber(ctx, nil)
	if err != nil {
		return nil, model.BlockRef{}, retryable(op, callError(op, "head", err))
	}
	at := model.BlockRef{Chain: o.chain, Number: head.Number.Uint64(), Time: time.Unix(int64(head.Time), 0).UTC()}
	pass := bindings.NewAccessPass()
	var calls []bindings.MulticallCall3
	for _, id := range ids {
		n, err := tokenID(id)
		if err != nil {
			return nil, at, err
		}
		for _, data := range [][]byte{pass.PackOwnerOf(n), pass.PackExpiresAt(n)} {
			calls = append(calls,
				bindings.MulticallCall3{Target: common.Address(contract), AllowFailure: true, CallData: data})
		}
	}
	results, err := o.callAll(ctx, calls, head.Number)
	if err != nil {
		return nil, at, retryable(op, err)
	}
	out := make([]model.PassState, len(ids))
	for i := range out {
		owner, expiry := results[2*i], results[2*i+1]
		if !owner.Success {
			continue
		}
		seconds, err := pass.UnpackExpiresAt(expiry.ReturnData)
		if err != nil || !expiry.Success {
			return nil, at, fault.New(op, fault.Unavailable, "the contract %s does not answer as a pass", contract)
		}
		out[i].Owner = model.Wallet(common.BytesToAddress(owner.ReturnData))
		if seconds > 0 {
			out[i].Expires = time.Unix(int64(min(seconds, lastSecond)), 0).UTC()
		}
	}
	return out, at, nil
}

// callAll makes calls at a block, through Multicall3 if the chain has it. The two calls about a single pass are made
// directly, because a burn may depend on them and the code at that address is not verified here.
func (o *Operator) callAll(
	ctx context.Context, calls []bindings.MulticallCall3, block *big.Int,
) ([]bindings.MulticallResult, error) {
	if len(calls) > 2 {
		multicall, to := bindings.NewMulticall(), common.Address(chains.Multicall())
		raw, err := o.client.CallContract(ctx, ethereum.CallMsg{To: &to, Data: multicall.PackAggregate3(calls)}, block)
		if results, bad := multicall.UnpackAggregate3(raw); err == nil && bad == nil && len(results) == len(calls) {
			return results, nil
		}
	}
	results := make([]bindings.MulticallResult, len(calls))
	for i, c := range calls {
		raw, err := o.client.CallContract(ctx, ethereum.CallMsg{To: &c.Target, Data: c.CallData}, block)
		err = callError("chain/operator.callAll", "call of "+c.Target.Hex(), err)
		if err != nil && !mentions(err, "the contract refused", "revert") {
			return nil, err
		}
		results[i] = bindings.MulticallResult{Success: err == nil, ReturnData: raw}
	}
	return results, nil
}

// BurntFrom returns the wallet whose pass a transaction burnt, zero if it burnt none. The error is NotFound if the
// node has no receipt for it.
func (o *Operator) BurntFrom(ctx context.Context, transaction string) (model.Wallet, error) {
	const op = "chain/operator.BurntFrom"
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	receipt, err := o.client.TransactionReceipt(ctx, common.HexToHash(transaction))
	if errors.Is(err, ethereum.NotFound) {
		return model.Wallet{}, fault.New(op, fault.NotFound, "transaction %s has no receipt", transaction)
	}
	if err != nil {
		return model.Wallet{}, retryable(op, callError(op, "receipt of "+transaction, err))
	}
	for _, l := range receipt.Logs {
		if moved, err := bindings.NewAccessPass().UnpackTransferEvent(l); err == nil && moved.To == (common.Address{}) {
			return model.Wallet(moved.From), nil
		}
	}
	return model.Wallet{}, nil
}
