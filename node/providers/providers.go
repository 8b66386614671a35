// Package providers gives the roles of a node one pool of providers for each chain, so that the watcher and the
// payments keep to the same budgets and circuit breakers. It is apart from node, which edges link without go-ethereum.
package providers

import (
	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/rpc/provider"
	"github.com/streamgate/streamgate/internal/conf"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node"
)

// shared is what a node has once.
type shared struct {
	calls   *rpc.Metrics
	metrics *provider.Metrics
	pools   map[model.ChainID]*provider.Pool
}

func sharedOf(b *node.Base) *shared {
	return node.Shared(b, func() *shared {
		return &shared{rpc.NewMetrics(b.Metrics), provider.NewMetrics(b.Metrics), map[model.ChainID]*provider.Pool{}}
	})
}

// Replacer returns a function that gives a chain's pool other providers, if the running node has such a pool. Call
// Replacer while the roles are built.
func Replacer(b *node.Base) func(conf.Chain) error {
	s := sharedOf(b)
	return func(c conf.Chain) error {
		pool := s.pools[c.ID]
		if pool == nil {
			return nil
		}

		all, err := chains.Providers(c.RPC)
		if err != nil {
			return err
		}
		return pool.Replace(all)
	}
}

// Pool returns the node's pool for a chain. The first role that asks for it runs it, among its parts.
func Pool(b *node.Base, parts *node.Parts, c chains.Chain) (*provider.Pool, error) {
	s := sharedOf(b)
	if pool := s.pools[c.ID]; pool != nil {
		return pool, nil
	}
	pool, err := provider.New(provider.Config{Chain: c, Dial: provider.Dialer(c, s.calls)}, b.Log, s.metrics)
	if err != nil {
		return nil, err
	}
	s.pools[c.ID] = pool
	parts.AddService("providers of "+c.String(), pool.Run)
	parts.AddCheck(pool.Check)
	return pool, nil
}
