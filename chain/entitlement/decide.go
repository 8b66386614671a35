package entitlement

import (
	"context"
	"sync"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"
	"go.opentelemetry.io/otel"
	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/trace"
	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// retryInterval is the pause before another attempt when a chain does not have the needed
	// block yet. A new head ends it early.
	retryInterval = 50 * time.Millisecond
	// maxCollections bounds the contracts that are remembered to be no ERC-20 tokens.
	maxCollections = 16_384
)

// Decider decides gates on watched chains. Safe for concurrent use.
type Decider struct {
	watchers    map[model.ChainID]*watch.Watcher
	tracer      trace.Tracer
	collections *lru.Cache[read, struct{}]               // by collectionKey; see noteCollections
	sales       *lru.Cache[model.SaleRef, saleContracts] // see readSales

	mu      sync.Mutex               // guards everything below
	unnamed map[model.TokenRef]bool  // contracts that no gate names; see watchUnnamed
	batches map[string]*recheckBatch // by chains; see joinBatch
}

// New creates a decider from running watchers, one per chain.
func New(watchers ...*watch.Watcher) (*Decider, error) {
	d := &Decider{watchers: map[model.ChainID]*watch.Watcher{}, unnamed: map[model.TokenRef]bool{}, batches: map[string]*recheckBatch{}, tracer: otel.Tracer("streamgate/chain/entitlement")}
	d.collections, _ = lru.New[read, struct{}](maxCollections) // only fails for sizes below 1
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
	for {
		e, err := d.evaluate(ctx, g, w, atLeast)
		if err != nil {
			span.RecordError(err)
			return model.Verdict{}, fault.Wrap(op, err)
		}
		v := e.verdict(g)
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

// watch adds the contracts to those whose events the watchers' journals hold. New contracts cost a round trip, which
// they share.
func (d *Decider) watch(ctx context.Context, contracts []model.TokenRef) error {
	byWatcher := map[*watch.Watcher][]model.Address{}
	for _, ref := range contracts {
		watcher, err := d.watcher(ref.Chain)
		if err != nil {
			return err
		}
		byWatcher[watcher] = append(byWatcher[watcher], ref.Contract)
	}

	var chains errgroup.Group
	for watcher, addresses := range byWatcher {
		chains.Go(func() error { return watcher.Watch(ctx, addresses...) })
	}
	return chains.Wait()
}

func (d *Decider) watcher(c model.ChainID) (*watch.Watcher, error) {
	if w := d.watchers[c]; w != nil {
		return w, nil
	}
	return nil, fault.New("chain/entitlement", fault.Stale, "chain %d is not watched by this node", c)
}

// evaluate applies a gate at the chains' heads. A confirmed block below a watcher's window takes
// two more round trips, which a refusal does not need, so the heads are then tried alone first.
func (d *Decider) evaluate(ctx context.Context, g model.Gate, w model.Wallet, atLeast []model.BlockRef) (e evaluation, err error) {
	deep := d.confirmsBelowWindow(g)
	if deep {
		headsOnly := g
		headsOnly.Confirmations = nil
		e, err = d.evaluateWithRetries(ctx, headsOnly, w, atLeast, fewestReads)
	}
	if !deep || err == nil && e.now.Allowed {
		e, err = d.evaluateWithRetries(ctx, g, w, atLeast, fewestReads)
	}
	if err == nil {
		d.expectCalls(g, w, e)
	}
	return e, err
}

func (d *Decider) confirmsBelowWindow(g model.Gate) bool {
	for c, back := range g.Confirmations {
		if w := d.watchers[c]; w != nil && back > 0 && back >= uint64(len(w.Window())) {
			return true
		}
	}
	return false
}

// thoroughness says whether an evaluation may skip the reads whose results are known from other blocks.
type thoroughness bool

const (
	fewestReads thoroughness = false
	allReads    thoroughness = true // an explanation lists them
)

// evaluateWithRetries starts again if a reorg interferes.
func (d *Decider) evaluateWithRetries(ctx context.Context, g model.Gate, w model.Wallet, atLeast []model.BlockRef, how thoroughness) (evaluation, error) {
	for {
		points, err := d.headPoints(ctx, g, atLeast)
		if err != nil {
			return evaluation{}, err
		}
		for i, p := range points {
			if how == fewestReads {
				points[i].collections = d.knownCollections(g, p.head.Chain)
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
