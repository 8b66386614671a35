package entitlement

import (
	"fmt"
	"math/big"
	"slices"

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
	switch {
	case ids == nil:
		evalBalance(&out, t, c, p, s)
	case len(ids) == 1:
		out.Rule += " token " + ids[0]
		evalOwners(&out, t, ids, c.who, p, s)
	default:
		out.Rule += " tokens " + joinFew(ids, ", ")
		evalOwners(&out, t, ids, c.who, p, s)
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
	coin := s.isERC20(t.Chain, t.Contract) // looked up here, so that it is read together with the balance
	n, ok := p.amount(out, c, s, least, func(w model.Wallet) rpc.Result { return s.readWord(t.Chain, t.Contract, balanceOf(w)) })
	if !ok {
		out.Reason = fmt.Sprintf("%s on chain %d is not an ERC-721 contract: it does not answer balanceOf", t.Contract.Short(), t.Chain)
		return
	}
	if coin {
		out.Reason = fmt.Sprintf("%s on chain %d is an ERC-20 token, not an ERC-721 collection", t.Contract.Short(), t.Chain)
		return
	}
	if out.Allowed = n.Cmp(least) >= 0; out.Allowed {
		out.Tokens = []model.TokenRef{{Chain: t.Chain, Contract: t.Contract}}
	}
	switch {
	case n.Sign() == 0:
		out.Reason = fmt.Sprintf("%s holds no token of %s", c.who.Short(), t.Contract.Short())
	case out.Allowed || t.Min == 1:
		out.Reason = fmt.Sprintf("%s holds %s of %s", c.who.Short(), count(n, "token"), t.Contract.Short())
	default:
		out.Reason = fmt.Sprintf("%s holds %s of %s, %d needed", c.who.Short(), count(n, "token"), t.Contract.Short(), t.Min)
	}
}

func evalOwners(out *answer, t model.ERC721Rule, ids []string, who model.Wallet, p subject, s *factView) {
	held := p.held(out, t, ids, who, s)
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

// held lists the tokens that belong to a wallet: its own, plus those of its token-bound accounts
// if its own are not enough.
func (p subject) held(out *answer, t model.ERC721Rule, ids []string, who model.Wallet, s *factView) (held []string) {
	var others []string
	owners := map[string]model.Address{}
	for _, id := range ids {
		res := s.readWord(t.Chain, t.Contract, ownerOf(id))
		owner, ok := addressOf(res.Data)
		switch {
		case !isWord(res) || !ok:
		case owner == who:
			held = append(held, id)
		default:
			owners[id] = owner
			others = append(others, id)
		}
	}
	if uint64(len(held)) >= t.Min && !p.exhaustive || p.bound == nil {
		return held
	}
	p.accountsOf(s, t.Chain, who) // so that ownedBy knows the accounts that the gate names
	for _, id := range others {
		w, is := p.ownedBy(s, chainAccount{t.Chain, owners[id]}, who)
		out.addPath(w)
		if is {
			held = append(held, id)
		}
	}
	slices.SortFunc(held, func(a, b string) int { return slices.Index(ids, a) - slices.Index(ids, b) })
	return held
}
