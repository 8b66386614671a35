package index

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxDecided bounds the wallets of one count that are decided by reading the chain, and decideAtOnce those
	// of one question.
	maxDecided   = 10_000
	decideAtOnce = 1_000
)

// Decider reads from the chain what events do not show.
type Decider interface {
	// DecideMany decides for up to 1,000 wallets at these blocks.
	DecideMany(ctx context.Context, g model.Gate, wallets []model.Wallet, at []model.BlockRef) ([]model.Verdict, error)
	// TokensExpire reports whether a collection's tokens can end without an event.
	TokensExpire(ctx context.Context, chain model.ChainID, contract model.Address) (bool, error)
}

// DecideWith sets how Count decides about wallets for which events do not suffice. Call it before the first
// Count.
func (s *Set) DecideWith(d Decider) { s.decider = d }

// Count counts the wallets that a gate admits at the newest indexed blocks. It considers holders and
// renters of the required tokens, and wallets on the gate's allow lists, but not mere delegates.
//
// It reads the holdings from the index, and falls back to the chain only where they are inconclusive. If
// a contract is not indexed yet, it starts to be, and the count has Counting set.
func (s *Set) Count(ctx context.Context, raw json.RawMessage) (model.GateCount, error) {
	const op = "chain/index.Count"
	g, err := s.parse(raw)
	if err != nil {
		return model.GateCount{}, err
	}
	if g.Public {
		return model.GateCount{}, fault.At(op, fault.Invalid, "/public", "the gate admits everybody: there is nobody to count")
	}
	out, ready, err := s.prepare(g)
	if err != nil || !ready {
		return out, fault.Wrap(op, err)
	}
	views, refs, err := s.estimator.views(g, nil)
	if err != nil {
		return out, fault.Wrap(op, err)
	}
	out.Blocks = refs

	expiring, err := s.expiringOf(ctx, g)
	if err != nil {
		return out, fault.Wrap(op, err)
	}

	c := counter{ctx: ctx, gate: g, views: views, expiring: expiring}
	if err := readViews(views, g.Chains(), func() error { return c.read(g.Rule, "") }); err != nil {
		return out, fault.Wrap(op, err)
	}
	s.sum(ctx, g, &c, &out)
	return out, nil
}

// expiringOf returns the collections of a gate whose tokens can expire.
func (s *Set) expiringOf(ctx context.Context, g model.Gate) (map[model.TokenRef]bool, error) {
	out := map[model.TokenRef]bool{}
	for _, ref := range g.Rule.Contracts() {
		expires, err := s.decider.TokensExpire(ctx, ref.Chain, ref.Contract)
		if err != nil {
			return nil, err
		}
		out[model.TokenRef{Chain: ref.Chain, Contract: ref.Contract}] = expires
	}
	return out, nil
}

// prepare makes sure that the gate's contracts are indexed. ready is false if the answer is complete
// without a count.
func (s *Set) prepare(g model.Gate) (out model.GateCount, ready bool, err error) {
	out.Progress = 1
	for _, ref := range g.Rule.Contracts() {
		x, err := s.on(ref.Chain)
		if err != nil {
			return out, false, err
		}
		if err := x.Interest(ref.Contract); err != nil {
			return out, false, err
		}
		switch state := x.State(ref.Contract); state.State {
		case model.IndexMissing, model.IndexBackfilling:
			out.Counting = true
			out.Progress, out.ETASeconds = min(out.Progress, state.Percent/100), max(out.ETASeconds, state.ETASeconds)
		case model.IndexStopped:
			return model.GateCount{Reason: state.Reason}, false, nil
		}
	}
	return out, !out.Counting, nil
}

// sum adds up what the counter found, and decides about the wallets in doubt.
func (s *Set) sum(ctx context.Context, g model.Gate, c *counter, out *model.GateCount) {
	sure := intersect(c.combine(g.Rule, func(l leaf) []model.Wallet { return l.now }), c.combine(g.Rule, func(l leaf) []model.Wallet { return l.then }))
	most := intersect(c.combine(g.Rule, func(l leaf) []model.Wallet { return union(l.now, c.maybe(l)) }),
		c.combine(g.Rule, func(l leaf) []model.Wallet { return union(l.then, c.maybe(l)) }))
	decided, exact := s.decideSome(ctx, g, without(most, sure), out.Blocks)
	out.Wallets, out.Exact = uint64(len(sure)+decided), exact && !c.cut
	switch {
	case c.cut:
		out.Reason = fmt.Sprintf("at least: only the first %d holders of a contract are counted", maxCounted)
	case !exact:
		out.Reason = fmt.Sprintf("at least: up to %d more wallets qualify, but not all were read from the chain", len(most)-len(sure)-decided)
	}
	for _, l := range c.leaves {
		n := len(intersect(l.now, l.then))
		if len(c.leaves) == 1 {
			n = int(out.Wallets)
		} else if l.timed {
			alone := model.Gate{Rule: l.rule, Confirmations: g.Confirmations, MaxStaleness: g.MaxStaleness}
			n, _ = s.decideSome(ctx, alone, l.doubtful, blocksOn(out.Blocks, alone.Chains()))
		}
		out.Rules = append(out.Rules, model.RuleCount{Pointer: l.pointer, Wallets: uint64(n)})
	}
}

// decideSome counts which of the wallets the gate admits, by reading the chain. exact is false if they are too
// many, the chain cannot be read, or time runs out.
func (s *Set) decideSome(ctx context.Context, g model.Gate, wallets []model.Wallet, at []model.BlockRef) (admitted int, exact bool) {
	for some := range slices.Chunk(wallets[:min(len(wallets), maxDecided)], decideAtOnce) {
		begun := time.Now()
		verdicts, err := s.decider.DecideMany(ctx, g, some, at)
		if err != nil {
			return admitted, false
		}
		for _, v := range verdicts {
			if v.Allowed {
				admitted++
			}
		}
		if by, ok := ctx.Deadline(); ok && time.Until(by) < 2*time.Since(begun) && len(some) == decideAtOnce {
			return admitted, false // the next ones would take too long
		}
	}
	return admitted, len(wallets) <= maxDecided
}

func blocksOn(all []model.BlockRef, chains []model.ChainID) []model.BlockRef {
	return slices.DeleteFunc(slices.Clone(all), func(b model.BlockRef) bool { return !slices.Contains(chains, b.Chain) })
}
