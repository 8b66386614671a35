package operator

import (
	"context"
	"math/big"
	"time"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Mint mints pass id for a wallet. The key needs the minter role. For this and the following
// methods, the error is NotFound if there is no such contract.
func (o *Operator) Mint(ctx context.Context, contract, to model.Address, id string) error {
	_, err := o.MintIn(ctx, contract, to, id)
	return err
}

// MintIn does the same as Mint, and returns the block.
func (o *Operator) MintIn(ctx context.Context, contract, to model.Address, id string) (model.BlockRef, error) {
	n, err := TokenID(id)
	if err != nil {
		return model.BlockRef{}, err
	}
	data, err := bindings.NewAccessPass().TryPackMint(common.Address(to), n)
	return o.transact(ctx, "operator.Mint", contract, data, err)
}

// Transfer transfers pass id from this key's account and returns the block.
func (o *Operator) Transfer(ctx context.Context, contract, to model.Address, id string) (model.BlockRef, error) {
	n, err := TokenID(id)
	if err != nil {
		return model.BlockRef{}, err
	}
	data, err := bindings.NewAccessPass().TryPackTransferFrom(common.Address(o.Address()), common.Address(to), n)
	if err != nil {
		return model.BlockRef{}, fault.As("chain/operator.Transfer", fault.Invalid, err)
	}
	receipt, err := o.invoke(ctx, contract, data)
	if err != nil {
		return model.BlockRef{}, err
	}
	return o.blockOf(ctx, receipt), nil
}

// OwnerOf returns the owner of pass id. The error is Conflict if there is none, and NotFound if
// there is no such contract.
func (o *Operator) OwnerOf(ctx context.Context, contract model.Address, id string) (model.Address, error) {
	n, err := TokenID(id)
	if err != nil {
		return model.Address{}, err
	}
	out, err := o.call(ctx, contract, bindings.NewAccessPass().PackOwnerOf(n))
	if err != nil {
		return model.Address{}, err
	}
	owner, err := bindings.NewAccessPass().UnpackOwnerOf(out)
	return model.Address(owner), fault.Wrap("chain/operator.OwnerOf", err)
}

// TokenID parses a decimal token id.
func TokenID(id string) (*big.Int, error) {
	n, ok := new(big.Int).SetString(id, 10)
	if !ok || n.Sign() < 0 || n.BitLen() > 256 {
		return nil, fault.At("chain/operator", fault.Invalid, "token_id", "token id %q: want a decimal number of at most 256 bits", id)
	}
	return n, nil
}

// Revoke burns pass id, regardless of its owner. The key needs the revoker role.
func (o *Operator) Revoke(ctx context.Context, contract model.Address, id string) (model.BlockRef, error) {
	n, err := TokenID(id)
	if err != nil {
		return model.BlockRef{}, err
	}
	data, err := bindings.NewAccessPass().TryPackRevoke(n)
	return o.transact(ctx, "operator.Revoke", contract, data, err)
}

// Lend makes a wallet the user of pass id until a time (ERC-4907) and returns the block. The key
// must own the pass.
func (o *Operator) Lend(ctx context.Context, contract, user model.Address, id string, until time.Time) (model.BlockRef, error) {
	n, err := TokenID(id)
	if err != nil {
		return model.BlockRef{}, err
	}
	data, err := bindings.NewAccessPass().TryPackSetUser(n, common.Address(user), unixSeconds(until))
	return o.transact(ctx, "operator.Lend", contract, data, err)
}

// MintUntil mints pass id for a wallet, with a subscription that ends at a time (ERC-5643). The
// key needs the minter role.
func (o *Operator) MintUntil(ctx context.Context, contract, to model.Address, id string, until time.Time) (model.BlockRef, error) {
	n, err := TokenID(id)
	if err != nil {
		return model.BlockRef{}, err
	}
	data, err := bindings.NewAccessPass().TryPackMintUntil(common.Address(to), n, unixSeconds(until))
	return o.transact(ctx, "operator.MintUntil", contract, data, err)
}

// Renew extends the subscription of pass id (ERC-5643). The key needs the renewer role.
func (o *Operator) Renew(ctx context.Context, contract model.Address, id string, by time.Duration) (model.BlockRef, error) {
	n, err := TokenID(id)
	if err != nil {
		return model.BlockRef{}, err
	}
	data, err := bindings.NewAccessPass().TryPackRenewSubscription(n, uint64(by/time.Second))
	return o.transact(ctx, "operator.Renew", contract, data, err)
}

// Cancel ends the subscription of pass id now. The key must own the pass.
func (o *Operator) Cancel(ctx context.Context, contract model.Address, id string) (model.BlockRef, error) {
	n, err := TokenID(id)
	if err != nil {
		return model.BlockRef{}, err
	}
	data, err := bindings.NewAccessPass().TryPackCancelSubscription(n)
	return o.transact(ctx, "operator.Cancel", contract, data, err)
}

// transact sends packed data and returns the block.
func (o *Operator) transact(ctx context.Context, op string, contract model.Address, data []byte, err error) (model.BlockRef, error) {
	if err != nil {
		return model.BlockRef{}, fault.As(op, fault.Invalid, err)
	}
	receipt, err := o.invoke(ctx, contract, data)
	if err != nil {
		return model.BlockRef{}, err
	}
	return o.blockOf(ctx, receipt), nil
}

// unixSeconds returns a time as contracts store it, never negative.
func unixSeconds(t time.Time) uint64 { return uint64(max(t.Unix(), 0)) }
