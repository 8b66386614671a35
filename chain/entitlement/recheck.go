package entitlement

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/chain/watch"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// batchWait is how long a recheck waits for those of other edges to join. Together they take a
	// few calls.
	batchWait = 250 * time.Millisecond
	// maxBatch bounds the rights of one batch.
	maxBatch = 2_000
	// batchTimeout bounds the reads of a batch. The callers' contexts do not, because several
	// edges wait for the same batch.
	batchTimeout = 10 * time.Second
	// A recheck's head may be as old as this part of the time within which an end must be found. With the defaults, that is
	// more than the time between polls, so it costs no call.
	headAgeShare = 6
)

// Right is a wallet's right to watch under a gate.
type Right struct {
	Gate   model.Gate
	Wallet model.Wallet
}

// Recheck reads held rights again, in case one has ended without an event. The gates must read the
// same chains. Confirmations are not required again, because no event reported a change. Calls
// that arrive at about the same time share one batch with low priority. A nil verdict means that
// the right needs its own Decide.
func (d *Decider) Recheck(ctx context.Context, rights []Right, atLeast []model.BlockRef) ([]*model.Verdict, error) {
	const op = "chain/entitlement.Recheck"
	if len(rights) == 0 {
		return nil, nil
	}
	chains, staleness := rights[0].Gate.Chains(), time.Duration(0)
	var watched []Right
	var indexes []int
	for i, r := range rights {
		if !slices.Equal(r.Gate.Chains(), chains) || len(chains) == 0 {
			return nil, fault.New(op, fault.Invalid, "all rights in a recheck must read the same chains, got %v and %v", chains, r.Gate.Chains())
		}
		staleness = max(staleness, r.Gate.MaxStaleness)
		if r.Wallet.IsZero() || d.watch(ctx, r.Gate.Contracts()) != nil {
			continue // Decide explains the refusal
		}
		watched, indexes = append(watched, r), append(indexes, i)
	}
	for _, c := range chains {
		w, err := d.watcher(c)
		if err == nil {
			_, err = awaitHead(ctx, w, minBlock(c, atLeast), staleness)
		}
		if err != nil {
			return nil, fault.Wrap(op, err)
		}
	}
	verdicts, err := d.joinBatch(ctx, chains, watched)
	if err != nil {
		return nil, fault.Wrap(op, err)
	}
	out := make([]*model.Verdict, len(rights))
	for i, v := range verdicts {
		out[indexes[i]] = v
	}
	return out, nil
}

// recheckBatch is a read that other callers may add rights to.
type recheckBatch struct {
	rights   []Right
	waiting  int                // callers that still want the result
	cancel   context.CancelFunc // ends the read
	done     chan struct{}      // closed when verdicts and err are set
	verdicts []*model.Verdict
	err      error
}

// joinBatch adds rights to the current batch. The first caller waits for others to join, then
// reads for all of them, as long as at least one is still waiting.
func (d *Decider) joinBatch(ctx context.Context, chains []model.ChainID, rights []Right) ([]*model.Verdict, error) {
	key := fmt.Sprint(chains)
	d.mu.Lock()
	g := d.batches[key]
	first := g == nil || len(g.rights)+len(rights) > maxBatch
	reading := ctx
	if first {
		g = &recheckBatch{done: make(chan struct{})}
		reading, g.cancel = context.WithTimeout(context.WithoutCancel(ctx), batchWait+batchTimeout)
		defer g.cancel()
		d.batches[key] = g
	}
	g.waiting++
	from := len(g.rights)
	g.rights = append(g.rights, rights...)
	d.mu.Unlock()
	defer context.AfterFunc(ctx, func() { d.leaveBatch(key, g) })()
	if first {
		select {
		case <-time.After(batchWait):
		case <-reading.Done():
		}
		d.mu.Lock()
		d.closeBatch(key, g)
		d.mu.Unlock()
		g.verdicts, g.err = d.evaluateBatch(reading, chains, g.rights)
		close(g.done)
	}
	select {
	case <-g.done:
	case <-ctx.Done():
		return nil, fault.As("chain/entitlement.joinBatch", fault.Stale, ctx.Err())
	}
	if g.err != nil {
		return nil, g.err
	}
	return g.verdicts[from : from+len(rights)], nil
}

