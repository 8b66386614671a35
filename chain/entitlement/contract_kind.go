package entitlement

import (
	"encoding/binary"
	"fmt"
	"math/big"

	"github.com/ethereum/go-ethereum/common"

	"github.com/streamgate/streamgate/chain/rpc"
	"github.com/streamgate/streamgate/contracts/bindings"
	"github.com/streamgate/streamgate/internal/model"
)

// traits is what contracts/src/Inspector.sol detects about an address.
type traits uint64

const (
	hasCode      traits = 1 << iota
	delegatedEOA        // a wallet that runs a contract's code (EIP-7702)
	saysERC721
	saysERC1155
	saysERC4907
	saysERC5643
	balanceAnswers
	unitsAnswer
	allowanceAnswers
	hasDecimals
	ownerAnswers
	userAnswers
	expiresAnswers
)

func (t traits) any(of traits) bool { return t&of != 0 }

const (
	// inspectGas covers all probes, even if the contract uses up the gas of each.
	inspectGas = 10_000_000
	// maxProbed bounds how many of a rule's token ids are probed.
	maxProbed = 3
)

// inspectCall encodes the call that detects what kind of contract an address has. Contracts without
// ERC-165 are recognised by existing tokens: those of the rule, and ids that most collections have. The
// last position is for an id that the contract itself names.
func inspectCall(at model.Address, ids []string, block model.Hash) rpc.Call {
	var tokens []*big.Int
	for _, id := range ids[:min(len(ids), maxProbed)] {
		if n, ok := new(big.Int).SetString(id, 10); ok {
			tokens = append(tokens, n)
		}
	}
	for _, n := range []int64{1, 0, 2, 100, 1_000, 1} {
		tokens = append(tokens, big.NewInt(n))
	}
	code := append(common.FromHex(bindings.InspectorMetaData.Bin), bindings.NewInspector().PackConstructor(common.Address(at), tokens)...)
	return rpc.Call{Block: block, Data: code, Gas: inspectGas}
}

// traitsOf decodes the result; false if there is none.
func traitsOf(res rpc.Result) (traits, bool) {
	if !isWord(res) {
		return 0, false
	}
	return traits(binary.BigEndian.Uint64(res.Data[word-8:])), true
}

// Reasons why a contract does not fit a rule.
const (
	msgNoCode      = "there is no contract at this address: check the address and the chain"
	msgWallet      = "this is a wallet, not a token contract"
	msgERC20       = "this is an ERC-20 token, which has no token ids: use an erc20 rule with the amount as min"
	msgERC1155     = "this is an ERC-1155 contract: use an erc1155 rule with the token_id"
	msgERC721      = "this is an ERC-721 collection: use an erc721 rule"
	msgUnknownKind = "the contract does not behave like an %s contract: it may be a wallet or a contract of another kind"
)

// mismatch explains why a contract does not fit a kind of rule; empty if it does. A contract that
// works passes, whatever it says about itself: collections older than ERC-165, collections without
// ownerOf if the rule names no ids, coins without allowances, contracts of two kinds.
func (t traits) mismatch(rule string) string {
	switch {
	case t.any(delegatedEOA):
		return msgWallet
	case !t.any(hasCode):
		return msgNoCode
	}
	nft, coin := t.any(saysERC721|ownerAnswers), t.any(allowanceAnswers)
	switch rule {
	case "erc721":
		return t.mismatchERC721()
	case "erc1155":
		if t.any(saysERC1155 | unitsAnswer) {
			return ""
		}
		return t.actualKind("ERC-1155")
	case "erc20":
		switch {
		case coin || !nft && t.any(balanceAnswers):
			return ""
		case nft:
			return msgERC721 + ". An erc20 rule would read the number of tokens as an amount"
		}
		return t.actualKind("ERC-20")
	case "erc4907_user":
		if !t.any(saysERC4907|userAnswers) && t.mismatchERC721() == "" {
			return "this collection does not support ERC-4907, so its tokens have no users: use an erc721 rule to let in their holders"
		}
	case "erc5643":
		if !t.any(saysERC5643|expiresAnswers) && t.mismatchERC721() == "" {
			return "this collection does not support subscriptions (ERC-5643): use an erc721 rule to let in the holders of its tokens"
		}
	}
	return t.mismatchERC721()
}

// whyUnreadable explains why an erc721 rule could admit nobody, although its contract is a collection; empty if it can.
func (t traits) whyUnreadable(c gateContract, hasPunks bool) string {
	switch {
	case c.rule != "erc721" || t.any(saysERC721):
	case len(c.ids) > 0 && !t.any(ownerAnswers) && !hasPunks:
		return "it does not say who owns these tokens (ownerOf): leave out token_ids to admit all holders"
	case len(c.ids) == 0 && !t.any(balanceAnswers):
		return "it does not say how many tokens a wallet has (balanceOf): name the tokens in token_ids"
	}
	return ""
}

func (t traits) mismatchERC721() string {
	coin := t.any(allowanceAnswers | hasDecimals)
	if t.any(saysERC721|ownerAnswers) || t.any(balanceAnswers) && !coin && !t.any(saysERC1155) {
		return ""
	}
	return t.actualKind("ERC-721")
}

// actualKind names what a contract is instead of the wanted kind.
func (t traits) actualKind(wanted string) string {
	switch {
	case t.any(saysERC721 | ownerAnswers):
		return msgERC721
	case t.any(saysERC1155):
		return msgERC1155
	case t.any(balanceAnswers) && t.any(allowanceAnswers|hasDecimals):
		return msgERC20
	}
	return fmt.Sprintf(msgUnknownKind, wanted)
}
