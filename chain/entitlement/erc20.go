package entitlement

import (
	"fmt"
	"math/big"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
	words "github.com/streamgate/streamgate/internal/model/gate"
)

// evalERC20 requires an amount in the token's smallest unit.
func evalERC20(t model.ERC20Rule, c claim, p subject, s *factView) answer {
	out := newAnswer(t.Chain, "erc20 "+t.Contract.Short())
	least, ok := new(big.Int).SetString(t.Min, 10)
	if !ok || least.Sign() <= 0 { // checked when the gate was parsed
		out.Reason = fmt.Sprintf("%q is not an amount", t.Min)
		return out
	}
	evalAmount(&out, c, p, s, least, t.Contract.Short(), func(w model.Wallet) rpc.Result {
		return s.readWord(t.Chain, t.Contract, balanceOf(w))
	})
	if s.natureOf(t.Chain, t.Contract) == subscriptions { // its balances would count expired passes
		out.Allowed = false
		out.Reason = t.Contract.Short() + " is a collection of passes, not an ERC-20 token"
	}
	if out.Allowed {
		out.Tokens = []model.TokenRef{{Chain: t.Chain, Contract: t.Contract}}
	} else {
		out.Satisfy = words.DescribeRule(model.Rule{ERC20: &t})
	}
	return out
}
