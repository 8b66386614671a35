package payer

import (
	"context"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// lastSecond is the end of the year 9999, the latest time that JSON can express.
const lastSecond = 253_402_300_799

// States reads the owners and expiries of some passes at the newest block, which it returns.
func (p *Payer) States(ctx context.Context, contract model.Address, ids ...string) ([]model.PassState, model.BlockRef, error) {
	const op = "chain/payer.States"
	at, err := p.Head(ctx)
	if err != nil {
		return nil, at, err
	}
	pass := bindings.NewAccessPass()
	var calls []bindings.MulticallCall3
	for _, id := range ids {
		n, err := operator.TokenID(id)
		if err != nil {
			return nil, at, err
		}
		for _, data := range [][]byte{pass.PackOwnerOf(n), pass.PackExpiresAt(n)} {
			calls = append(calls,
				bindings.MulticallCall3{Target: common.Address(contract), AllowFailure: true, CallData: data})
		}
	}
	results, err := p.callAll(ctx, at, calls)
	if err != nil {
		return nil, at, err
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
func (p *Payer) callAll(ctx context.Context, at model.BlockRef, calls []bindings.MulticallCall3) ([]bindings.MulticallResult, error) {
	if len(calls) > 2 {
		multicall := bindings.NewMulticall()
		raw, err := p.call(ctx, at, chains.Multicall(), multicall.PackAggregate3(calls))
		if results, bad := multicall.UnpackAggregate3(raw); err == nil && bad == nil && len(results) == len(calls) {
			return results, nil
		}
	}
	results := make([]bindings.MulticallResult, len(calls))
	for i, c := range calls {
		raw, err := p.call(ctx, at, model.Address(c.Target), c.CallData)
		if err != nil && fault.KindOf(err) != fault.Conflict {
			return nil, err
		}
		results[i] = bindings.MulticallResult{Success: err == nil, ReturnData: raw}
	}
	return results, nil
}
