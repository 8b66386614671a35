package entitlement

import (
	"slices"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

// maxExpectedHolders bounds the other wallets for whose changes the watcher prefetches calls.
const maxExpectedHolders = 8

// expectCalls tells the watchers which calls the next decision will make. They make the calls as soon
// as a block changes the holdings of the wallet or of a wallet linked to it, or the rental or
// subscription that the right rests on, because edges then ask for a new decision.
func (d *Decider) expectCalls(g model.Gate, w model.Wallet, e evaluation) {
	d.noteNatures(e.facts)
	next := e.facts
	if g.Delegates != nil || g.Bound != nil { // after a loss, vaults and accounts matter too
		next = newFactView(e.facts.facts)
		next.natures = d.natures
		evalRule(g.Rule, subject{wallet: w, delegates: g.Delegates, bound: g.Bound, exhaustive: true}, next)
	}

	holders := e.now.holders[:min(len(e.now.holders), maxExpectedHolders)]
	tokens := slices.DeleteFunc(slices.Clone(e.now.watch), func(t model.TokenRef) bool {
		return !slices.Contains(e.now.Tokens, t) && !slices.Contains(e.now.Tokens, model.TokenRef{Chain: t.Chain, Contract: t.Contract})
	})
	for _, at := range e.points {
		if chain := at.head.Chain; d.watchers[chain] != nil {
			d.watchers[chain].Expect(w, holders, tokens, g.Confirmations[chain], d.callsOf(next, chain))
		}
	}
}

// callsOf lists the calls that an evaluation looked up on a chain, except the probes of a known contract.
func (d *Decider) callsOf(s *factView, chain model.ChainID) (calls []rpc.Call) {
	for _, r := range s.lookedUp {
		_, isKnown := d.natures.of(r.chain, r.contract)
		if r.chain == chain && r.isCall() && (!isKnown || !r.isProbe()) {
			calls = append(calls, r.call(model.Hash{}))
		}
	}
	return calls
}
