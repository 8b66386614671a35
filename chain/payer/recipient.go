package payer

import (
	"context"
	"errors"
	"math"
	"math/big"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/operator"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/rpc/provider"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// rememberRange is how long a range of blocks is not searched again after a refusal. It is short, because the refusal
// may have had another cause.
const rememberRange = time.Minute

// Recipient returns the wallet that a pass was last minted to, even if it was sold or burnt since, and the zero
// address if it was never minted. If the provider's logs do not reach back far enough, it returns the current owner.
func (p *Payer) Recipient(ctx context.Context, t model.PassAt) (model.Wallet, error) {
	id, err := operator.TokenID(t.ID)
	if err != nil {
		return model.Wallet{}, err
	}
	owner, err := p.call(ctx, t.Block, t.Contract, bindings.NewAccessPass().PackOwnerOf(id))
	if err != nil && fault.KindOf(err) != fault.Conflict {
		return model.Wallet{}, err
	}
	mints, err := p.mintsOf(ctx, t, id)
	if err != nil || len(mints) == 0 {
		return model.Wallet(common.BytesToAddress(owner)), err
	}
	topics := mints[len(mints)-1].Topics
	if len(topics) != 4 {
		return model.Wallet{}, fault.New("chain/payer.Recipient", fault.Unavailable,
			"the provider returned a Transfer event with %d topics, want 4", len(topics))
	}
	return model.Wallet(common.BytesToAddress(topics[2][:])), nil
}

// mintsOf returns the Transfer events that minted a pass, from as many recent blocks as the provider allows.
func (p *Payer) mintsOf(ctx context.Context, t model.PassAt, id *big.Int) (mints []rpc.Log, err error) {
	transfer := crypto.Keccak256Hash([]byte("Transfer(address,address,uint256)"))
	topics := []any{transfer, common.Hash{}, nil, common.BigToHash(id)}
	head := t.Block.Number
	for _, blocks := range []uint64{math.MaxUint64, 9_000, 400, 5} { // all, or below the common limits of providers
		if p.wasTooLong(blocks) {
			continue
		}
		query := map[string]any{"address": t.Contract, "topics": topics,
			"fromBlock": hexutil.Uint64(head - min(head, blocks)), "toBlock": hexutil.Uint64(head)}
		tooLong := false
		err = p.cfg.Providers.Do(ctx, func(c provider.Client) (err error) {
			mints, err = c.QueryLogs(rpc.WithCostly(ctx), query)
			// Providers refuse a range in all kinds of words. A node of one's own tries, and takes too long.
			refused := rpc.IsAnswer(err) && !rpc.IsRefused(err) && !rpc.IsBehind(err)
			timedOut := errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil && blocks == math.MaxUint64
			tooLong = refused || timedOut
			if tooLong {
				return nil
			}
			return err
		})
		if err != nil || !tooLong {
			return mints, err
		}
		p.noteTooLong(blocks)
	}
	return nil, nil
}

// wasTooLong reports whether a provider has lately refused a search of so many blocks.
func (p *Payer) wasTooLong(blocks uint64) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	return blocks >= p.tooLong && time.Since(p.tooLongAt) < rememberRange
}

func (p *Payer) noteTooLong(blocks uint64) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.tooLong, p.tooLongAt = blocks, time.Now()
}
