package operator

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"time"

	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/internal/fault"
)

// replacementPct is how much more a replacement pays, in percent: geth requires 10 %, others 12.5
// %.
const replacementPct = 13

// errFeeCaps means that a replacement would exceed the fee caps.
var errFeeCaps = errors.New("its fees have reached the caps: raise --max-fee and --max-tip, or wait for lower fees")

// attempts are the transactions with one nonce: only one of them is mined.
type attempts []*types.Transaction

// awaitWithReplacements waits until a transaction or one of its replacements is mined. If that
// takes too long, the fees are too low, so it sends a replacement, up to the fee caps.
func (o *Operator) awaitWithReplacements(ctx context.Context, all attempts) (*types.Transaction, *types.Receipt, error) {
	var held error // why the newest one was not replaced
	for {
		waiting, cancel := context.WithTimeout(ctx, o.opts.BumpAfter)
		in, receipt, err := o.awaitReceipt(waiting, all)
		late := waiting.Err() != nil && ctx.Err() == nil
		cancel()
		if err != nil && !late && held != nil {
			err = fmt.Errorf("%w; %s", err, fault.Detail(held))
		}
		if err == nil || !late {
			return in, receipt, err
		}
		before := held
		var next *types.Transaction
		if next, held = o.replace(ctx, all); held == nil {
			all = append(all, next)
			o.reportSent(next, "not mined yet, sent again as")
		} else if before == nil && errors.Is(held, errFeeCaps) {
			o.reportNotReplaced(all[len(all)-1], held)
		}
	}
}

// replace sends a transaction again with higher fees. It fails if the caps forbid that, or if the
// node refuses the replacement. An earlier transaction may then be mined already, or will be when
// the base fee falls.
func (o *Operator) replace(ctx context.Context, all attempts) (*types.Transaction, error) {
	ctx, cancel := context.WithTimeout(ctx, signTimeout)
	defer cancel()
	signed, err := o.signReplacement(ctx, all[len(all)-1])
	if err != nil {
		return nil, err
	}
	if err := o.client.SendTransaction(ctx, signed); err != nil {
		return nil, o.callError("chain/operator.replace", "replacing", err)
	}
	o.nonces.sent(signed.Nonce(), time.Now())
	return signed, nil
}

// signReplacement signs a transaction again with higher fees. They follow the base fee, as far as the caps allow.
func (o *Operator) signReplacement(ctx context.Context, tx *types.Transaction) (*types.Transaction, error) {
	tip, fee := replacementFee(tx.GasTipCap(), o.opts.MaxTip), replacementFee(tx.GasFeeCap(), o.opts.MaxFee)
	if tip == nil || fee == nil || tip.Cmp(fee) > 0 {
		return nil, fault.As("chain/operator.replace", fault.Conflict, errFeeCaps)
	}
	if head, err := o.client.HeaderByNumber(ctx, nil); err == nil && head.BaseFee != nil {
		if current := o.feeFor(head.BaseFee, tip); current.Cmp(fee) > 0 {
			fee = current
		}
	}
	return o.signer.SignTx(ctx, o.chain, types.NewTx(&types.DynamicFeeTx{ChainID: tx.ChainId(), Nonce: tx.Nonce(), To: tx.To(), Data: tx.Data(),
		Value: tx.Value(), Gas: tx.Gas(), GasTipCap: tip, GasFeeCap: fee}))
}

// replacementFee returns a fee that is high enough for a replacement; nil if it exceeds the cap.
func replacementFee(fee, limit *big.Int) *big.Int {
	up := new(big.Int).Mul(fee, big.NewInt(100+replacementPct))
	up.Add(up.Div(up, big.NewInt(100)), big.NewInt(1))
	if limit != nil && up.Cmp(limit) > 0 {
		return nil
	}
	return up
}

// feeFor returns the most to offer per gas. Twice the base fee suffices for five full blocks, and only the actual base
// fee is charged.
func (o *Operator) feeFor(baseFee, tip *big.Int) *big.Int {
	return limitFee(new(big.Int).Add(tip, new(big.Int).Mul(baseFee, big.NewInt(2))), o.opts.MaxFee)
}

// limitFee returns the fee, or the cap if that is lower.
func limitFee(fee, limit *big.Int) *big.Int {
	if limit != nil && fee.Cmp(limit) > 0 {
		return limit
	}
	return fee
}
