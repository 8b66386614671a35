package entitlement

import (
	"fmt"
	"math/big"
	"slices"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	words "github.com/streamgate/streamgate/internal/model/gate"
)

// maxReasons bounds how many branches of a rule a reason lists.
const maxReasons = 3

// answer is what one rule says about a wallet, and why.
type answer struct {
	model.RuleAnswer
	parts []answer // of any and all

	chain   model.ChainID // that decided; 0 if none did
	expiry  expiry        // if it is allowed
	ended   time.Time     // when the right of a rule without parts has expired, if that is why it refuses
	counted string        // how many tokens count, if the balance does not tell
	watch   []model.TokenRef
	holders []model.Wallet // other wallets whose holdings count, or may soon
}

// newAnswer returns an empty answer for a rule without parts.
func newAnswer(chain model.ChainID, rule string) answer {
	return answer{RuleAnswer: model.RuleAnswer{Rule: rule}, chain: chain}
}

// addPath adds the accounts and tokens between an address and the wallet to the dependencies,
// because the answer may change with them.
func (a *answer) addPath(w ownerPath) {
	a.watch, a.holders = appendNew(a.watch, w.tokens), appendNew(a.holders, w.accounts)
}

// addDependencies adds the dependencies of another answer.
func (a *answer) addDependencies(o answer) {
	a.watch, a.holders = appendNew(a.watch, o.watch), appendNew(a.holders, o.holders)
}

// through lists the contracts of all rules that contribute to an answer that allows.
func (a answer) through() (out []model.TokenRef) {
	if !a.Allowed {
		return nil
	}
	for _, part := range a.parts {
		out = appendNew(out, part.through())
	}
	if len(a.parts) == 0 && len(a.Tokens) > 0 {
		out = []model.TokenRef{{Chain: a.Tokens[0].Chain, Contract: a.Tokens[0].Contract}}
	}
	return out
}

// appendNew adds the items that the list does not have.
func appendNew[T comparable](list, more []T) []T {
	for _, t := range more {
		if !slices.Contains(list, t) {
			list = append(list, t)
		}
	}
	return list
}

// subject is the wallet that a gate is applied to, and what else counts as its holdings.
type subject struct {
	wallet    model.Wallet
	delegates *model.Delegates
	bound     *model.Bound
	// exhaustive also looks at vaults and token-bound accounts if the wallet's own holdings suffice.
	exhaustive bool
}

// evalRule applies a rule to the known facts. Its only side effect is that s records which facts
// were looked up.
func evalRule(r model.Rule, p subject, s *factView) answer {
	switch {
	case r.Any != nil:
		return evalAny(r, p, s)
	case r.All != nil:
		return evalAll(r, p, s)
	case r.Allow != nil:
		return evalAllow(r.Allow, p.wallet)
	}
	own := evalClaim(r, claim{who: p.wallet}, p, s)
	if p.delegates == nil || own.Allowed && own.expiry.at.IsZero() && !p.exhaustive {
		return own
	}
	return p.evalVaults(r, own, s)
}

// evalVaults lets a rule also be satisfied by a vault that delegated to the wallet.
func (p subject) evalVaults(r model.Rule, own answer, s *factView) answer {
	out := own
	vaults, readable := p.vaults(r, s)
	answers := []answer{own}
	for _, c := range vaults {
		a := evalClaim(r, c, p, s)
		out.addDependencies(a)
		out.holders = appendNew(out.holders, []model.Wallet{c.who})
		answers = append(answers, a)
		if a.Allowed && !out.Allowed {
			out.Allowed, out.Tokens, out.Satisfy, out.Holder = true, a.Tokens, "", c.who
			out.Rule, out.Reason = a.Rule+", delegated by "+c.who.Short(), a.Reason+", and delegated to "+p.wallet.Short()
		}
	}
	switch {
	case out.Allowed:
		out.expiry = latestExpiry(answers)
	case !readable:
		out.Reason += "; the delegations to it cannot be read"
	case len(vaults) == 1:
		out.Reason += "; the wallet that delegated to it does not qualify either"
	case len(vaults) > 1:
		out.Reason += fmt.Sprintf("; the %d wallets that delegated to it do not qualify either", len(vaults))
	}
	return out
}

