package gate

import (
	"fmt"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// Describe describes a gate in English.
func Describe(g model.Gate) string {
	if g.Public {
		return "open to all"
	}
	words := DescribeRule(g.Rule) + holderWords(g)
	switch g.SeatsPerToken {
	case 0:
	case 1:
		words += "; one viewer at a time for each token"
	default:
		words += fmt.Sprintf("; %d viewers at a time for each token", g.SeatsPerToken)
	}
	return words
}

// DescribeRule describes a rule in English.
func DescribeRule(r model.Rule) string {
	switch {
	case r.Any != nil:
		return join(r.Any, " or ")
	case r.All != nil:
		return join(r.All, " and ")
	case r.ERC721 != nil && r.ERC721.AdmitExpired:
		return erc721Words(*r.ERC721) + ", expired or not"
	case r.ERC721 != nil:
		return erc721Words(*r.ERC721)
	case r.ERC1155 != nil:
		return erc1155Words(*r.ERC1155)
	case r.ERC20 != nil:
		return erc20Words(*r.ERC20)
	case r.User != nil:
		return "be the user (ERC-4907) of " + timedWords(*r.User)
	case r.Subscription != nil:
		return "hold a subscription that has not expired (ERC-5643) to " + timedWords(*r.Subscription)
	case len(r.Allow) == 1:
		return "be the one listed wallet" // public, so it must not name the wallets
	default:
		return fmt.Sprintf("be one of %d listed wallets", len(r.Allow))
	}
}

func join(rules []model.Rule, word string) string {
	var parts []string
	for _, r := range rules {
		s := DescribeRule(r)
		if len(rules) > 1 && (r.Any != nil || r.All != nil) {
			s = "(" + s + ")"
		}
		parts = append(parts, s)
	}
	return strings.Join(parts, word)
}

func timedWords(t model.TimedRule) string {
	of := fmt.Sprintf("%s on chain %d", evm.Checksum(t.Contract), t.Chain)
	switch len(t.TokenIDs) {
	case 0:
		return "a token of " + of
	case 1:
		return "token " + t.TokenIDs[0] + " of " + of
	}
	return "one of the tokens " + strings.Join(t.TokenIDs[:min(len(t.TokenIDs), 5)], ", ") + " of " + of
}

func erc721Words(r model.ERC721Rule) string {
	what := "a token"
	switch {
	case len(r.TokenIDs) == 1:
		what = "token " + r.TokenIDs[0]
	case len(r.TokenIDs) > 1:
		what = fmt.Sprintf("%d of the tokens %s", r.Min, strings.Join(r.TokenIDs, ", "))
	case r.Min > 1:
		what = fmt.Sprintf("%d tokens", r.Min)
	}
	return fmt.Sprintf("hold %s of %s on chain %d", what, evm.Checksum(r.Contract), r.Chain)
}

func erc1155Words(r model.ERC1155Rule) string {
	what := "token " + r.TokenID
	if r.Min > 1 {
		what = fmt.Sprintf("%d of token %s", r.Min, r.TokenID)
	}
	return fmt.Sprintf("hold %s of %s on chain %d", what, evm.Checksum(r.Contract), r.Chain)
}

func erc20Words(r model.ERC20Rule) string {
	return fmt.Sprintf("hold at least %s of the smallest unit of %s on chain %d", r.Min, evm.Checksum(r.Contract), r.Chain)
}

// holderWords says whose tokens count besides the wallet's own.
func holderWords(g model.Gate) (words string) {
	switch d := g.Delegates; {
	case d == nil:
	case d.Rights.IsZero():
		words += "; or be a delegate of such a wallet (delegate.xyz)"
	default:
		words += fmt.Sprintf("; or be a delegate of such a wallet (delegate.xyz, rights %s or all)", d.Rights)
	}
	if g.Bound != nil {
		words += "; tokens in a token-bound account (ERC-6551) count for the holder of that account's token"
	}
	return words
}
