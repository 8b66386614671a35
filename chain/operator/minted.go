package operator

import (
	"context"
	"math/big"

	"github.com/ethereum/go-ethereum"
	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/core/types"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Recipient returns the wallet that pass id was minted to, even if it was sold or burnt since, and
// the zero address if it was never minted. If the provider's logs do not reach back far enough, it
// returns the current owner.
func (o *Operator) Recipient(ctx context.Context, contract model.Address, id string) (model.Address, error) {
	const op = "chain/operator.Recipient"
	n, err := tokenID(id)
	if err != nil {
		return model.Address{}, err
	}
	owner, err := o.OwnerOf(ctx, contract, id)
	if err != nil && !mentions(err, "the contract refused", "revert") {
		return model.Address{}, retryable(op, err)
	}
	mints, err := o.mintsOf(ctx, common.Address(contract), n)
	if err != nil || len(mints) == 0 {
		return owner, retryable(op, err)
	}
	return model.Address(common.BytesToAddress(mints[len(mints)-1].Topics[2][:])), nil
}

// mintsOf returns the Transfer events that minted a token, from as many recent blocks as the provider allows.
func (o *Operator) mintsOf(ctx context.Context, contract common.Address, id *big.Int) ([]types.Log, error) {
	const op = "chain/operator.mintsOf"
	ctx, cancel := context.WithTimeout(ctx, callTimeout)
	defer cancel()
	head, err := o.client.BlockNumber(ctx)
	if err != nil {
		return nil, callError(op, "head", err)
	}
	transfer := crypto.Keccak256Hash([]byte("Transfer(address,address,uint256)"))
	for _, blocks := range []uint64{head, 9_000, 400, 5} { // below the common limits of providers
		asked, cancel := context.WithTimeout(ctx, callTimeout/4)
		logs, err := o.client.FilterLogs(asked, ethereum.FilterQuery{FromBlock: new(big.Int).SetUint64(head - min(head, blocks)),
			Addresses: []common.Address{contract}, Topics: [][]common.Hash{{transfer}, {{}}, nil, {common.BigToHash(id)}}})
		cancel()
		if err != nil {
			continue
		}
		for _, l := range logs {
			if len(l.Topics) != 4 {
				return nil, fault.New(op, fault.Unavailable, "the provider returned a Transfer event with %d topics, want 4", len(l.Topics))
			}
		}
		return logs, nil
	}
	return nil, fault.As(op, fault.Unavailable, ctx.Err())
}
