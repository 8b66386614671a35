package entitlement

import (
	"context"
	"fmt"
	"sync"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// ListVerdict is a verdict with what only lists of videos need. Sessions keep verdicts, which therefore stay small.
type ListVerdict struct {
	model.Verdict
	Through []model.TokenRef // as in a model.GateAnswer
	Ended   time.Time        // when the right has expired, if that is why a single rule refuses
}

// DecideGates decides which of many gates admit a wallet, for a list of videos. It reads each chain
// at one block, its head, without confirmations. Gates that read the same chains share requests, and
// chains are read at the same time, with low priority. The verdict is nil for a gate that reads a
// chain that did not answer until ctx ended. It does not add contracts to those that are watched.
func (d *Decider) DecideGates(ctx context.Context, gates []model.Gate, w model.Wallet) []*ListVerdict {
	out := make([]*ListVerdict, len(gates))
	sameChains := map[string][]int{} // indexes of gates by the chains that they read
	for i, g := range gates {
		if g.Public {
			out[i] = &ListVerdict{Verdict: publicVerdict()}
			continue
		}
		key := fmt.Sprint(g.Chains())
		sameChains[key] = append(sameChains[key], i)
	}
	heads := d.headsFor(ctx, gates)
	var groups sync.WaitGroup
	for _, indexes := range sameChains {
		groups.Go(func() {
			rights := make([]Right, len(indexes))
			for k, i := range indexes {
				rights[k] = Right{gates[i], w}
			}
			for k, v := range d.decideGroup(ctx, rights, heads) {
				out[indexes[k]] = v
			}
		})
	}
	groups.Wait()
	return out
}

// headsFor returns where to read each chain of the gates. Chains whose head is not confirmed within
// headWait are missing.
func (d *Decider) headsFor(ctx context.Context, gates []model.Gate) map[model.ChainID]readPoint {
	staleness := map[model.ChainID]time.Duration{}
	for _, g := range gates {
		for _, c := range g.Chains() {
			staleness[c] = max(staleness[c], g.MaxStaleness)
		}
	}
	ctx, cancel := context.WithTimeout(ctx, headWait)
	defer cancel()
	out := map[model.ChainID]readPoint{}
	var mu sync.Mutex // guards out
	var chains sync.WaitGroup
	for c, within := range staleness {
		chains.Go(func() {
			w, err := d.watcher(c)
			if err != nil {
				return
			}
			if w.Refresh(ctx) != nil {
				return
			}
			p, err := awaitHead(ctx, w, model.BlockRef{}, within)
			if err != nil {
				return
			}
			p.source, p.allowFailures = lowPriority{w}, true
			p.natures = d.natures

			mu.Lock()
			defer mu.Unlock()
			out[c] = p
		})
	}
	chains.Wait()
	return out
}

// decideGroup evaluates gates that read the same chains. All verdicts are nil if one of the chains
// cannot be read.
func (d *Decider) decideGroup(ctx context.Context, rights []Right, heads map[model.ChainID]readPoint) []*ListVerdict {
	out := make([]*ListVerdict, len(rights))
	var points []readPoint
	for _, c := range rights[0].Gate.Chains() {
		p, ok := heads[c]
		if !ok {
			return out
		}
		points = append(points, p)
	}
	all, err := evaluateAll(ctx, rights, points)
	if fault.KindOf(err) == fault.Stale && ctx.Err() == nil { // a reorg replaced a head: once more at the new ones
		gates := make([]model.Gate, len(rights))
		for i, r := range rights {
			gates[i] = r.Gate
		}
		heads = d.headsFor(ctx, gates)
		for i, p := range points {
			if now, ok := heads[p.head.Chain]; ok {
				points[i] = now
			}
		}
		all, err = evaluateAll(ctx, rights, points)
	}
	if err != nil {
		return out
	}
	for i, e := range all {
		if !e.facts.hasFailedRead() {
			d.noteNatures(e.facts)
			out[i] = &ListVerdict{e.verdict(rights[i].Gate), e.now.through(), e.now.ended}
		}
	}
	return out
}
