package entitlement

import (
	"context"
	"slices"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxReadRounds bounds how often facts lead to further reads: first the delegations, then up to five for
	// what the vaults hold, then a round each for an account's code and its token's owner.
	maxReadRounds = 8 + 2*maxNesting
	// maxReads bounds the reads of one decision, at two blocks each. Gates that name no more
	// than maxRules times maxTokenIDs tokens stay below it.
	maxReads = 20_000
	// maxReadBatch bounds the reads per request, so that other reads, for which viewers wait, get
	// their turn.
	maxReadBatch = 1_000
	// maxSearches bounds the searches for tokens that one evaluation runs at a time on a chain. Each is a request.
	maxSearches = 8
)

// source is a chain that facts are read from: a watcher, or an archive node. It is called concurrently.
type source interface {
	// Read calls contracts at block hashes.
	Read(ctx context.Context, calls []rpc.Call) ([]rpc.Result, error)
	// ReceivedTokens lists tokens among which are those that a wallet has.
	ReceivedTokens(ctx context.Context, contract model.Address, wallet model.Wallet, as model.Tenure) ([]string, error)
	// SeenTokens lists some of the tokens that a wallet has received, without a request.
	SeenTokens(contract model.Address, wallet model.Wallet) []string
	// CheckHead makes the watcher check the chain's head: a read suggests that it changed.
	CheckHead()
}

// evaluation is a gate's answer for a wallet at the heads and at the confirmed blocks, with the
// facts that were looked up for each.
type evaluation struct {
	points                []readPoint
	now, confirmed        answer
	facts, confirmedFacts *factView
}

// evaluateAt applies a gate to one wallet at given blocks.
func evaluateAt(ctx context.Context, g model.Gate, w model.Wallet, points []readPoint) (evaluation, error) {
	all, err := evaluateAll(ctx, []Right{{g, w}}, points)
	if err != nil {
		return evaluation{}, err
	}
	return all[0], nil
}

// evaluateAll applies gates to wallets at given blocks. It evaluates the rules with the known
// facts, reads the missing ones, and repeats this until none is missing.
func evaluateAll(ctx context.Context, rights []Right, points []readPoint) ([]evaluation, error) {
	const op = "chain/entitlement.evaluateAll"
	atHead, atConfirmed := facts{}, facts{}
	var known natures
	for _, p := range points {
		atHead[timeKey(p.head.Chain)], atConfirmed[timeKey(p.head.Chain)] = timeFact(p.chainTime), timeFact(p.confirmed.Time)
		known = p.natures
	}
	out := make([]evaluation, len(rights))
	open := make([]int, len(rights)) // rights that lack facts
	limit := min(maxReads*len(rights), maxManyReads)
	for i := range open {
		open[i], out[i].points = i, points
	}
	for range maxReadRounds {
		var incomplete []*factView
		rest := open[:0]
		for _, i := range open {
			g := &rights[i].Gate
			e, who := &out[i], subject{wallet: rights[i].Wallet, delegates: g.Delegates, bound: g.Bound}
			e.facts, e.confirmedFacts = newFactView(atHead), newFactView(atConfirmed)
			e.facts.natures, e.confirmedFacts.natures = known, known
			e.now, e.confirmed = evalRule(g.Rule, who, e.facts), evalRule(g.Rule, who, e.confirmedFacts)
			if len(missingFacts(e.facts, e.confirmedFacts)) > 0 {
				rest, incomplete = append(rest, i), append(incomplete, e.facts, e.confirmedFacts)
			}
		}
		if open = rest; len(open) == 0 {
			return out, nil
		}
		missing := missingFacts(incomplete...)
		if len(missing)+len(atHead) > limit {
			return nil, fault.New(op, fault.Unsupported, "the gate needs more than %d reads of the chain for %d wallets", limit, len(rights))
		}
		if err := readRound(ctx, points, missing, atHead, atConfirmed); err != nil {
			return nil, err
		}
	}
	return nil, fault.New(op, fault.Unsupported, "the gate needs more than %d rounds of reads", maxReadRounds)
}

