package entitlement

import (
	"context"
	"math/big"
	"slices"
	"time"

	lru "github.com/hashicorp/golang-lru/v2"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// nature says how a contract departs from plain ERC-721. Decisions find that out for themselves, so it holds for every
// gate, however and whenever that was set.
type nature byte

const (
	plain         nature = iota
	coin                 // balanceOf is an amount. A hybrid such as ERC-404 also has NFTs
	subscriptions        // ERC-5643: balanceOf also counts expired tokens
	lock                 // Unlock: balanceOf leaves out expired keys, but ownerOf still names their holders
	punks                // punkIndexToAddress takes the place of ownerOf
)

const probeEvery = 5 * time.Minute

const (
	supportsERC721    = "\x01\xff\xc9\xa7\x80\xac\x58\xcd" + interfacePadding
	supportsERC5643   = "\x01\xff\xc9\xa7\x8c\x65\xf8\x4d" + interfacePadding
	interfacePadding  = "\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00" + "\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00"
	publicLockVersion = "\xd1\xbb\xd4\x9c"
)

func keyExpiration(id string) string { return encodeTokenCall("\x54\xb2\x49\xfb", id) }
func punkOwner(id string) string     { return encodeTokenCall("\x58\x17\x81\x68", id) }

// allowanceOf encodes ERC-20's allowance(address,address), from a contract to itself.
func allowanceOf(contract model.Address) string {
	self := string(make([]byte, word-len(contract))) + string(contract[:])
	return "\xdd\x62\xed\x3e" + self + self
}

// probesOf returns the calls that show a contract's nature.
func probesOf(contract model.Address) []string {
	return []string{supportsERC721, supportsERC5643, allowanceOf(contract), decimalsCall, publicLockVersion, punkOwner("0")}
}

// natureFrom takes the results of probesOf.
func natureFrom(result func(call string) rpc.Result, contract model.Address) nature {
	isAbove0 := func(call string) bool { return hasAmount(result(call)) }
	says := func(call string) bool { return isWord(result(call)) && result(call).Data[word-1] == 1 }
	switch {
	case says(supportsERC721) && says(punkOwner("0")): // it says yes to anything
		return plain
	case isAbove0(decimalsCall), isWord(result(allowanceOf(contract))) && !says(supportsERC721):
		return coin
	case isAbove0(publicLockVersion):
		return lock
	case says(supportsERC5643):
		return subscriptions
	case isWord(result(punkOwner("0"))) && !says(supportsERC721):
		return punks
	}
	return plain
}

// natureOf returns plain until the probes are read, so that the first round of reads suffices for most contracts.
func (s *factView) natureOf(chain model.ChainID, contract model.Address) nature {
	if n, isKnown := s.natures.of(chain, contract); isKnown {
		return n
	}
	for _, call := range probesOf(contract) {
		s.readWord(chain, contract, call)
	}
	return natureFrom(func(call string) rpc.Result { return s.readWord(chain, contract, call) }, contract)
}

// TokensExpire reports whether a collection's tokens can end without an event. It fails with Stale if the chain cannot
// be read.
func (d *Decider) TokensExpire(ctx context.Context, chain model.ChainID, contract model.Address) (bool, error) {
	const op = "chain/entitlement.TokensExpire"
	w, err := d.watcher(chain)
	if err != nil {
		return false, fault.Wrap(op, err)
	}

	probes := probesOf(contract)
	var calls []rpc.Call
	for _, data := range probes {
		calls = append(calls, rpc.Call{Block: w.View().Head.Hash, To: contract, Data: []byte(data)})
	}
	results, err := w.ReadApart(ctx, calls)
	if err != nil {
		return false, fault.As(op, fault.Stale, err)
	}

	for _, r := range results {
		if r.Err != nil {
			return false, fault.As(op, fault.Stale, r.Err)
		}
	}

	n := natureFrom(func(call string) rpc.Result { return firstWord(results[slices.Index(probes, call)]) }, contract)
	return n == subscriptions || n == lock, nil
}

// ownerCall encodes the question who has a token.
func (n nature) ownerCall(id string) string {
	if n == punks {
		return punkOwner(id)
	}
	return ownerOf(id)
}

// expiryOf returns when a token ends; zero for never.
func (s *factView) expiryOf(chain model.ChainID, contract model.Address, n nature, id string) time.Time {
	call := expiresAt
	if n == lock {
		call = keyExpiration
	} else if n != subscriptions {
		return time.Time{}
	}

	at, isKnown := decodeTime(s.readWord(chain, contract, call(id)))
	if !isKnown || at.Unix() == 0 || at.Equal(lastTime) {
		return time.Time{}
	}
	return at
}

// candidates returns ids among which are a wallet's tokens. It searches the logs only if those that the watcher has seen
// do not account for the wallet's balance, because a search is a request for each viewer.
func (s *factView) candidates(t model.ERC721Rule, n nature, w model.Wallet) []string {
	ids := s.receivedTokens(t.Chain, t.Contract, w, seenRead)
	if _, isListed := s.facts[read{t.Chain, t.Contract, string(w[:]), seenRead}]; !isListed {
		return nil // the list costs no request, so wait for it, and then make all calls in one round
	}

	var owned uint64
	for _, id := range ids {
		s.expiryOf(t.Chain, t.Contract, n, id) // so that it is read in the same round as the owner
		if owner, _ := addressOf(s.readWord(t.Chain, t.Contract, ownerOf(id)).Data); owner == w {
			owned++
		}
	}

	balance := s.readWord(t.Chain, t.Contract, balanceOf(w))
	isEnough := n == coin && owned >= t.Min
	hasMore := isWord(balance) && new(big.Int).SetBytes(balance.Data).Cmp(new(big.Int).SetUint64(owned)) > 0
	if isEnough || !hasMore || !s.hasAll(t.Contract) {
		return ids
	}
	return appendNew(ids, s.receivedTokens(t.Chain, t.Contract, w, receivedRead))
}

// hasAll reports whether the facts about a contract that were looked up so far are known.
func (s *factView) hasAll(contract model.Address) bool {
	return !slices.ContainsFunc(s.lookedUp, func(r read) bool {
		_, isKnown := s.facts[r]
		return r.contract == contract && r.isCall() && !isKnown
	})
}

// natures is what an evaluation need not probe: what was found after a time. The zero value knows nothing.
type natures struct {
	found *lru.Cache[model.TokenRef, foundNature]
	after time.Time
}

type foundNature struct {
	nature nature
	at     time.Time
}

func (n natures) of(chain model.ChainID, contract model.Address) (_ nature, isKnown bool) {
	if n.found == nil {
		return plain, false
	}
	found, isKnown := n.found.Get(model.TokenRef{Chain: chain, Contract: contract})
	return found.nature, isKnown && found.at.After(n.after)
}

func (r read) isProbe() bool {
	return r.kind == callRead && slices.Contains(probesOf(r.contract), r.data)
}

// noteNatures remembers what the probes have shown. Most of them revert without a reason, and such a call is repeated in
// case it ran out of gas, which would add a round trip to every decision. Rechecks repeat them after probeEvery, so they
// notice a contract that gets new code.
func (d *Decider) noteNatures(s *factView) {
	for _, r := range s.lookedUp {
		if r.data != supportsERC5643 {
			continue
		}

		result := func(call string) rpc.Result { return firstWord(s.facts[read{r.chain, r.contract, call, callRead}]) }
		hasFailed := slices.ContainsFunc(probesOf(r.contract), func(call string) bool { return result(call).Err != nil })
		hasCode := slices.ContainsFunc(probesOf(r.contract), func(call string) bool { return result(call).Reverted || isWord(result(call)) })
		if hasCode && !hasFailed {
			d.natures.found.Add(model.TokenRef{Chain: r.chain, Contract: r.contract}, foundNature{natureFrom(result, r.contract), time.Now()})
		}
	}
}
