package origin

import (
	"context"
	"encoding/json"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/access/gatebuilder"
)

// buildBuilder makes the service behind the gate builder of the studio.
func (r *role) buildBuilder() (*gatebuilder.Finder, error) {
	var chains []gatebuilder.Chain
	for _, c := range r.Chains {
		chains = append(chains, gatebuilder.Chain{ID: c.ID, Name: c.Name})
	}
	return gatebuilder.New(gatebuilder.Config{Chains: chains, Reader: contracts{r}, Gate: r.ParseGate})
}

// contracts implements origin/access/gatebuilder.Chains by asking watchers.
type contracts struct{ *role }

func (c contracts) Identify(ctx context.Context, chain model.ChainID, all []model.Address, id string) ([]model.ContractFacts, error) {
	return c.Watchers.Identify(ctx, chain, all, id)
}

func (c contracts) Count(ctx context.Context, raw json.RawMessage) (model.GateCount, error) {
	g, err := c.ParseGate(raw)
	if err != nil {
		return model.GateCount{}, err
	}
	return c.indexes.Count(ctx, raw, g.Chains())
}

// Known lists the contracts that gates name, and the passes that were made here.
func (c contracts) Known(ctx context.Context) ([]gatebuilder.Known, error) {
	var out []gatebuilder.Known
	for _, k := range c.trackContracts(ctx) {
		indexed := k.Index != nil && (k.Index.State == model.IndexComplete || k.Index.State == model.IndexDoubted)
		out = append(out, gatebuilder.Known{Ref: model.TokenRef{Chain: k.Chain, Contract: k.Contract}, Indexed: indexed})
	}
	if c.passes == nil {
		return out, nil
	}
	for _, p := range c.passes.Collections.List() {
		ref := model.TokenRef{Chain: p.Chain, Contract: p.Contract}
		if !slices.ContainsFunc(out, func(k gatebuilder.Known) bool { return k.Ref == ref }) {
			out = append(out, gatebuilder.Known{Ref: ref})
		}
	}
	return out, nil
}