// readRound reads the missing facts. The chains, and the searches for a wallet's tokens, do not wait for each other.
func readRound(ctx context.Context, points []readPoint, missing []read, atHead, atConfirmed facts) error {
	var mu sync.Mutex // guards atHead and atConfirmed
	note := func(r read, now, then rpc.Result) {
		mu.Lock()
		defer mu.Unlock()
		atHead[r], atConfirmed[r] = now, then
	}

	reads, ctx := errgroup.WithContext(ctx)
	for _, p := range points {
		reads.Go(func() error { return p.readCalls(ctx, missing, note) })
		reads.Go(func() error { return p.searchTokens(ctx, missing, note) })
	}
	return reads.Wait()
}

// noteFact takes a fact at the head and at the confirmed block.
type noteFact func(r read, now, then rpc.Result)

// searchTokens finds the missing lists of received tokens on one chain.
func (p readPoint) searchTokens(ctx context.Context, missing []read, note noteFact) error {
	searches, ctx := errgroup.WithContext(ctx)
	searches.SetLimit(maxSearches)
	for _, r := range missing {
		if r.chain == p.head.Chain && r.kind == seenRead {
			seen := tokenListFact(p.source.SeenTokens(r.contract, model.Wallet([]byte(r.data))))
			note(r, seen, seen)
		}
		if r.chain != p.head.Chain || !r.isTokenList() {
			continue
		}
		searches.Go(func() error {
			if err := ctx.Err(); err != nil { // after one failure, the rest must not use up the provider's budget
				return fault.As("chain/entitlement.searchTokens", fault.Stale, err)
			}
			as := model.Owned
			if r.kind == rentedRead {
				as = model.Rented
			}
			ids, err := p.source.ReceivedTokens(ctx, r.contract, model.Wallet([]byte(r.data)), as)
			if err == nil {
				note(r, tokenListFact(ids), tokenListFact(ids))
			}
			return err
		})
	}
	return searches.Wait()
}

// readCalls makes the missing calls of one chain at the head and at the confirmed block, or once
// if they are the same block.
func (p readPoint) readCalls(ctx context.Context, missing []read, note noteFact) error {
	var calls []rpc.Call
	var reads []read // one for each len(blocks) calls
	blocks := []model.Hash{p.head.Hash, p.confirmed.Hash}
	if p.confirmed.Hash == p.head.Hash {
		blocks = blocks[:1]
	}
	for _, r := range missing {
		if r.chain == p.head.Chain && r.isCall() {
			reads = append(reads, r)
			for _, b := range blocks {
				calls = append(calls, r.call(b))
			}
		}
	}

	for len(reads) > 0 {
		n, each := min(len(reads), maxReadBatch), len(blocks)
		results, err := p.source.Read(ctx, calls[:each*n])
		if err != nil {
			return err
		}
		allowFailures := p.allowFailures && slices.ContainsFunc(results, func(r rpc.Result) bool { return r.Err == nil })
		for i, r := range reads[:n] {
			now, then := results[each*i], results[each*i+each-1]
			if now.Err != nil && !allowFailures {
				return p.readError(now.Err)
			}
			if then.Err != nil && !allowFailures && !p.stateMissing(then.Err) { // without the old state, nothing is confirmed
				return p.readError(then.Err)
			}
			note(r, now, then)
		}
		reads, calls = reads[n:], calls[each*n:]
	}
	return nil
}

// stateMissing reports whether a read failed because the provider has deleted the state of the
// confirmed block.
func (p readPoint) stateMissing(err error) bool {
	return p.pinned == "" && p.head.Number-p.confirmed.Number >= prunedDepth && rpc.IsPruned(err)
}

// readError explains why a block could not be read.
func (p readPoint) readError(err error) error {
	const op = "chain/entitlement.readError"
	if p.pinned == "" {
		p.source.CheckHead() // most likely a reorg
		return fault.As(op, fault.Stale, err)
	}
	if rpc.IsPruned(err) {
		return fault.At(op, fault.Unsupported, "/blocks",
			"the provider of %s no longer has the state of block %d: choose a newer block (most keep the last 128), or put an archive node first in chains[].rpc",
			p.pinned, p.head.Number)
	}
	return fault.New(op, fault.Unavailable, "block %d of %s could not be read: %s", p.head.Number, p.pinned, fault.Detail(err))
}
