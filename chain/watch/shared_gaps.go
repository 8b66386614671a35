package watch

import (
	"context"
	"errors"
	"slices"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// The index needs the logs of a gap moments after the watcher. One query serves both.

// cachedGap holds the logs above one block, up to another.
type cachedGap struct {
	after, last model.Hash
	cachedLogs
}

// ShareGaps adds contracts to the queries for gaps, so that LogsBetween needs no call for them. Do not change the list.
func (w *Watcher) ShareGaps(contracts []model.Address) { w.shared.Store(&contracts) }

// withShared adds the contracts of ShareGaps to a filter.
func (w *Watcher) withShared(f rpc.Filter) rpc.Filter {
	if shared := w.shared.Load(); shared != nil {
		all := slices.Concat(f.Contracts, *shared)
		slices.SortFunc(all, func(a, b model.Address) int { return slices.Compare(a[:], b[:]) })
		f.Contracts = slices.Compact(all)
	}
	return f
}

func (w *Watcher) cacheGap(after, last rpc.Header, f rpc.Filter, logs []rpc.Log) {
	if len(logs) <= maxCachedLogs {
		w.lastGap.Store(&cachedGap{after.Hash, last.Hash, cachedLogs{f, logs}})
	}
}

// LogsBetween returns the matching logs above one block, up to and including a later one, in order. The error is
// Conflict if the first block is no longer canonical, and TooLarge if there are too many logs.
func (w *Watcher) LogsBetween(ctx context.Context, after, last rpc.Header, f rpc.Filter) ([]rpc.Log, error) {
	const op = "chain/watch.LogsBetween"
	if gap := w.lastGap.Load(); gap != nil && gap.after == after.Hash && gap.last == last.Hash && covers(gap.filter, f) {
		return matchingLogs(gap.logs, f), nil
	}

	n, err := w.provider()
	if err != nil {
		return nil, err
	}
	logs, _, err := logsAfter(ctx, n, after, last, 0, f)
	if errors.Is(err, errReplaced) {
		return nil, fault.As(op, fault.Conflict, err)
	}
	return logs, fault.Wrap(op, err)
}
