package entitlement

import (
	"fmt"
	"math/big"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/internal/model"
	words "github.com/streamgate/streamgate/internal/model/gate"
)

// balanceOfID encodes ERC-1155's balanceOf(address,uint256).
func balanceOfID(w model.Wallet, id string) string {
	return encodeTokenCall("\x00\xfd\xd5\x8e"+string(make([]byte, word-len(w)))+string(w[:]), id)
}

// evalERC1155 requires a number of units of a token id.
func evalERC1155(t model.ERC1155Rule, c claim, p subject, s *factView) answer {
	out := newAnswer(t.Chain, fmt.Sprintf("erc1155 %s token %s", t.Contract.Short(), t.TokenID))
	what := fmt.Sprintf("token %s of %s", t.TokenID, t.Contract.Short())
	evalAmount(&out, c, p, s, new(big.Int).SetUint64(t.Min), what, func(w model.Wallet) rpc.Result {
		return s.readWord(t.Chain, t.Contract, balanceOfID(w, t.TokenID))
	})
	if out.Allowed {
		// The token's id is left out: many wallets hold the same id, and each has its own seats.
		out.Tokens = []model.TokenRef{{Chain: t.Chain, Contract: t.Contract}}
	} else {
		out.Satisfy = words.DescribeRule(model.Rule{ERC1155: &t})
	}
	return out
}
