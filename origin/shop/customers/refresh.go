package customers

import (
	"context"
	"slices"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// refresh is one reading of all contracts. Where nobody answers, it keeps what the previous one found.
type refresh struct {
	cfg            Config
	previous, next chainView
	tokens         int // that it has found in indexes
	ungated        int // collections that it has asked an index for, although no gate names them
}

func readChain(ctx context.Context, cfg Config, previous chainView) chainView {
	ctx, cancel := context.WithTimeout(ctx, refreshTime)
	defer cancel()
	r := refresh{cfg: cfg, previous: previous, next: chainView{contracts: map[model.TokenRef]tokens{}}}
	r.next.gated, r.next.complete = cfg.Gated(ctx)
	if !r.next.complete {
		for _, ref := range previous.gated {
			if !slices.Contains(r.next.gated, ref) {
				r.next.gated = append(r.next.gated, ref)
			}
		}
	}
	for _, own := range ownCollections(cfg) {
		ref := model.TokenRef{Chain: own.Chain, Contract: own.Contract}
		r.next.contracts[ref] = tokens{}
		if own.State == passes.Done {
			r.next.contracts[ref] = r.readCollection(ctx, ref, own.HasSales)
		}
	}
	for _, ref := range r.next.gated {
		if _, isOwn := r.next.contracts[ref]; !isOwn {
			r.next.contracts[ref] = r.readIndex(ctx, ref)
			r.next.others = append(r.next.others, ref)
		}
	}
	return r.next
}

func (r *refresh) readCollection(ctx context.Context, ref model.TokenRef, hasSales bool) (t tokens) {
	switch {
	case slices.Contains(r.next.gated, ref):
		t = r.readIndex(ctx, ref)
	case !hasSales: // the origin knows all its token ids
	case r.ungated < maxUngated:
		r.ungated++
		t = r.readIndex(ctx, ref)
	default:
		r.next.complete = false
	}
	if err := t.read(ctx, r.cfg, ref.Contract, r.previous.contracts[ref].readings); err != nil {
		r.cfg.Log.Debug("passes of customers not read", zap.Error(err))
		r.next.complete = false
	}
	return t
}

func (r *refresh) readIndex(ctx context.Context, ref model.TokenRef) tokens {
	if r.tokens >= maxHoldings {
		r.next.complete = false
		return tokens{}
	}
	indexed, complete := Indexed(ctx, r.cfg.Index, ref)
	r.next.complete = r.next.complete && complete
	t := newTokens(indexed)
	if !complete && len(indexed) == 0 {
		t.owners = r.previous.contracts[ref].owners
	}
	r.tokens += len(t.owners)
	return t
}
