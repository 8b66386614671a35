package operator

import (
	"context"
	"math/big"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"

	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Gas limits of transactions that this key pays for others.
const (
	maxDeployGas = 6_000_000 // a collection takes some 3 million
	maxMintGas   = 500_000   // some chains count the cost of their data as gas
)

// Payment has the callbacks of a transaction that this key pays for others. Both are required.
type Payment struct {
	// Record gets each signed transaction, replacements too, and its highest cost in wei. It must
	// store them durably, for Resume. If it returns an error, the transaction is not sent.
	Record func(signed []byte, maxCost *big.Int) error
	// Sent gets the hash of a transaction that the node has accepted.
	Sent func(transaction string)
}

// Outcome is what became of a payment. It is valid even if an error comes with it. The zero value
// means that nothing was mined, and nothing that was recorded ever will be.
type Outcome struct {
	Pending     bool     // a recorded transaction may still be mined: call Resume
	Cost        *big.Int // in wei; nil unless a transaction was mined
	Transaction string
	Block       uint64
}

// pay records a transaction, sends it and waits for its block. The error is Conflict only if the
// contract refuses the call or it needs too much gas; a retry may fix any other.
func (o *Operator) pay(ctx context.Context, op string, to common.Address, data []byte, maxGas uint64, p Payment) (Outcome, error) {
	f := &follower{Operator: o, payment: p}
	var final error
	tx, err := o.submit(ctx, &to, data, func(ctx context.Context, tx *types.Transaction) error {
		if tx.Gas() > maxGas {
			final = fault.New(op, fault.Conflict, "the transaction needs %d gas, limit %d", tx.Gas(), maxGas)
			return final
		}
		if err := f.record(tx); err != nil {
			return err
		}
		if err := f.send(ctx, tx); isRejection(err) {
			return callError(op, "sending", err)
		}
		return nil // the node has it, or may have it
	})
	switch {
	case err == nil:
		return f.follow(ctx, attempts{tx})
	case final == nil && fault.KindOf(err) == fault.Conflict && !mentions(err, "the contract refused", "revert"): // the node or its pool refused
		return Outcome{}, fault.New(op, fault.Unavailable, "%s", fault.Detail(err))
	}
	return Outcome{}, fault.Wrap(op, err)
}

// PayForDeployment deploys creation code at AddressOf(salt, code). If the contract exists, nothing is sent.
func (o *Operator) PayForDeployment(ctx context.Context, salt model.Hash, code []byte, p Payment) (Outcome, error) {
	const op = "chain/operator.PayForDeployment"
	there, err := o.settledCodeAt(ctx, common.Address(AddressOf(salt, code)))
	if err != nil || len(there) > 0 {
		return Outcome{}, retryable(op, err)
	}
	if has, err := o.hasFactory(ctx); err != nil {
		return Outcome{}, retryable(op, err)
	} else if !has {
		return Outcome{}, fault.New(op, fault.Unsupported, "chain %d has no CREATE2 deployer: choose another chain", o.chain)
	}
	return o.pay(ctx, op, common.Address(chains.Factory()), append(salt[:], code...), maxDeployGas, p)
}

// retryable marks a provider's failure to answer a read as Unavailable: it says nothing about the contract.
func retryable(op string, err error) error {
	if err == nil || fault.KindOf(err) == fault.Unavailable {
		return err
	}
	return fault.New(op, fault.Unavailable, "%s", fault.Detail(err))
}
