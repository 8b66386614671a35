package entitlement

import (
	"context"
	"slices"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/trace"

	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// retryInterval is the pause before another attempt when a chain does not have the needed
	// block yet. A new head ends it early.
	retryInterval = 50 * time.Millisecond
	// maxNatures bounds the contracts whose nature is remembered.
	maxNatures = 16_384
)

// Decider decides gates on watched chains. Safe for concurrent use.
type Decider struct {
	watchers map[model.ChainID]*watch.Watcher
	tracer   trace.Tracer
	natures  natures                                  // see noteNatures
	sales    *lru.Cache[model.SaleRef, saleContracts] // see readSales

	mu      sync.Mutex               // guards everything below
	unnamed map[model.TokenRef]bool  // contracts that no gate names; see watchUnnamed
	batches map[string]*recheckBatch // by chains; see joinBatch
}

// New creates a decider from running watchers, one per chain.
func New(watchers ...*watch.Watcher) (*Decider, error) {
	d := &Decider{watchers: map[model.ChainID]*watch.Watcher{}, unnamed: map[model.TokenRef]bool{}, batches: map[string]*recheckBatch{}, tracer: otel.Tracer("streamgate/chain/entitlement")}
	d.natures.found, _ = lru.New[model.TokenRef, foundNature](maxNatures) // only fails for sizes below 1
	d.sales, _ = lru.New[model.SaleRef, saleContracts](maxKnownSales)
	for _, w := range watchers {
		id := w.Chain().ID
		if d.watchers[id] != nil {
			return nil, fault.New("chain/entitlement.New", fault.Invalid, "chain %d has two watchers", id)
		}
		d.watchers[id] = w
	}
	watch.Link(watchers...)
	return d, nil
}

// Decide applies a gate to a wallet now. It reads no block older than atLeast, which names at most
// one block per chain, and waits until the watchers have reached these blocks. It fails with Stale
// if a chain of the gate cannot be seen within the gate's MaxStaleness before ctx ends.
func (d *Decider) Decide(ctx context.Context, g model.Gate, w model.Wallet, atLeast []model.BlockRef) (model.Verdict, error) {
	const op = "chain/entitlement.Decide"
	ctx, span := d.tracer.Start(ctx, "chain gate decided")
	defer span.End()
	if g.Public {
		return publicVerdict(), nil
	}
	if w.IsZero() { // a viewer without a login, of a video that was public when they opened it
		return model.Verdict{Rule: "login", Reason: "the viewer is not signed in", Satisfy: "sign in with a wallet"}, nil
	}
	// Watch first, then read: whatever changes the answer later is then in the journal.
	if err := d.watch(ctx, g.Contracts()); err != nil {
		return model.Verdict{}, fault.Wrap(op, err)
	}

	// After a change, the head that brought it is fresh enough, and the reads at it are under way.
	how := knownTokensOnly
	if !d.isAffected(g, w) {
		how = fewestReads
		if err := d.refresh(ctx, g.Chains()); err != nil {
			return model.Verdict{}, fault.Wrap(op, err)
		}
	}

	for {
		e, err := d.evaluate(ctx, g, w, atLeast, how)
		if err != nil {
			span.RecordError(err)
			return model.Verdict{}, fault.Wrap(op, err)
		}
		v := d.forSession(g, w, e)
		switch added, err := d.watchUnnamed(ctx, g, &v); {
		case err != nil:
			return model.Verdict{}, fault.Wrap(op, err)
		case added:
			continue // these contracts were read before they were watched: read them again
		}
		span.SetAttributes(attribute.Bool("allowed", v.Allowed), attribute.Bool("pending", v.Pending), attribute.Int64("block", int64(v.Block().Number)))
		return v, nil
	}
}

// watch adds the contracts to those whose events the watchers' journals hold. It makes no call.
func (d *Decider) watch(ctx context.Context, contracts []model.TokenRef) error {
	byWatcher := map[*watch.Watcher][]model.Address{}
	for _, ref := range contracts {
		watcher, err := d.watcher(ref.Chain)
		if err != nil {
			return err
		}
		byWatcher[watcher] = append(byWatcher[watcher], ref.Contract)
	}

	for watcher, addresses := range byWatcher {
		if err := watcher.Watch(ctx, addresses...); err != nil {
			return err
		}
	}
	return nil
}

