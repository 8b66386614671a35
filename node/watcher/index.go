package watcher

import (
	"context"
	"time"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/chain/index"
	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/obs/health"
	"github.com/streamgate/streamgate/internal/storage/kv"
	"github.com/streamgate/streamgate/node"
)

// indexCache is smaller than the default: queries are spread over the whole index, so that
// caching helps little.
const indexCache = 16 << 20

// refusalLasts is how long a refused search for a wallet's tokens is reported.
const refusalLasts = 15 * time.Minute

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
		w.SetHints(b.TokensGiven)
		parts.AddCheck(func() []health.Reason { return searchReasons(w) })
		all = append(all, x)
		parts.AddService("index of "+c.String(), survive(x.Run, func(err error) {
			b.Log.Error("index stopped: delete the folder index and restart the node to rebuild it", zap.Stringer("chain", c), zap.Error(err))
		}))
	}
	return index.NewSet(b.ParseGate, all...), nil
}

// searchReasons warns that viewers were refused while the index lacked the past of a contract.
func searchReasons(w *watch.Watcher) []health.Reason {
	if time.Since(w.SearchRefusedAt()) > refusalLasts {
		return nil
	}
	return []health.Reason{{Code: "provider-ranges-short", Warning: true,
		Says: "some holders cannot watch until the past of " + w.Chain().String() + " is indexed, because the provider returns logs of few blocks at a time",
		Fix:  "Wait, or use a provider with longer ranges for a day"}}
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
