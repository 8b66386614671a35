package operator

import (
	"context"
	"errors"
	"fmt"
	"math/big"
	"time"

	"github.com/cenkalti/backoff/v7"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// invoke sends data to a contract. It checks that the contract exists, because a transaction to an
// address without code would succeed without effect.
func (o *Operator) invoke(ctx context.Context, contract model.Address, data []byte) (*types.Receipt, error) {
	const op = "chain/operator.invoke"
	to := common.Address(contract)
	asked, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	code, err := o.client.CodeAt(asked, to, nil)
	if err != nil {
		return nil, o.callError(op, "code of "+to.Hex(), err)
	}
	if len(code) == 0 {
		return nil, fault.New(op, fault.NotFound, "no contract at %s on chain %d", to.Hex(), o.chain)
	}
	return o.send(ctx, &to, data)
}

// blockOf returns the block of a receipt, with its time. Another node behind the same address may
// not have the block yet, so the request is repeated. If it keeps failing, the time is left out.
func (o *Operator) blockOf(ctx context.Context, r *types.Receipt) model.BlockRef {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	out := model.BlockRef{Chain: o.chain, Number: r.BlockNumber.Uint64(), Hash: model.Hash(r.BlockHash)}
	retryUntil(ctx, func() bool {
		h, err := o.client.HeaderByHash(ctx, r.BlockHash)
		if err == nil {
			out.Time = time.Unix(int64(h.Time), 0)
		}
		return err == nil
	})
	return out
}

// retryUntil repeats try until it succeeds or ctx ends.
func retryUntil(ctx context.Context, try func() bool) {
	pauses := backoff.ExponentialBackOff{InitialInterval: minPoll, Multiplier: 2, MaxInterval: maxPoll}
	for !try() {
		select {
		case <-ctx.Done():
			return
		case <-time.After(pauses.NextBackOff()):
		}
	}
}

// send signs a transaction, submits it, and waits until it is mined and as final as requested. to
// is nil to create a contract.
func (o *Operator) send(ctx context.Context, to *common.Address, data []byte) (*types.Receipt, error) {
	tx, err := o.submit(ctx, to, data)
	if err != nil {
		return nil, err
	}
	defer o.nonces.mined(tx.Nonce()) // or the wait ended: then the node knows the nonce
	waiting, cancel := context.WithTimeout(ctx, mineTimeout)
	tx, receipt, err := o.awaitWithReplacements(waiting, attempts{tx})
	cancel()
	if err != nil {
		return nil, err
	}
	o.reportMined(tx, receipt)
	if receipt, err = o.awaitFinality(ctx, tx, receipt); err != nil {
		return nil, err
	}
	if receipt.Status != types.ReceiptStatusSuccessful {
		return nil, o.reverted(ctx, tx, receipt)
	}
	return receipt, nil
}

// reverted explains why a transaction failed although its estimate succeeded: another transaction
// came first. A receipt has no reason, so the call is repeated on the state after its block, which
// nearly always gives the same reason.
func (o *Operator) reverted(ctx context.Context, tx *types.Transaction, receipt *types.Receipt) error {
	const op = "chain/operator.send"
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	what := fmt.Sprintf("transaction %s reverted in block %v", tx.Hash(), receipt.BlockNumber)
	call := ethereum.CallMsg{From: common.Address(o.Address()), To: tx.To(), Data: tx.Data()}
	if _, err := o.client.CallContract(ctx, call, receipt.BlockNumber); err != nil {
		if why := RevertReason(err); why != "" {
			return fault.New(op, fault.Conflict, "%s: the contract refused: %s", what, why)
		}
	}
	return fault.New(op, fault.Conflict, "%s", what)
}

// submit prepares and signs a transaction and sends it to the node, one at a time.
func (o *Operator) submit(ctx context.Context, to *common.Address, data []byte) (*types.Transaction, error) {
	const op = "chain/operator.submit"
	select {
	case o.sending <- struct{}{}:
		defer func() { <-o.sending }()
	case <-ctx.Done():
		return nil, fault.New(op, fault.Unavailable, "not sent: %w", context.Cause(ctx))
	}
	// The timeout starts here, so that it does not include the wait for other transactions.
	ctx, cancel := context.WithTimeout(ctx, callTimeout+signTimeout)
	defer cancel()
	tx, err := o.prepare(ctx, to, data)
	if err != nil {
		return nil, err
	}
	if o.opts.DryRun {
		return nil, o.dryRun(tx)
	}

	signed, err := o.signAndSend(ctx, tx)
	if tip := MinimumTip(err); tip != nil {
		return o.sendWithTip(ctx, *tx, tip)
	}
	return signed, err
}

// signAndSend needs o.sending.
func (o *Operator) signAndSend(ctx context.Context, tx *types.DynamicFeeTx) (*types.Transaction, error) {
	signed, err := o.signer.SignTx(ctx, o.chain, types.NewTx(tx))
	if err != nil {
		return nil, err
	}
	if err := o.client.SendTransaction(ctx, signed); err != nil {
		return nil, o.callError("chain/operator.submit", "sending", err)
	}

	o.nonces.sent(signed.Nonce(), time.Now())
	o.reportSent(signed, "sent")
	return signed, nil
}

// prepare asks the node for nonce, gas and fees.
func (o *Operator) prepare(ctx context.Context, to *common.Address, data []byte) (*types.DynamicFeeTx, error) {
	const op = "chain/operator.submit"
	from := common.Address(o.Address())
	free := o.nonces.nextFree(time.Now())
	nonce, err := o.client.PendingNonceAt(ctx, from)
	if err != nil {
		return nil, o.callError(op, "nonce of "+from.Hex(), err)
	}
	needs, err := o.estimate(ctx, ethereum.CallMsg{From: from, To: to, Data: data})
	if err != nil {
		return nil, o.callError(op, "estimate", err)
	}
	tip, err := o.client.SuggestGasTipCap(ctx)
	if err != nil {
		return nil, o.callError(op, "tip", err)
	}
	if needs.tip != nil && needs.tip.Cmp(tip) > 0 {
		tip = needs.tip
	}
	head, err := o.client.HeaderByNumber(ctx, nil)
	if err != nil {
		return nil, o.callError(op, "head", err)
	}
	if head.BaseFee == nil {
		return nil, fault.New(op, fault.Unsupported, "chain %d has no base fee (EIP-1559)", o.chain)
	}
	if limit := o.opts.MaxFee; limit != nil && head.BaseFee.Cmp(limit) > 0 {
		return nil, fault.New(op, fault.Conflict, "the base fee of chain %d is %s, above the cap of %s: wait, or raise --max-fee", o.chain, Gwei(head.BaseFee), Gwei(limit))
	}
	tip = limitFee(tip, o.opts.MaxTip)
	fee := o.feeFor(head.BaseFee, tip)
	return &types.DynamicFeeTx{
		ChainID: new(big.Int).SetUint64(uint64(o.chain)), Nonce: max(nonce, free), To: to, Data: data,
		GasTipCap: limitFee(tip, fee), GasFeeCap: fee, Gas: needs.gas + needs.gas*gasMarginPct/100,
	}, nil
}

// awaitReceipt polls for the receipt of any of several transactions with the same nonce, at
// growing intervals: a dev chain has it in milliseconds, a public one in seconds.
func (o *Operator) awaitReceipt(ctx context.Context, all attempts) (*types.Transaction, *types.Receipt, error) {
	const op = "chain/operator.awaitReceipt"
	newest := all[len(all)-1].Hash()
	pauses, failures := backoff.ExponentialBackOff{InitialInterval: minPoll, Multiplier: 1.5, MaxInterval: maxPoll}, 0
	for {
		var failed error
		for _, tx := range all {
			receipt, err := o.minedReceipt(ctx, tx.Hash())
			if err == nil {
				return tx, receipt, nil
			}
			if !errors.Is(err, ethereum.NotFound) {
				failed = err
			}
		}
		if failures++; failed == nil {
			failures = 0
		} else if failures > maxFailures && ctx.Err() == nil {
			return nil, nil, fault.As(op, fault.Unavailable, fmt.Errorf("receipt of %s: %w", newest, o.provider.HideSecrets(failed)))
		}
		select {
		case <-ctx.Done():
			return nil, nil, fault.New(op, fault.Unavailable, "transaction %s was sent %d times but is not mined yet; it still may be: %w", newest, len(all), context.Cause(ctx))
		case <-time.After(pauses.NextBackOff()):
		}
	}
}

// minedReceipt returns a receipt once its block exists, and ethereum.NotFound before that. Base gives receipts for the
// block that it is still building (Flashblocks), whose effects calls and estimates do not see yet.
func (o *Operator) minedReceipt(ctx context.Context, tx common.Hash) (*types.Receipt, error) {
	if _, err := o.client.TransactionReceipt(ctx, tx); err != nil {
		return nil, err
	}
	head, err := o.client.BlockNumber(ctx)
	if err != nil {
		return nil, err
	}

	// The block may have been sealed after the first answer, which then had a provisional hash.
	receipt, err := o.client.TransactionReceipt(ctx, tx)
	if err != nil {
		return nil, err
	}
	if !namesBlock(receipt) || receipt.BlockNumber.Uint64() > head {
		return nil, ethereum.NotFound
	}
	return receipt, nil
}

func namesBlock(r *types.Receipt) bool { return r.BlockNumber != nil && r.BlockHash != common.Hash{} }
