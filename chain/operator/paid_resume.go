package operator

import (
	"context"
	"errors"
	"math/big"
	"net"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/rpc"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// maxAttempts limits a payment's transactions. The last one offers 2.4 times the fees of the first.
	maxAttempts = 8
	// supersededPolls is how often in a row the nonce must be used without a receipt of ours. Nodes
	// behind one address can be a block apart.
	supersededPolls = 8
	// resendPolls is how often a pending transaction is sent again, because pools drop transactions.
	resendPolls = 10
	// codeInternal is JSON-RPC's internal error, which proxies also return when their upstream fails.
	codeInternal = -32603
)

// errSuperseded means that none of a payment's transactions can be mined.
var errSuperseded = errors.New("another transaction of the account took its nonce")

// Resume finishes a payment from the transactions that Payment.Record stored, oldest first. If none
// is in a block, it sends them again. They share a nonce, so at most one is ever mined.
func (o *Operator) Resume(ctx context.Context, signed [][]byte, p Payment) (Outcome, error) {
	const op = "chain/operator.Resume"
	if len(signed) == 0 {
		return Outcome{}, fault.New(op, fault.Invalid, "no transaction to resume")
	}
	all := make(attempts, len(signed))
	for i, raw := range signed {
		all[i] = new(types.Transaction)
		if err := all[i].UnmarshalBinary(raw); err != nil {
			return Outcome{}, fault.As(op, fault.Corrupt, err)
		}
	}
	return (&follower{Operator: o, payment: p}).follow(ctx, all)
}

// follower takes the transactions of one payment into a block.
type follower struct {
	*Operator
	payment    Payment
	accepted   bool // the node has one of the transactions
	polls      int  // without a receipt
	superseded int  // consecutive polls that found the nonce used
}

func (f *follower) record(tx *types.Transaction) error {
	raw, err := tx.MarshalBinary()
	if err != nil {
		return fault.Wrap("chain/operator.record", err)
	}
	return f.payment.Record(raw, tx.Cost())
}

// send broadcasts a recorded transaction, and returns the node's own error.
func (f *follower) send(ctx context.Context, tx *types.Transaction) error {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	if err := f.client.SendTransaction(ctx, tx); err != nil && !mentions(err, "already known", "known transaction", "already imported", "alreadyknown") {
		return err
	}
	f.accepted = true
	f.nonces.sent(tx.Nonce(), time.Now())
	f.payment.Sent(tx.Hash().Hex())
	return nil
}

// follow waits until one of the transactions is mined, or none can be.
func (f *follower) follow(ctx context.Context, all attempts) (Outcome, error) {
	const op = "chain/operator.follow"
	defer f.nonces.mined(all[0].Nonce()) // or the wait ended: then the node knows the nonce
	waiting, cancel := context.WithTimeout(ctx, mineTimeout)
	defer cancel()
	tx, receipt, err := f.awaitWithReplacements(waiting, all, f.bump, f.pending)
	if err != nil {
		return Outcome{Pending: !errors.Is(err, errSuperseded)}, retryable(op, err)
	}
	out := Outcome{Cost: tx.Cost(), Transaction: tx.Hash().Hex(), Block: receipt.BlockNumber.Uint64()}
	if receipt.EffectiveGasPrice != nil {
		out.Cost = new(big.Int).Mul(receipt.EffectiveGasPrice, new(big.Int).SetUint64(receipt.GasUsed))
	}
	switch {
	case receipt.Status != types.ReceiptStatusSuccessful:
		return out, f.reverted(ctx, tx, receipt)
	case len(receipt.Logs) == 0 && *tx.To() != common.Address(chains.Factory()): // all our calls emit events
		return out, fault.New(op, fault.Unavailable, "transaction %s had no effect: a reorg removed its contract", tx.Hash())
	}
	return out, nil
}

// bump records and sends a replacement. Once recorded it counts as an attempt, whatever the node answers.
func (f *follower) bump(ctx context.Context, all attempts) (*types.Transaction, error) {
	if len(all) >= maxAttempts {
		return nil, fault.New("chain/operator.bump", fault.Conflict, "its fees were raised %d times: waiting for lower fees", maxAttempts-1)
	}
	tx, err := f.signReplacement(ctx, all[len(all)-1])
	if err != nil {
		return nil, err
	}
	if err := f.record(tx); err != nil {
		return nil, err
	}
	_ = f.send(ctx, tx) // pending sends it again
	return tx, nil
}

// pending runs while no transaction has a receipt. It notices when the nonce is gone, and sends the
// transactions again if the node may not have them.
func (f *follower) pending(ctx context.Context, all attempts) error {
	const op = "chain/operator.pending"
	if f.polls++; f.accepted && f.superseded == 0 && f.polls%resendPolls != 0 {
		return nil
	}
	from, err := types.Sender(signerOf(f.chain), all[0]) // the operator may have changed the key since
	if err != nil {
		return fault.As(op, fault.Corrupt, err)
	}
	if f.nonceUsed(ctx, from, all[0].Nonce()) {
		if f.superseded++; f.superseded >= supersededPolls {
			return fault.New(op, fault.Unavailable, "transaction %s was not mined: %w", all[0].Hash(), errSuperseded)
		}
		return nil
	}
	f.superseded = 0
	for _, tx := range slices.Backward(all) {
		if err = f.send(ctx, tx); err == nil {
			return nil
		}
	}
	if mentions(err, "insufficient funds") { // waiting is pointless, but another node may still have it
		return callError(op, "sending", err)
	}
	return nil
}

func (f *follower) nonceUsed(ctx context.Context, from common.Address, nonce uint64) bool {
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	next, err := f.client.NonceAt(ctx, from, nil)
	return err == nil && next > nonce
}

// isRejection reports whether the first broadcast of a transaction certainly failed. After a timeout
// or a proxy's error the node may have it. "Nonce too low" may answer a proxy's own retry.
func isRejection(err error) bool {
	if link, ok := errors.AsType[*net.OpError](err); ok {
		return link.Op == "dial"
	}
	if status, ok := errors.AsType[rpc.HTTPError](err); ok {
		return status.StatusCode < http.StatusInternalServerError && status.StatusCode != http.StatusRequestTimeout
	}
	answer, ok := errors.AsType[rpc.Error](err)
	if !ok {
		return false
	}
	if mentions(err, "insufficient funds", "underpriced") {
		return true
	}
	return answer.ErrorCode() != codeInternal &&
		!mentions(err, "nonce", "already", "timeout", "timed out", "deadline", "upstream", "internal", "unavailable", "connection")
}

// mentions reports whether an error's text has one of some lower-case phrases. Nodes share one error
// code for all of them.
func mentions(err error, phrases ...string) bool {
	text := strings.ToLower(err.Error())
	return slices.ContainsFunc(phrases, func(p string) bool { return strings.Contains(text, p) })
}
