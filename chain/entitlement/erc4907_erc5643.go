package entitlement

import (
	"fmt"
	"math/big"
	"time"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
	words "github.com/streamgate/streamgate/internal/model/gate"
)

// timeKey is the key of a chain's time among the facts. At the head it advances between blocks,
// so that a right ends at its expiry even if no block follows. It needs no contract call.
func timeKey(c model.ChainID) read { return read{chain: c, kind: timeRead} }

func timeFact(t time.Time) rpc.Result {
	return rpc.Result{Data: big.NewInt(max(0, t.UnixMilli())).FillBytes(make([]byte, word))}
}

// chainTime returns a chain's time from the facts, zero if unknown.
func chainTime(f facts, c model.ChainID) model.ChainTime {
	res, ok := f[timeKey(c)]
	if !ok {
		return model.ChainTime{}
	}
	return model.ChainTime{Chain: c, Now: time.UnixMilli(new(big.Int).SetBytes(res.Data).Int64()).UTC()}
}

// expiry is when a right ends without an event; at is zero for never.
type expiry struct {
	at    time.Time
	clock model.ChainTime // the time of the chain whose clock decides
}

// left returns the time until the expiry, which can be compared between chains.
func (e expiry) left() time.Duration { return e.at.Sub(e.clock.Now) }

// evalUser requires that the wallet is the user of a token. By the text of ERC-4907 the right ends
// before the expiry, by its reference code one second later; we follow the text.
func evalUser(t model.TimedRule, c claim, p subject, s *factView) answer {
	out := newAnswer(t.Chain, "erc4907_user "+t.Contract.Short())
	ended, _ := evalExpiring(&out, t, c, p, s, rentedRead, userOf, userExpires)
	switch {
	case out.Allowed:
		out.Reason = fmt.Sprintf("%s is the user of token %s of %s until %s", c.who.Short(), out.Tokens[0].ID, t.Contract.Short(), out.expiry.at.Format(time.RFC3339))
	case !ended.IsZero():
		out.Reason = fmt.Sprintf("%s was the user of a token of %s until %s", c.who.Short(), t.Contract.Short(), ended.Format(time.RFC3339))
	default:
		out.Reason = fmt.Sprintf("%s is not the user of any token of %s", c.who.Short(), t.Contract.Short())
	}
	if !out.Allowed {
		out.ended = ended
		out.Satisfy = words.DescribeRule(model.Rule{User: &t})
	}
	return out
}

// evalSubscription requires a token with a subscription that has not ended. In ERC-5643 the
// expiry is 0 if it was cancelled or never started.
func evalSubscription(t model.TimedRule, c claim, p subject, s *factView) answer {
	out := newAnswer(t.Chain, "erc5643 "+t.Contract.Short())
	ended, holds := evalExpiring(&out, t, c, p, s, receivedRead, ownerOf, expiresAt)
	switch {
	case out.Allowed:
		out.Reason = fmt.Sprintf("%s holds token %s of %s with a subscription until %s", c.who.Short(), out.Tokens[0].ID, t.Contract.Short(), out.expiry.at.Format(time.RFC3339))
	case !ended.IsZero():
		out.Reason = fmt.Sprintf("the subscription of %s to %s ended at %s", c.who.Short(), t.Contract.Short(), ended.Format(time.RFC3339))
	case holds:
		out.Reason = fmt.Sprintf("%s holds a token of %s, but without a subscription", c.who.Short(), t.Contract.Short())
	default:
		out.Reason = fmt.Sprintf("%s holds no token of %s", c.who.Short(), t.Contract.Short())
	}
	if !out.Allowed {
		out.ended = ended
		out.Satisfy = words.DescribeRule(model.Rule{Subscription: &t})
	}
	return out
}

// evalExpiring finds the wallet's token with the latest expiry. If none is valid, it returns when
// the last one ended, and whether the wallet has a token at all.
func evalExpiring(out *answer, t model.TimedRule, c claim, p subject, s *factView, list kind,
	whose, expiryCall func(id string) string) (ended time.Time, holds bool) {
	now := chainTime(s.facts, t.Chain)
	ids := t.TokenIDs
	switch {
	case c.limited:
		ids = coveredTokens(c, ids)
	case ids == nil:
		ids = s.receivedTokens(t.Chain, t.Contract, c.who, list)
	}
	n := plain
	if list == rentedRead {
		n = s.natureOf(t.Chain, t.Contract)
	}
	p.accountsOf(s, t.Chain, c.who) // so that ownedBy knows the accounts that the gate names
	for _, id := range ids {
		res, expires := s.readWord(t.Chain, t.Contract, whose(id)), s.readWord(t.Chain, t.Contract, expiryCall(id))
		at, ok := addressOf(res.Data)
		if !isWord(res) || !ok {
			continue
		}
		w, is := p.ownedBy(s, chainAccount{t.Chain, at}, c.who)
		out.addPath(w)
		if !is {
			continue
		}
		ref := model.TokenRef{Chain: t.Chain, Contract: t.Contract, ID: id}
		holds, out.watch = true, appendNew(out.watch, []model.TokenRef{ref})
		until, known := decodeTime(expires)
		if list == rentedRead { // a rental ends with the pass
			if end := s.expiryOf(t.Chain, t.Contract, n, id); !end.IsZero() && end.Before(until) {
				until = end
			}
		}
		switch {
		case now.Chain == 0 || !known || until.Unix() == 0:
		case !until.After(now.Now):
			if until.After(ended) {
				ended = until
			}
		case until.After(out.expiry.at):
			out.Allowed, out.expiry, out.Tokens = true, expiry{until, now}, []model.TokenRef{ref}
		}
	}
	if len(t.TokenIDs) == 1 {
		out.Rule += " token " + t.TokenIDs[0]
	}
	return ended, holds
}

// latestExpiry returns when the last of the satisfied rules ends; zero if one never does.
func latestExpiry(rules []answer) (last expiry) {
	for _, a := range rules {
		switch {
		case !a.Allowed:
		case a.expiry.at.IsZero():
			return expiry{}
		case last.at.IsZero() || a.expiry.left() > last.left():
			last = a.expiry
		}
	}
	return last
}

// earliestExpiry returns when the first of the rules ends; zero if none does.
func earliestExpiry(rules []answer) (first expiry) {
	for _, a := range rules {
		if !a.expiry.at.IsZero() && (first.at.IsZero() || a.expiry.left() < first.left()) {
			first = a.expiry
		}
	}
	return first
}
