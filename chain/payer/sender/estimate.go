package sender

import (
	"context"
	"errors"
	"math/big"

	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/params"
	gethrpc "github.com/ethereum/go-ethereum/rpc"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/rpc/provider"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// gasMarginPct is added to an estimate, because the state may change until the transaction is mined.
	gasMarginPct = 20
	// maxSurcharge is how many times Call.MaxGas a call may use in its estimate, whatever the chain adds.
	maxSurcharge = 5
	// codeInvalidParams is JSON-RPC's error for a parameter that a node does not know.
	codeInvalidParams = -32602

	// probeCode creates an account and fills three storage slots, which is about the state that a claim adds. It costs
	// probeGas at Ethereum's prices before EIP-8037.
	probeCode = "0x600160015560016002556001600355"
	probeGas  = 119_560
)

// estimate is what a call needs. tip is nil, except on chains that charge for a transaction's data by its tip.
type estimate struct {
	gas uint64
	tip *big.Int
}

// estimate runs a call at its block. The error is Conflict only if the contract refuses it, or it exceeds its MaxGas.
func (s *Sender) estimate(ctx context.Context, call Call) (estimate, error) {
	const op = "chain/payer/sender.estimate"
	message := map[string]any{"from": s.account, "to": call.To, "data": hexutil.Bytes(call.Data)}
	if call.MaxGas > 0 { // a stranger's code must not keep the provider busy
		ctx = rpc.WithCostly(ctx)
		message["gas"] = hexutil.Uint64(maxSurcharge * call.MaxGas)
	}
	gas, reverts, err := s.estimateGas(ctx, message, call.At)
	if err != nil {
		return estimate{}, err
	}
	if reverts {
		// An estimate names its block only by number, and some nodes ignore even that.
		if _, err := s.Read(ctx, call.At, message); err != nil {
			return estimate{}, err
		}
		return estimate{}, fault.New(op, fault.Unavailable, "the estimate came from a node that is behind block %d", call.At.Number)
	}
	if call.MaxGas > 0 && withMargin(gas) > call.MaxGas {
		limit, err := s.gasAtChainPrices(ctx, call.MaxGas, call.At)
		if err != nil {
			return estimate{}, err
		}
		if withMargin(gas) > limit {
			return estimate{}, fault.New(op, fault.Conflict, "the transaction needs %d gas, limit %d", withMargin(gas), limit)
		}
	}
	out := estimate{gas: gas}
	if chains.TipPaysData(s.cfg.Chain.ID) {
		out.tip, err = s.lineaTip(ctx, message)
	}
	return out, err
}

// Read makes a contract call at exactly one block. If the contract reverts, the error is Conflict and has its reason.
func (s *Sender) Read(ctx context.Context, at model.BlockRef, message map[string]any) ([]byte, error) {
	const op = "chain/payer/sender.Read"
	var result hexutil.Bytes
	var revert error
	err := s.cfg.Providers.Do(ctx, func(c provider.Client) error {
		err := c.Ask(ctx, &result, "eth_call", message, Exactly(at))
		if rpc.IsReverted(err) {
			revert = err
			return nil
		}
		return err
	})
	if revert == nil {
		return result, err
	}
	if reason := operator.RevertReason(revert); reason != "" {
		return nil, fault.New(op, fault.Conflict, "the contract refused: %s", reason)
	}
	return nil, fault.New(op, fault.Conflict, "the contract refused without a reason, in block %d", at.Number)
}

func (s *Sender) estimateGas(ctx context.Context, message map[string]any, at model.BlockRef) (gas uint64, reverts bool, err error) {
	var answer hexutil.Uint64
	err = s.cfg.Providers.Do(ctx, func(c provider.Client) error {
		err := c.Ask(ctx, &answer, "eth_estimateGas", message, hexutil.Uint64(at.Number))
		if refusal, ok := errors.AsType[gethrpc.Error](err); ok && refusal.ErrorCode() == codeInvalidParams && !rpc.IsBehind(err) {
			err = c.Ask(ctx, &answer, "eth_estimateGas", message) // older nodes take no block
		}
		if reverts = rpc.IsReverted(err); reverts {
			return nil
		}
		return err
	})
	return uint64(answer), reverts, err
}

// gasAtChainPrices adds to an amount of gas what this chain charges on top for a claim: for new state since EIP-8037,
// and for data on rollups such as Arbitrum. No viewer's code has a say in that.
func (s *Sender) gasAtChainPrices(ctx context.Context, gas uint64, at model.BlockRef) (uint64, error) {
	surcharge, err := s.surcharge(ctx, at)
	return gas + withMargin(surcharge), err
}

// surcharge returns how much more than probeGas the probe takes on this chain.
func (s *Sender) surcharge(ctx context.Context, at model.BlockRef) (uint64, error) {
	probe, _, err := s.estimateGas(ctx, map[string]any{"from": s.account, "data": probeCode}, at)
	return probe - min(probe, probeGas), err
}

// lineaTip returns the lowest tip with which Linea mines a call, nil if the provider does not know. With the usual tip
// a deployment, which is nearly all data, would stay in the pool for ever.
func (s *Sender) lineaTip(ctx context.Context, message map[string]any) (*big.Int, error) {
	var answer struct{ PriorityFeePerGas *hexutil.Big }
	err := s.Ask(ctx, &answer, "linea_estimateGas", message)
	if rpc.IsAnswer(err) && !rpc.IsRefused(err) && !rpc.IsReverted(err) {
		return nil, nil
	}
	return answer.PriorityFeePerGas.ToInt(), err
}

func withMargin(gas uint64) uint64 { return gas + gas*gasMarginPct/100 }

// gasLimit returns the gas limit of a transaction. The margin must not push it over what a block or a single
// transaction (EIP-7825) may have.
func gasLimit(estimated, blockLimit uint64) uint64 {
	limit := withMargin(estimated)
	for _, most := range []uint64{blockLimit, params.MaxTxGas} {
		if estimated <= most {
			limit = min(limit, most)
		}
	}
	return limit
}
