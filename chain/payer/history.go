package payer

import (
	"context"
	"errors"
	"slices"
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

// usualRange is a number of blocks that most providers search. Others allow a few hundred, or ten.
const usualRange = 9_000

// History searches the logs of a collection, from the transaction that deployed it up to a block.
func (p *Payer) History(ctx context.Context, pass model.Address, deployment string, at model.BlockRef) (model.PassHistory, error) {
	var receipt struct{ BlockNumber hexutil.Uint64 }
	if deployment != "" {
		err := p.cfg.Providers.Do(ctx, func(c provider.Client) error {
			err := c.Ask(ctx, &receipt, "eth_getTransactionReceipt", deployment)
			if rpc.IsAnswer(err) && !rpc.IsRefused(err) { // nodes drop old transactions from their index
				return nil
			}
			return err
		})
		if err != nil {
			return model.PassHistory{}, err
		}
	}
	since := min(uint64(receipt.BlockNumber), at.Number)
	burns, err := p.transfers(ctx, pass, since, at.Number, nil, common.Hash{})
	if err != nil {
		return model.PassHistory{}, err
	}
	out := model.PassHistory{Since: since, Burnt: map[string]bool{}}
	for _, l := range burns {
		out.Burnt[common.Hash(l.Topics[3]).Big().String()] = true
	}
	return out, nil
}

// Recipient returns the wallet that a pass was last minted to, even if it was sold or burnt since, and the zero
// address if it was never minted. If the provider's logs do not reach back far enough, it returns the current owner.
func (p *Payer) Recipient(ctx context.Context, t model.PassAt, since uint64) (model.Wallet, error) {
	id, err := operator.TokenID(t.ID)
	if err != nil {
		return model.Wallet{}, err
	}
	owner, err := p.call(ctx, t.Block, t.Contract, bindings.NewAccessPass().PackOwnerOf(id))
	if err != nil && fault.KindOf(err) != fault.Conflict {
		return model.Wallet{}, err
	}
	mints, err := p.transfers(ctx, t.Contract, since, t.Block.Number, common.Hash{}, nil, common.BigToHash(id))
	if err != nil || len(mints) == 0 {
		return model.Wallet(common.BytesToAddress(owner)), err
	}
	return model.Wallet(common.BytesToAddress(mints[len(mints)-1].Topics[2][:])), nil
}

// transfers returns the Transfer events with some senders, recipients and ids; nil stands for any. It searches as many
// of the blocks before head as the provider allows.
func (p *Payer) transfers(ctx context.Context, pass model.Address, since, head uint64, filter ...any) (logs []rpc.Log, err error) {
	topics := append([]any{crypto.Keccak256Hash([]byte("Transfer(address,address,uint256)"))}, filter...)
	all := head - min(head, since)
	for _, blocks := range []uint64{all, usualRange, 400, 5} {
		if blocks > all || p.wasTooLong(blocks) {
			continue
		}
		query := map[string]any{"address": pass, "topics": topics,
			"fromBlock": hexutil.Uint64(head - blocks), "toBlock": hexutil.Uint64(head)}
		tooLong := false
		err = p.cfg.Providers.Do(ctx, func(c provider.Client) (err error) {
			logs, err = c.QueryLogs(rpc.WithCostly(ctx), query)
			// Providers refuse a range in all kinds of words. A node of one's own tries, and takes too long.
			refused := rpc.IsAnswer(err) && !rpc.IsRefused(err) && !rpc.IsBehind(err)
			timedOut := errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil && blocks > usualRange
			tooLong = refused || timedOut
			if tooLong {
				return nil
			}
			return err
		})
		switch {
		case err != nil:
			return nil, err
		case tooLong:
			p.noteTooLong(blocks)
		case slices.ContainsFunc(logs, func(l rpc.Log) bool { return len(l.Topics) != 4 }):
			return nil, fault.New("chain/payer.transfers", fault.Unavailable, "the provider returned a Transfer event without 4 topics")
		default:
			return logs, nil
		}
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
