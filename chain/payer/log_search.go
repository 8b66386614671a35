package payer

import (
	"context"
	"errors"
	"slices"
	"time"

	"github.com/ethereum/go-ethereum/common"
	"github.com/ethereum/go-ethereum/common/hexutil"
	"github.com/ethereum/go-ethereum/crypto"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/rpc/provider"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// rememberRange is how long a range of blocks is not searched again after a refusal. It is short, because the refusal
// may have had another cause.
const rememberRange = time.Minute

// usualRange is a number of blocks that most providers search. The free plans of Alchemy and QuickNode allow 10 and 5.
const usualRange = 9_000

// errTooLong means that a provider does not search a range of blocks.
var errTooLong = errors.New("the range is too long")

// search asks for an event with three indexed fields.
type search struct {
	pass        model.Address // zero for all contracts
	event       common.Hash
	since, head uint64
	filter      []any // those fields; nil stands for any
	maxPieces   int
	endsAt      func(rpc.Log) bool // reports whether nothing older is needed; may be nil
}

// transfers is searchLogs for Transfer events, whose fields are the sender, the recipient and the id.
func (p *Payer) transfers(ctx context.Context, s search) (logs []rpc.Log, reached uint64, _ error) {
	s.event = crypto.Keccak256Hash([]byte("Transfer(address,address,uint256)"))
	return p.searchLogs(ctx, s)
}

// searchLogs searches backwards from the head, in pieces that the provider accepts. It returns the events, oldest first,
// and the first block that it has covered.
func (p *Payer) searchLogs(ctx context.Context, s search) (logs []rpc.Log, reached uint64, _ error) {
	reached = s.head + 1
	widths := []uint64{reached, usualRange, 2_000, 400, 50, 10, 5}
	for pieces := 0; reached > s.since && pieces < s.maxPieces && len(widths) > 0; {
		blocks := min(widths[0], reached-s.since)
		older, err := p.searchPiece(ctx, s, reached-blocks, reached-1)
		if errors.Is(err, errTooLong) {
			widths = slices.DeleteFunc(widths, func(width uint64) bool { return width >= blocks })
			continue
		}
		if err != nil {
			return nil, 0, err
		}

		pieces++
		reached -= blocks
		logs = append(older, logs...)
		if s.endsAt != nil && slices.ContainsFunc(older, s.endsAt) {
			break
		}
	}
	return logs, reached, nil
}

// searchPiece makes one request. Its range includes both ends.
func (p *Payer) searchPiece(ctx context.Context, s search, from, to uint64) (logs []rpc.Log, err error) {
	blocks := to - from + 1
	if p.wasTooLong(blocks) {
		return nil, errTooLong
	}

	topics := append([]any{s.event}, s.filter...)
	query := map[string]any{"topics": topics, "fromBlock": hexutil.Uint64(from), "toBlock": hexutil.Uint64(to)}
	if !s.pass.IsZero() {
		query["address"] = s.pass
	}

	tooLong := false
	err = p.cfg.Providers.Do(ctx, func(c provider.Client) (err error) {
		logs, err = c.QueryLogs(rpc.WithCostly(ctx), query)
		// Providers refuse a range in all kinds of words. A node of one's own tries, and takes too long.
		// Only the newest piece can be beyond the head of a node that lags: older blocks are missing for good.
		isBehind := rpc.IsBehind(err) && to == s.head
		refused := rpc.IsAnswer(err) && !rpc.IsRefused(err) && !isBehind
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
		// Older blocks may be pruned instead, and some providers refuse any search without an address.
		if to == s.head && !s.pass.IsZero() {
			p.noteTooLong(blocks)
		}
		return nil, errTooLong
	case slices.ContainsFunc(logs, func(l rpc.Log) bool { return len(l.Topics) != 4 }):
		return nil, fault.New("chain/payer.searchLogs", fault.Unavailable, "the provider returned an event without 4 topics")
	}
	return logs, nil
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
