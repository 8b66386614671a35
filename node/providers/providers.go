// Package providers gives the roles of a node one pool of providers for each chain, so that the watcher and the
// payments keep to the same budgets and circuit breakers. It is apart from node, which edges link without go-ethereum.
package providers

import (
	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/rpc/provider"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/node"
)

// shared is what a node has once.
type shared struct {
	calls   *rpc.Metrics
	metrics *provider.Metrics
	pools   map[model.ChainID]*provider.Pool
}

// Pool returns the node's pool for a chain. The first role that asks for it runs it, among its parts.
func Pool(b *node.Base, parts *node.Parts, c chains.Chain) (*provider.Pool, error) {
	s := node.Shared(b, func() *shared {
		return &shared{rpc.NewMetrics(b.Metrics), provider.NewMetrics(b.Metrics), map[model.ChainID]*provider.Pool{}}
	})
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
