package entitlement

import (
	"fmt"
	"math/big"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
)

// evalAmount compares a balance with the amount that a rule requires. what is the name of the
// tokens in reasons.
func evalAmount(out *answer, c claim, p subject, s *factView, least *big.Int, what string, balance func(model.Wallet) rpc.Result) {
	n, ok := p.amount(out, c, s, least, balance)
	switch {
	case !ok:
		out.Reason = "the contract does not return a balance of " + what
	case n.Cmp(least) >= 0:
		out.Allowed = true
		out.Reason = fmt.Sprintf("%s holds %s of %s", c.who.Short(), count(n, "unit"), what)
	default:
		out.Reason = fmt.Sprintf("%s holds %s of %s, %v needed", c.who.Short(), count(n, "unit"), what, least)
	}
}

// amount returns how much of a claim's holdings counts: the wallet's own, plus those of its
// token-bound accounts if its own are not enough. False if the contract does not return a balance.
func (p subject) amount(out *answer, c claim, s *factView, least *big.Int, balance func(model.Wallet) rpc.Result) (*big.Int, bool) {
	res := balance(c.who)
	if !isWord(res) {
		return nil, false
	}
	n := new(big.Int).SetBytes(res.Data)
	if n.Cmp(least) < 0 || p.exhaustive {
		for _, at := range p.accountsOf(s, out.chain, c.who) {
			w, is := p.ownedBy(s, at, c.who)
			out.addPath(w)
			if res := balance(at.account); is && isWord(res) {
				n.Add(n, new(big.Int).SetBytes(res.Data))
			}
		}
	}
	return c.limit(n), true
}
