// Package watcher builds the watcher role: it follows the configured chains, pushes changes of
// ownership to the edges, and decides who may watch.
package watcher

import (
	"context"

	"github.com/streamgate/streamgate/actors/query/decide"
	"github.com/streamgate/streamgate/actors/query/holders"
	"github.com/streamgate/streamgate/chain/chains"
	"github.com/streamgate/streamgate/chain/entitlement"
	"github.com/streamgate/streamgate/chain/entitlement/verdict"
	"github.com/streamgate/streamgate/chain/login/erc1271"
	"github.com/streamgate/streamgate/chain/rpc/gas"
	"github.com/streamgate/streamgate/chain/rpc/provider"
	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/security/receipt"
	"github.com/streamgate/streamgate/node"
	"github.com/streamgate/streamgate/node/providers"
	"github.com/streamgate/streamgate/node/watcher/follow"
)

// Build builds the watcher role.
func Build(_ context.Context, b *node.Base) (node.Parts, error) {
	var parts node.Parts
	followed, err := followChains(b, &parts)
	if err != nil {
		return parts, err
	}
	var watchers []*watch.Watcher
	var loginChains []erc1271.Chain
	for _, c := range followed {
		watchers = append(watchers, c.Watcher)
		loginChains = append(loginChains, c)
	}

	reader, err := entitlement.New(watchers...)
	if err != nil {
		return parts, err
	}
	indexes, err := indexHolders(b, &parts, watchers)
	if err != nil {
		return parts, err
	}
	indexes.DecideWith(reader)
	queries := holders.NewService(b.Kit, indexes, b.Log)
	queries.Named.Origins, queries.Named.Set = b.Members, map[model.ChainID]func(map[model.Address]bool){}
	queries.Wake = map[model.ChainID]func(){}
	queries.Know = indexes.Know
	for _, w := range followed {
		queries.Wake[w.Chain().ID] = w.Wake
		queries.Named.Set[w.Chain().ID] = func(contracts map[model.Address]bool) {
			w.Actor.SetNamed(contracts)
			indexes.SetNamed(w.Chain().ID, contracts)
		}
	}
	parts.AddService("holder queries", queries.Run)

	logins, err := erc1271.New(decide.NewVoucherReporter(b.Asker, b.Members), b.Log, erc1271.NewMetrics(b.Metrics), loginChains...)
	if err != nil {
		return parts, err
	}
	parts.AddService("contract login checks", logins.Run)
	parts.AddService("contract logins", decide.NewLoginService(b.Kit, logins).Run)

	signer, err := receipt.NewSigner(b.Conf.Node.Name, b.Certs.Current)
	if err != nil {
		return parts, err
	}
	decider := &verdict.Decider{Parse: b.ParseGate, Reader: reader, Signer: signer, Logins: logins, Index: indexes}
	answers := decide.NewService(b.Kit, decider, b.Log, decide.NewMetrics(b.Metrics))
	for i := range parts.Feeds {
		parts.Feeds[i].Affected, parts.Feeds[i].RefuseInAdvance = answers.Affected, answers.RefuseInAdvance
	}
	parts.AddService("decide", answers.Run)
	parts.AddService("refusal details", decide.NewDescribeService(b.Kit, decider).Run)
	return parts, nil
}

// followChains builds the watcher of each chain, with its providers and its gas prices.
func followChains(b *node.Base, parts *node.Parts) ([]follow.Chain, error) {
	watches, prices := follow.NewMetrics(b.Metrics), gas.NewMetrics(b.Metrics)
	var out []follow.Chain
	for _, c := range b.Chains {
		pool, err := providers.Pool(b, parts, c)
		if err != nil {
			return nil, err
		}
		dial := func(ctx context.Context) (watch.Node, error) { return pool.Connect(ctx) }
		w, err := follow.New(watch.Config{Chain: c, Dial: dial}, b.DB.Bucket("chain_timing"), b.Kit, b.Log, watches)
		if err != nil {
			return nil, err
		}
		out = append(out, w)
		pool.Serve(w.Actor)
		parts.AddService("watcher of "+c.String(), w.Run)
		parts.Feeds = append(parts.Feeds, w.Actor.Feed())
		price, err := gas.New(gas.Config{Chain: c, Resting: w.Resting,
			Dial: func(ctx context.Context, _ chains.Provider) (gas.Source, error) { return pool.Dial(ctx) }}, b.Log, prices)
		if err != nil {
			return nil, err
		}
		parts.AddService("gas of "+c.String(), price.Run)
		parts.AddCheck(price.Check)
		parts.Chains = append(parts.Chains, node.ChainView{Chain: c, Watches: true,
			Status: func() model.ChainStatus { return status(w, price, pool) }})
	}
	return out, nil
}

// status returns the state of a chain as this watcher sees it.
func status(w follow.Chain, g *gas.Monitor, p *provider.Pool) model.ChainStatus {
	s := node.Seen(w.Chain().ID, model.BlockRef{}, 0, false)
	if v := w.View(); v != nil {
		s = node.Seen(w.Chain().ID, v.Head, v.Age, true)
		s.Resting = v.RestsOnSchedule()
	}
	s.Gas, s.Providers, s.Finalized, s.Quorum = g.Status(), p.Status(), p.Finalized(), w.Chain().Quorum
	s.BlockTime = w.Chain().MeasuredBlockTime()
	return s
}
