package entitlement

import (
	"cmp"
	"fmt"
	"math/big"
	"slices"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
	words "github.com/streamgate/streamgate/internal/model/gate"
)

// evalERC721 requires tokens of a collection: any tokens, or some of those that the gate names.
func evalERC721(t model.ERC721Rule, c claim, p subject, s *factView) answer {
	out := newAnswer(t.Chain, "erc721 "+t.Contract.Short())
	ids := t.TokenIDs
	if c.limited { // any token: only those that were delegated
		ids = coveredTokens(c, ids)
	}
	n := s.natureOf(t.Chain, t.Contract)
	if n == subscriptions && t.AdmitExpired {
		n = plain
	}

	switch {
	case ids == nil && (n == coin || n == subscriptions):
		evalTokens(&out, t, n, c.who, p, s)
	case ids == nil:
		evalBalance(&out, t, c, p, s)
	case len(ids) == 1:
		out.Rule += " token " + ids[0]
		evalOwners(&out, t, n, ids, c.who, p, s)
	default:
		out.Rule += " tokens " + joinFew(ids, ", ")
		evalOwners(&out, t, n, ids, c.who, p, s)
	}
	if !out.Allowed && !out.ended.IsZero() {
		out.Reason += ": one expired at " + out.ended.Format(time.RFC3339)
	}
	if !out.Allowed {
		out.Satisfy = words.DescribeRule(model.Rule{ERC721: &t})
	}
	return out
}

// coveredTokens returns the rule's tokens that a claim covers, or all of the claim's if the rule
// names none. It is never nil.
func coveredTokens(c claim, ids []string) []string {
	out := []string{}
	if ids == nil {
		return append(out, c.ids...)
	}
	for _, id := range ids {
		if c.covers(id) {
			out = append(out, id)
		}
	}
	return out
}

func evalBalance(out *answer, t model.ERC721Rule, c claim, p subject, s *factView) {
	least := new(big.Int).SetUint64(t.Min)
	n, ok := p.amount(out, c, s, least, func(w model.Wallet) rpc.Result { return s.readWord(t.Chain, t.Contract, balanceOf(w)) })
	if !ok {
		out.Reason = fmt.Sprintf("%s on chain %d is not an ERC-721 contract: it does not answer balanceOf", t.Contract.Short(), t.Chain)
		return
	}
	conclude(out, t, c.who, n)
}

// evalTokens counts a wallet's tokens one by one, where its balance does not tell how many are valid.
func evalTokens(out *answer, t model.ERC721Rule, n nature, who model.Wallet, p subject, s *factView) {
	ids := s.candidates(t, n, who)
	for _, at := range p.accountsOf(s, t.Chain, who) {
		ids = appendNew(ids, s.candidates(t, n, at.account))
	}

	valid := big.NewInt(int64(len(p.held(out, t, n, ids, who, s))))
	out.counted = valid.String()
	conclude(out, t, who, valid)
	if !out.Allowed && n == coin {
		out.Reason += ", which is an ERC-20 token: only whole NFTs count"
	}
}

// conclude answers a rule without ids for a wallet that has so many tokens.
func conclude(out *answer, t model.ERC721Rule, who model.Wallet, n *big.Int) {
	least := new(big.Int).SetUint64(t.Min)
	if out.Allowed = n.Cmp(least) >= 0; out.Allowed {
		out.Tokens = []model.TokenRef{{Chain: t.Chain, Contract: t.Contract}}
	}
	switch {
	case n.Sign() == 0:
		out.Reason = fmt.Sprintf("%s holds no token of %s", who.Short(), t.Contract.Short())
	case out.Allowed || t.Min == 1:
		out.Reason = fmt.Sprintf("%s holds %s of %s", who.Short(), count(n, "token"), t.Contract.Short())
	default:
		out.Reason = fmt.Sprintf("%s holds %s of %s, %d needed", who.Short(), count(n, "token"), t.Contract.Short(), t.Min)
	}
}

