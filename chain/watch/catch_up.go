package watch

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
)

const (
	// maxGap is the largest number of missed blocks that are read. Beyond it, a reset is cheaper
	// and just as correct.
	maxGap = 50_000
	// Providers accept ranges of 5 to 10,000 blocks; the size adapts to what succeeds.
	firstRange = 1_000
	maxRange   = 10_000
)

// catchUp reads the events of a gap longer than the window in ranges, up to some blocks below the
// head. From there on sync follows the blocks one by one.
func (w *Watcher) catchUp(ctx context.Context, n Node, head rpc.Header, at time.Time) error {
	back, err := w.staleBlocks(ctx, n)
	if err != nil {
		return err
	}
	switch tip := w.canonical.tip(); {
	case back < 0:
		return w.reset(ctx, n, head, at, "reorg deeper than the window, found after a gap")
	case head.Number-tip.Number > maxGap:
		return w.reset(ctx, n, head, at, "gap too long to backfill")
	case back > 0:
		return w.commitBlocks(nil, back, nil, 0, at)
	}
	target := w.windowStart(head.Number)
	w.log.Info("backfilling missed blocks", zap.Uint64("from", w.canonical.tip().Number+1), zap.Uint64("to", target))
	for size := uint64(firstRange); w.canonical.tip().Number < target; {
		to := min(w.canonical.tip().Number+size, target)
		switch err := w.readRange(ctx, n, to, at); {
		case err == nil:
			size = min(2*size, maxRange)
		case size == 1 && fault.KindOf(err) == fault.TooLarge:
			return w.reset(ctx, n, head, at, "too many changes in one block")
		case ctx.Err() != nil || size == 1 || errors.Is(err, errInconsistent):
			return fault.As("chain/watch.catchUp", fault.Unavailable, err)
		default:
			size = (min(size, to-w.canonical.tip().Number) + 1) / 2
		}
	}
	return nil
}

// staleBlocks counts our newest blocks that are no longer canonical; -1 if that is the whole
// window.
func (w *Watcher) staleBlocks(ctx context.Context, n Node) (int, error) {
	ours := w.canonical.blocks
	for upper := len(ours); upper > 0; {
		lower := max(0, upper-stepBlocks)
		theirs, err := n.Headers(ctx, blockNumbers(ours[lower].Number, ours[upper-1].Number))
		if err != nil {
			return 0, err
		}
		for i := upper - 1; i >= lower; i-- {
			if theirs[i-lower].Hash == ours[i].Hash {
				return len(ours) - 1 - i, nil
			}
		}
		upper = lower
	}
	return -1, nil
}

// readRange reads the events from the tip to a block and makes that block the only one of the
// window. A range is requested by number, so it counts only if the last block's hash is the same
// before and after, and our tip is still canonical.
func (w *Watcher) readRange(ctx context.Context, n Node, to uint64, at time.Time) error {
	tip := w.canonical.tip()
	for {
		filter, version := w.filter()
		before, err := n.Headers(ctx, []uint64{to})
		if err != nil {
			return err
		}
		var logs []rpc.Log
		if len(filter.Contracts) > 0 {
			if logs, err = n.LogsIn(ctx, tip.Number+1, to, filter); err != nil {
				return err
			}
		}
		after, err := n.Headers(ctx, []uint64{tip.Number, to})
		if err != nil {
			return err
		}
		if after[0].Hash != tip.Hash || after[1].Hash != before[0].Hash {
			return errInconsistent // a reorg during the read: try again
		}
		changes, err := w.rowsOfRange(logs, tip.Number, to)
		if err != nil {
			return err
		}
		if err := w.commitRange(after[1], changes, version, at); !errors.Is(err, errFilterChanged) {
			return err
		}
	}
}

// rowsOfRange groups the logs of a range by block. The blocks' times are unknown.
func (w *Watcher) rowsOfRange(logs []rpc.Log, above, to uint64) ([]changeRow, error) {
	slices.SortStableFunc(logs, func(a, b rpc.Log) int { return cmp.Compare(a.BlockNumber, b.BlockNumber) })
	var rows []changeRow
	for len(logs) > 0 {
		h := rpc.Header{Number: logs[0].BlockNumber, Hash: logs[0].BlockHash}
		n := 0
		for n < len(logs) && logs[n].BlockHash == h.Hash {
			n++
		}
		if h.Number <= above || h.Number > to {
			return nil, errInconsistent // outside the range, or two blocks of one number
		}
		above = h.Number
		rows = append(rows, changeRows(w.chain.ID, block{Header: h, changes: decodeLogs(w.chain.ID, h, logs[:n])}, false, "")...)
		logs = logs[n:]
	}
	return rows, nil
}

// commitRange replaces the window by the range's last block.
func (w *Watcher) commitRange(last rpc.Header, rows []changeRow, version uint64, at time.Time) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if version != w.version {
		return errFilterChanged
	}
	out := update{remove: w.canonical.blocks, add: []block{baseBlock(last)}, rows: rows}
	count := 0
	for _, r := range rows {
		count += len(r.changes)
	}
	if count > maxChanges {
		return fault.New("chain/watch.commitRange", fault.TooLarge, "%d changes up to block %d, limit %d", count, last.Number, maxChanges)
	}
	return w.replaceWindow(out, at)
}
