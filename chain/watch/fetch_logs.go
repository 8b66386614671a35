package watch

import (
	"context"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// maxLogsByHash is the number of blocks up to which logs are requested by hash, one call each.
// More are requested as a range: the budget is 25 calls a second, and a window has up to 4,096
// blocks.
const maxLogsByHash = 2

// logsOf reads the logs of consecutive blocks, oldest first, in few calls. It skips the blocks at both ends whose blooms
// rule them out.
func (w *Watcher) logsOf(ctx context.Context, n Node, blocks []rpc.Header, f rpc.Filter) ([][]rpc.Log, error) {
	first, end := 0, len(blocks)
	for first < end && !w.mayHaveLogs(blocks[first], f) {
		first++
	}
	for first < end && !w.mayHaveLogs(blocks[end-1], f) {
		end--
	}

	out := make([][]rpc.Log, len(blocks))
	if first == end {
		return out, nil
	}
	logs, err := logsInRange(ctx, n, blocks[first:end], f)
	copy(out[first:], logs)
	return out, err
}

// logsInRange reads a range, or its halves if the provider refuses that many blocks.
func logsInRange(ctx context.Context, n Node, blocks []rpc.Header, f rpc.Filter) ([][]rpc.Log, error) {
	if len(blocks) <= maxLogsByHash {
		return n.LogsOf(ctx, blockHashes(blocks), f)
	}
	last := blocks[len(blocks)-1]
	got, err := rpc.ReadSpan(ctx, n, rpc.Span{From: blocks[0].Number, To: last.Number, Filter: f})
	switch {
	case err == nil && got.Last.Hash != last.Hash: // a range is requested by number, and may be of another branch
		return nil, errInconsistent
	case err == nil:
		return logsByBlock(got.Logs, blocks)
	case ctx.Err() != nil || rpc.IsRefused(err) || rpc.IsBlockMissing(err):
		return nil, err
	}
	half := len(blocks) / 2
	first, err := logsInRange(ctx, n, blocks[:half], f)
	if err != nil {
		return nil, err
	}
	second, err := logsInRange(ctx, n, blocks[half:], f)
	return append(first, second...), err
}

// logsByBlock groups logs by block.
func logsByBlock(logs []rpc.Log, blocks []rpc.Header) ([][]rpc.Log, error) {
	out := make([][]rpc.Log, len(blocks))
	for _, l := range logs {
		i := l.BlockNumber - blocks[0].Number
		if l.BlockNumber < blocks[0].Number || i >= uint64(len(blocks)) || blocks[i].Hash != l.BlockHash {
			return nil, fault.As("chain/watch.logsByBlock", fault.Unavailable, errInconsistent)
		}
		out[i] = append(out[i], l)
	}
	return out, nil
}

func blockHashes(blocks []rpc.Header) []model.Hash {
	out := make([]model.Hash, len(blocks))
	for i, h := range blocks {
		out[i] = h.Hash
	}
	return out
}
