package watch

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
)

// readSpan journals the events from the tip to a block, and replaces the window by one that ends with that block.
func (w *Watcher) readSpan(ctx context.Context, n Node, to uint64, head rpc.Header, at time.Time) error {
	tip := w.canonical.tip()
	last, recent := head, min(w.recentBlocks(at), to-tip.Number-1)
	if to != head.Number {
		headers, err := n.Headers(ctx, []uint64{to})
		if err != nil {
			return err
		}
		last, recent = headers[0], 0
	}

	watched, version := w.filter()
	filter := w.withShared(watched)
	logs, window, err := logsAfter(ctx, n, tip, last, recent, filter)
	if err != nil {
		return err
	}

	base, above := window[0], window[1:]
	split, _ := slices.BinarySearchFunc(logs, base.Number+1, func(l rpc.Log, n uint64) int { return cmp.Compare(l.BlockNumber, n) })
	logsAbove, err := logsByBlock(logs[split:], above)
	if err != nil {
		return err
	}
	w.cacheGap(tip, base, filter, logs[:split])
	w.cacheLogs(blockHashes(above), filter, logsAbove)

	out := update{add: []block{baseBlock(base)}}
	for h, ofBlock := range rpc.ByBlock(matchingLogs(logs[:split], watched)) {
		out.rows = append(out.rows, changeRows(w.chain.ID, w.newBlock(h, ofBlock, watched), false, "")...)
	}
	for i, h := range above {
		b := w.newBlock(h, matchingLogs(logsAbove[i], watched), watched)
		out.add = append(out.add, b)
		out.rows = append(out.rows, changeRows(w.chain.ID, b, false, "")...)
	}
	return w.commitSpan(out, version, at)
}

// logsAfter returns the logs above one block up to another, in order. It also returns that last block, preceded by so
// many ancestors. Ranges are requested by number, so they count only if both blocks are still canonical afterwards.
func logsAfter(ctx context.Context, n Node, after, last rpc.Header, ancestors uint64, f rpc.Filter) ([]rpc.Log, []rpc.Header, error) {
	span := rpc.Span{From: after.Number + 1, To: last.Number, Filter: f, Headers: []uint64{after.Number}}
	for number := last.Number - ancestors; number < last.Number; number++ {
		span.Headers = append(span.Headers, number)
	}
	got, err := rpc.ReadSpan(ctx, n, span)
	if err != nil {
		return nil, nil, err
	}

	newest := append(got.Headers[1:], got.Last)
	switch {
	case got.Headers[0].Hash != after.Hash:
		return nil, nil, errReplaced
	case got.Last.Hash != last.Hash || !extends(newest[0], newest[1:]):
		return nil, nil, errInconsistent // a reorg during the read
	}

	slices.SortStableFunc(got.Logs, func(a, b rpc.Log) int {
		return cmp.Or(cmp.Compare(a.BlockNumber, b.BlockNumber), cmp.Compare(a.Index, b.Index))
	})
	previous := after.Number
	for h := range rpc.ByBlock(got.Logs) {
		isOutside := h.Number <= previous || h.Number > last.Number // or a second block of one number
		if isOutside || (h.Number >= newest[0].Number && h.Hash != newest[h.Number-newest[0].Number].Hash) {
			return nil, nil, errInconsistent
		}
		previous = h.Number
	}
	return got.Logs, newest, nil
}

// commitSpan replaces the window by the blocks that an update adds.
func (w *Watcher) commitSpan(out update, version uint64, at time.Time) error {
	w.mu.Lock()
	defer w.mu.Unlock()
	if version != w.version {
		return errFilterChanged
	}

	count := 0
	for _, r := range out.rows {
		count += len(r.changes)
	}
	if count > maxChanges {
		return fault.New("chain/watch.commitSpan", fault.TooLarge, "%d changes after block %d, limit %d",
			count, w.canonical.tip().Number, maxChanges)
	}

	out.remove = w.canonical.blocks
	return w.replaceWindow(out, at)
}