// isAffected reports whether a change of the wallet's holdings has just been heard of.
func (d *Decider) isAffected(g model.Gate, wallet model.Wallet) bool {
	return slices.ContainsFunc(g.Chains(), func(c model.ChainID) bool { return d.watchers[c] != nil && d.watchers[c].IsAffected(wallet) })
}

// forSession returns the verdict for a session, and prepares for the session's next question.
func (d *Decider) forSession(g model.Gate, wallet model.Wallet, e evaluation) model.Verdict {
	d.expectCalls(g, wallet, e)

	v := e.verdict(g)
	for _, p := range e.points {
		if v.AsOf.IsZero() || p.asOf.Before(v.AsOf) {
			v.AsOf = p.asOf
		}
		if v.Pending {
			d.watchers[p.head.Chain].ExpectBlock()
		}
	}
	return v
}

func (d *Decider) watcher(c model.ChainID) (*watch.Watcher, error) {
	if w := d.watchers[c]; w != nil {
		return w, nil
	}
	return nil, fault.New("chain/entitlement", fault.Stale, "chain %d is not watched by this node", c)
}

// evaluate applies a gate at the chains' heads. The confirmed blocks take up to two more round trips, which a refusal
// does not need. So the heads are tried alone while those blocks are looked up.
func (d *Decider) evaluate(ctx context.Context, g model.Gate, w model.Wallet, atLeast []model.BlockRef, how thoroughness) (evaluation, error) {
	if !slices.ContainsFunc(g.Chains(), func(c model.ChainID) bool { return g.Confirmations[c] > 0 }) {
		return d.evaluateWithRetries(ctx, g, w, atLeast, how)
	}

	lookUp, cancel := context.WithCancel(ctx)
	defer cancel()
	go func() { _, _ = d.headPoints(lookUp, g, atLeast) }() // only fills the watchers' caches

	headsOnly := g
	headsOnly.Confirmations = nil
	e, err := d.evaluateWithRetries(ctx, headsOnly, w, atLeast, how)
	if err != nil || !e.now.Allowed {
		return e, err
	}
	return d.evaluateWithRetries(ctx, g, w, atLeast, knownTokensOnly)
}

// thoroughness says which reads an evaluation may skip.
type thoroughness uint8

const (
	allReads        thoroughness = iota // an explanation lists them
	fewestReads                         // not those whose results are known from other blocks
	knownTokensOnly                     // nor the search for tokens that the wallet has received unnoticed
)

// knownTokens is a source that does not list a wallet's tokens again.
type knownTokens struct {
	source
	watcher *watch.Watcher
}

// ReceivedTokens implements source.
func (k knownTokens) ReceivedTokens(ctx context.Context, contract model.Address, wallet model.Wallet, as model.Tenure) ([]string, error) {
	return k.watcher.KnownTokens(ctx, contract, wallet, as)
}

// evaluateWithRetries starts again if a reorg interferes.
func (d *Decider) evaluateWithRetries(ctx context.Context, g model.Gate, w model.Wallet, atLeast []model.BlockRef, how thoroughness) (evaluation, error) {
	for {
		points, err := d.headPoints(ctx, g, atLeast)
		if err != nil {
			return evaluation{}, err
		}
		for i, p := range points {
			if how != allReads {
				points[i].natures = d.natures
			}
			if how == knownTokensOnly {
				points[i].source = knownTokens{p.source, d.watchers[p.head.Chain]}
			}
		}
		out, err := evaluateAt(ctx, g, w, points)
		if err == nil {
			return out, nil
		}
		if fault.KindOf(err) != fault.Stale || ctx.Err() != nil {
			return evaluation{}, err
		}
		select {
		case <-ctx.Done():
			return evaluation{}, err
		case <-time.After(retryInterval):
		}
	}
}
