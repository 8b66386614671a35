package watcher

import (
	"context"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/index"
	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node"
)

// indexCache is smaller than the default: queries are spread over the whole index, so that
// caching helps little.
const indexCache = 16 << 20

// indexHolders builds an index of the holders on each chain. The indexes have their own database.
// It can be deleted, because they can read everything from the chain again. An index that fails
// does not stop the node, because no decision depends on it.
func indexHolders(b *node.Base, parts *node.Parts, watchers []*watch.Watcher) (*index.Set, error) {
	db, err := b.OpenDB(parts, "index", kv.Config{CacheBytes: indexCache, CommitBytes: index.CommitBytes})
	if err != nil {
		return nil, err
	}
	metrics := index.NewMetrics(b.Metrics)
	var all []*index.Index
	for _, w := range watchers {
		c := w.Chain()
		x, err := index.New(index.Config{Chain: c, MaxBytes: uint64(b.Conf.Node.IndexBytes)}, w, db, b.Log, metrics)
		if err != nil {
			return nil, err
		}
		w.SeedReceivedTokens(x.ReceivedTokens)
		w.SetSeedTip(x.Tip)
		all = append(all, x)
		parts.AddService("index of "+c.String(), survive(x.Run, func(err error) {
			b.Log.Error("index stopped: delete the folder index and restart the node to rebuild it", zap.Stringer("chain", c), zap.Error(err))
		}))
	}
	return index.NewSet(b.ParseGate, all...), nil
}

// survive returns a service that reports its failure instead of stopping the node.
func survive(run func(context.Context) error, report func(error)) func(context.Context) error {
	return func(ctx context.Context) error {
		if err := run(ctx); err != nil {
			report(err)
		}
		<-ctx.Done()
		return nil
	}
}
