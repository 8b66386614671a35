package session

import (
	"maps"
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// followGate subscribes the entry to changes of the gate's contracts, in place of the previous gate's.
// The result tells which of the gate's chains are stale now.
func (x *index) followGate(e *entry, g model.Gate, isStale func(staleClass) bool) (stale, fresh []model.ChainID) {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.leaveClasses(e)
	if e.ended {
		return nil, nil
	}
	x.unlink(e)
	e.gateContracts = g.Contracts()
	x.link(e)
	for _, c := range chainsOf(g, e.voucherChain()) {
		k := staleClass{chain: c, limit: g.MaxStaleness}
		m := x.classes[k]
		if m == nil {
			m = &classMembers{stale: isStale(k), entries: map[*entry]struct{}{}}
			x.classes[k] = m
		}
		m.entries[e] = struct{}{}
		e.classes = append(e.classes, k)
		if m.stale {
			stale = append(stale, c)
		} else {
			fresh = append(fresh, c)
		}
	}
	return stale, fresh
}

// followTokens subscribes the entry to all events of these tokens and to changes of these wallets, in
// place of the previous ones.
func (x *index) followTokens(e *entry, tokens []model.TokenRef, wallets []model.Wallet) {
	x.mu.Lock()
	defer x.mu.Unlock()
	if e.ended {
		return
	}
	x.unlink(e)
	e.tokens, e.wallets = tokens, wallets
	x.link(e)
}

// An entry does not store the map keys under which it is listed: that would take more memory than
// the rest of it. link and unlink compute them from the entry's gateContracts, tokens and wallets.
// So unlink before changing these fields, and link afterwards. Both must be called with x.mu held.

// link lists the entry under the contracts of its gate and evidence, for its own wallet and for those
// whose holdings count for it, and under the tokens that it follows.
func (x *index) link(e *entry) {
	for _, c := range e.contracts() {
		addTo(x.contracts, c, e)
		if !e.wallet.IsZero() { // guests have the zero wallet, which also appears in mints and burns
			addTo(x.holders, holderKey{c.Chain, c.Contract, e.wallet}, e)
		}
		for _, w := range e.wallets {
			addTo(x.holders, holderKey{c.Chain, c.Contract, w}, e)
		}
	}
	for _, t := range e.tokens {
		addTo(x.tokens, t, e)
	}
}

// unlink undoes link.
func (x *index) unlink(e *entry) {
	for _, c := range e.contracts() {
		removeFrom(x.contracts, c, e)
		removeFrom(x.holders, holderKey{c.Chain, c.Contract, e.wallet}, e)
		for _, w := range e.wallets {
			removeFrom(x.holders, holderKey{c.Chain, c.Contract, w}, e)
		}
	}
	for _, t := range e.tokens {
		removeFrom(x.tokens, t, e)
	}
}

// contracts lists the contracts of the gate and of the evidence. It must be called with index.mu held.
func (e *entry) contracts() []model.TokenRef {
	out := slices.Clip(e.gateContracts)
	for _, t := range e.tokens {
		if t.ID = ""; !slices.Contains(out, t) {
			out = append(out, t)
		}
	}
	return out
}

// affected lists the sessions that an ownership change affects: sessions of its wallets, of wallets
// linked to them, and sessions that follow the token. A vague change, which names no token, affects all
// sessions that depend on the contract.
func (x *index) affected(c model.OwnershipChange) []*entry {
	x.mu.RLock()
	defer x.mu.RUnlock()
	if c.Vague() {
		return keys(x.contracts[c.Token])
	}
	k := holderKey{chain: c.Token.Chain, contract: c.Token.Contract, wallet: c.From}
	from, following := x.holders[k], x.tokens[c.Token]
	k.wallet = c.To
	to := x.holders[k]
	out := make([]*entry, 0, len(from)+len(to)+len(following))
	for e := range from {
		out = append(out, e)
	}
	for e := range to {
		if _, listed := from[e]; !listed {
			out = append(out, e)
		}
	}
	for e := range following {
		_, sender := from[e]
		if _, receiver := to[e]; !sender && !receiver {
			out = append(out, e)
		}
	}
	return out
}

// readingChain lists the sessions whose gate reads the chain.
func (x *index) readingChain(c model.ChainID) []*entry {
	x.mu.RLock()
	defer x.mu.RUnlock()
	var out []*entry
	for k, m := range x.classes {
		if k.chain == c {
			out = append(out, keys(m.entries)...)
		}
	}
	return out
}

// readingContracts lists the sessions that depend on any of these contracts.
func (x *index) readingContracts(chain model.ChainID, contracts []model.Address) []*entry {
	x.mu.RLock()
	defer x.mu.RUnlock()
	found := map[*entry]struct{}{}
	for _, c := range contracts {
		maps.Copy(found, x.contracts[model.TokenRef{Chain: chain, Contract: c}])
	}
	return keys(found)
}

// contractsInUse lists, by chain, the contracts that any session depends on.
func (x *index) contractsInUse() map[model.ChainID][]model.Address {
	x.mu.RLock()
	defer x.mu.RUnlock()
	out := map[model.ChainID][]model.Address{}
	for c := range x.contracts {
		out[c.Chain] = append(out[c.Chain], c.Contract)
	}
	return out
}