// leaveBatch is called when a caller stops waiting. The last one cancels the read.
func (d *Decider) leaveBatch(key string, g *recheckBatch) {
	d.mu.Lock()
	defer d.mu.Unlock()
	if g.waiting--; g.waiting == 0 {
		d.closeBatch(key, g)
		g.cancel()
	}
}

// closeBatch stops further callers from joining. Needs d.mu.
func (d *Decider) closeBatch(key string, g *recheckBatch) {
	if d.batches[key] == g {
		delete(d.batches, key)
	}
}

// evaluateBatch evaluates rights at the chains' heads, and retries if a reorg interferes.
func (d *Decider) evaluateBatch(ctx context.Context, chains []model.ChainID, rights []Right) ([]*model.Verdict, error) {
	for {
		all, err := d.evaluateAtHeads(ctx, chains, rights)
		switch {
		case err == nil:
			return d.verdicts(ctx, rights, all), nil
		case fault.KindOf(err) == fault.Unsupported: // too many reads together: each right needs its own Decide
			return make([]*model.Verdict, len(rights)), nil
		case fault.KindOf(err) != fault.Stale:
			return nil, err
		}
		select {
		case <-time.After(retryInterval):
		case <-ctx.Done():
			return nil, err
		}
	}
}

func (d *Decider) evaluateAtHeads(ctx context.Context, chains []model.ChainID, rights []Right) ([]evaluation, error) {
	within := time.Hour
	for _, r := range rights {
		within = min(within, r.Gate.MaxStaleness, r.Gate.RecheckWithin())
	}

	var points []readPoint
	for _, c := range chains {
		w := d.watchers[c] // Recheck has checked it
		if err := w.AwaitHead(ctx, time.Now().Add(-within/headAgeShare)); err != nil {
			return nil, err
		}
		p, err := awaitHead(ctx, w, model.BlockRef{}, time.Hour) // edges judge its age
		if err != nil {
			return nil, err
		}
		points = append(points, d.forBatch(p))
	}
	return evaluateAll(ctx, rights, points)
}

// forBatch makes a point read for many sessions at once. Listing their tokens would take a call for each.
func (d *Decider) forBatch(p readPoint) readPoint {
	w := d.watchers[p.head.Chain]
	p.source, p.allowFailures = knownTokens{lowPriority{w}, w}, true
	p.natures = natures{d.natures.found, time.Now().Add(-probeEvery)}
	return p
}

// verdicts returns a verdict for each right. It is nil where a read failed, a contract was not watched yet, or a token that
// is not listed yet might admit the wallet.
func (d *Decider) verdicts(ctx context.Context, rights []Right, all []evaluation) []*model.Verdict {
	out := make([]*model.Verdict, len(rights))
	for i, e := range all {
		mayLackTokens := !e.now.Allowed && slices.ContainsFunc(e.facts.lookedUp, read.isTokenList)
		if mayLackTokens || e.facts.hasFailedRead() || e.confirmedFacts.hasFailedRead() {
			continue
		}

		v := d.forSession(rights[i].Gate, rights[i].Wallet, e)
		if more, err := d.watchUnnamed(ctx, rights[i].Gate, &v); !more && err == nil {
			out[i] = &v
		}
	}
	return out
}

// lowPriority reads a chain without delaying the reads that viewers wait for.
type lowPriority struct{ *watch.Watcher }

// Read implements source.
func (a lowPriority) Read(ctx context.Context, calls []rpc.Call) ([]rpc.Result, error) {
	for i := range calls {
		calls[i].Bulk = true
	}
	return a.ReadApart(ctx, calls)
}