func evalOwners(out *answer, t model.ERC721Rule, n nature, ids []string, who model.Wallet, p subject, s *factView) {
	held := p.held(out, t, n, ids, who, s)
	for _, id := range held {
		out.Tokens = append(out.Tokens, model.TokenRef{Chain: t.Chain, Contract: t.Contract, ID: id})
	}
	out.Allowed = uint64(len(held)) >= t.Min
	switch {
	case len(held) == 0 && len(ids) == 1:
		out.Reason = fmt.Sprintf("%s does not hold token %s of %s", who.Short(), ids[0], t.Contract.Short())
	case len(held) == 0:
		out.Reason = fmt.Sprintf("%s holds none of the tokens %s of %s", who.Short(), joinFew(ids, ", "), t.Contract.Short())
	case out.Allowed:
		out.Reason = fmt.Sprintf("%s holds %s of %s", who.Short(), tokenList(held), t.Contract.Short())
	default:
		out.Tokens = nil
		out.Reason = fmt.Sprintf("%s holds only %s of %s, %d needed", who.Short(), tokenList(held), t.Contract.Short(), t.Min)
	}
}

// held lists the valid tokens that belong to a wallet: its own, plus those of its token-bound accounts
// if its own are not enough.
func (p subject) held(out *answer, t model.ERC721Rule, n nature, ids []string, who model.Wallet, s *factView) (held []string) {
	now := chainTime(s.facts, t.Chain)
	ends := map[string]time.Time{}
	counted := map[model.Wallet]int64{}
	add := func(id string, owner model.Wallet) {
		if n == subscriptions { // a renewal or a cancellation names only the token
			out.watch = appendNew(out.watch, []model.TokenRef{{Chain: t.Chain, Contract: t.Contract, ID: id}})
		}
		ends[id] = s.expiryOf(t.Chain, t.Contract, n, id)
		if !ends[id].IsZero() && !ends[id].After(now.Now) {
			out.ended = slices.MaxFunc([]time.Time{out.ended, ends[id]}, time.Time.Compare)
			return
		}

		// Some contracts leave expired tokens out of the balance. Naming their ids must not make them count.
		balance := s.readWord(t.Chain, t.Contract, balanceOf(owner))
		if counted[owner]++; !isWord(balance) || new(big.Int).SetBytes(balance.Data).Cmp(big.NewInt(counted[owner])) >= 0 {
			held = append(held, id)
		}
	}

	var others []string
	owners := map[string]model.Address{}
	for _, id := range ids {
		res := s.readWord(t.Chain, t.Contract, n.ownerCall(id))
		owner, ok := addressOf(res.Data)
		switch {
		case !isWord(res) || !ok:
		case owner == who:
			add(id, who)
		default:
			owners[id] = owner
			others = append(others, id)
		}
	}
	if len(ids) > 0 {
		s.readWord(t.Chain, t.Contract, balanceOf(who)) // in the same round as the owners
	}

	isLasting := func(id string) bool { return ends[id].IsZero() }
	isEnough := uint64(len(held)) >= t.Min && slices.ContainsFunc(held, isLasting)
	if p.bound != nil && (!isEnough || p.exhaustive) {
		p.accountsOf(s, t.Chain, who) // so that ownedBy knows the accounts that the gate names
		for _, id := range others {
			w, is := p.ownedBy(s, chainAccount{t.Chain, owners[id]}, who)
			out.addPath(w)
			if is {
				add(id, owners[id])
			}
		}
		slices.SortFunc(held, func(a, b string) int { return slices.Index(ids, a) - slices.Index(ids, b) })
	}

	if uint64(len(held)) >= t.Min {
		out.ended, out.expiry = time.Time{}, expiryBelow(t.Min, held, ends, now)
	}
	return held
}

// expiryBelow returns when fewer than least of some tokens will be valid.
func expiryBelow(least uint64, ids []string, ends map[string]time.Time, now model.ChainTime) expiry {
	var times []time.Time
	for _, id := range ids {
		times = append(times, cmp.Or(ends[id], lastTime))
	}
	slices.SortFunc(times, time.Time.Compare)

	if at := times[uint64(len(times))-least]; !at.Equal(lastTime) {
		return expiry{at, now}
	}
	return expiry{}
}