// evalClaim applies a rule without parts to one wallet's holdings.
func evalClaim(r model.Rule, c claim, p subject, s *factView) answer {
	switch {
	case r.ERC721 != nil:
		return evalERC721(*r.ERC721, c, p, s)
	case r.ERC1155 != nil:
		return evalERC1155(*r.ERC1155, c, p, s)
	case r.ERC20 != nil:
		return evalERC20(*r.ERC20, c, p, s)
	case r.User != nil:
		return evalUser(*r.User, c, p, s)
	default:
		return evalSubscription(*r.Subscription, c, p, s)
	}
}

// evalParts applies the rules of an `any` or `all`.
func evalParts(rules []model.Rule, p subject, s *factView) (out answer) {
	for _, sub := range rules {
		a := evalRule(sub, p, s)
		out.parts, out.Rules = append(out.parts, a), append(out.Rules, a.RuleAnswer)
		out.addDependencies(a)
	}
	return out
}

// evalAny is satisfied by the first satisfied branch; otherwise it lists what is wrong with each.
// Branches that need no vault come first: anybody can delegate to a wallet, and could otherwise
// pause its viewer by moving the delegated token.
func evalAny(r model.Rule, p subject, s *factView) answer {
	out := evalParts(r.Any, p, s)
	var rules, reasons []string
	own := slices.ContainsFunc(out.parts, func(a answer) bool { return a.Allowed && a.Holder.IsZero() })
	for _, a := range out.parts {
		if a.Allowed && (a.Holder.IsZero() || !own) {
			out.Rule, out.Allowed, out.Reason, out.Tokens, out.Holder = a.Rule, true, a.Reason, a.Tokens, a.Holder
			out.chain, out.expiry = a.chain, latestExpiry(out.parts)
			return out
		}
		rules, reasons = append(rules, a.Rule), append(reasons, a.Reason)
		if out.chain == 0 {
			out.chain = a.chain
		}
	}
	out.Rule, out.Reason, out.Satisfy = joinFew(rules, " or "), joinFew(reasons, "; "), words.DescribeRule(r)
	return out
}

// evalAll needs every branch; otherwise it reports the first that fails.
func evalAll(r model.Rule, p subject, s *factView) answer {
	out := evalParts(r.All, p, s)
	var rules, reasons, missing []string
	failed := -1
	for i, a := range out.parts {
		if !a.Allowed {
			missing = append(missing, a.Satisfy)
			if failed < 0 {
				failed = i
			}
			continue
		}
		rules, reasons = append(rules, a.Rule), append(reasons, a.Reason)
		out.Tokens = append(out.Tokens, a.Tokens...)
		if !a.Holder.IsZero() {
			out.Holder = a.Holder
		}
		if out.chain == 0 {
			out.chain = a.chain
		}
	}
	if failed >= 0 {
		a := out.parts[failed]
		out.Rule, out.Reason, out.Satisfy, out.chain = a.Rule, a.Reason, strings.Join(missing, " and "), a.chain
		out.Tokens, out.Holder = nil, model.Wallet{}
		return out
	}
	out.Allowed, out.Rule, out.Reason, out.expiry = true, joinFew(rules, " and "), joinFew(reasons, "; "), earliestExpiry(out.parts)
	return out
}

func evalAllow(list []model.Wallet, w model.Wallet) answer {
	for _, a := range list {
		if a == w {
			out := newAnswer(0, "allow "+w.Short())
			out.Allowed, out.Reason = true, w.Short()+" is on the allow list"
			return out
		}
	}
	out := newAnswer(0, fmt.Sprintf("allow %d wallets", len(list)))
	out.Reason, out.Satisfy = w.Short()+" is not on the allow list", words.DescribeRule(model.Rule{Allow: list})
	return out
}

// count formats a number with its unit: "1 token", "2 tokens".
func count(n *big.Int, unit string) string {
	if n.IsInt64() && n.Int64() == 1 {
		return "1 " + unit
	}
	return fmt.Sprintf("%v %ss", n, unit)
}

// tokenList names tokens by their ids.
func tokenList(ids []string) string {
	if len(ids) == 1 {
		return "token " + ids[0]
	}
	return "tokens " + joinFew(ids, ", ")
}

// joinFew joins the first items and counts the rest, because people read the result and receipts
// contain it.
func joinFew(items []string, sep string) string {
	if n := len(items) - maxReasons; n > 0 {
		return fmt.Sprintf("%s%s%d more", strings.Join(items[:maxReasons], sep), sep, n)
	}
	return strings.Join(items, sep)
}
