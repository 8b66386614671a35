package entitlement

import (
	"fmt"
	"math/big"
	"strings"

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
	if out.Allowed {
		out.Tokens = []model.TokenRef{{Chain: t.Chain, Contract: t.Contract}}
	} else {
		out.Satisfy = words.DescribeRule(model.Rule{ERC20: &t})
	}
	return out
}

// isERC20 reports whether a contract that an erc721 rule names is an ERC-20 token. Both kinds
// answer balanceOf, so the smallest unit of a coin would satisfy a rule that only counts tokens.
// Check refuses such a gate when it is set, but no watcher may have been available then. A
// contract of both kinds passes, and so does one that answers neither call. The facts are the same
// for all wallets, so they are read once per block.
func (s *factView) isERC20(chain model.ChainID, contract model.Address) bool {
	if _, known := s.facts[collectionKey(chain, contract)]; known {
		return false
	}
	supports, allowance := s.readWord(chain, contract, supportsERC721), s.readWord(chain, contract, allowanceOf(contract))
	saysERC721 := isWord(supports) && supports.Data[word-1] == 1
	return isWord(allowance) && !saysERC721
}

func collectionKey(chain model.ChainID, contract model.Address) read {
	return read{chain: chain, contract: contract, kind: collectionRead}
}

// noteCollections remembers the contracts that reverted allowance. They give no reason, and such a call
// is repeated in case it ran out of gas, which would add a round trip to every decision. Rechecks
// still make the call, so they notice a contract that gets new code.
func (d *Decider) noteCollections(s *factView) {
	for _, r := range s.lookedUp {
		if !r.isAllowance() || s.facts[r].Err != nil {
			continue
		}
		if key := collectionKey(r.chain, r.contract); s.facts[r].Reverted {
			d.collections.Add(key, struct{}{})
		} else {
			d.collections.Remove(key)
		}
	}
}

// knownCollections lists the contracts of a gate on one chain that need no isERC20.
func (d *Decider) knownCollections(g model.Gate, chain model.ChainID) (out []model.Address) {
	for _, c := range g.Contracts() {
		if _, known := d.collections.Get(collectionKey(chain, c.Contract)); known && c.Chain == chain {
			out = append(out, c.Contract)
		}
	}
	return out
}

func (r read) isAllowance() bool {
	return strings.HasPrefix(r.data, allowanceSelector) && r.kind == callRead
}

const allowanceSelector = "\xdd\x62\xed\x3e"

// supportsERC721 encodes ERC-165's supportsInterface(0x80ac58cd).
const supportsERC721 = "\x01\xff\xc9\xa7\x80\xac\x58\xcd" + "\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00" + "\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00\x00"

// allowanceOf encodes ERC-20's allowance(address,address), from a contract to itself.
func allowanceOf(contract model.Address) string {
	self := string(make([]byte, word-len(contract))) + string(contract[:])
	return allowanceSelector + self + self
}
