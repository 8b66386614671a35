package model

import (
	"encoding/json"
	"maps"
	"slices"
	"time"
)

// Gate is a creator's rule for who may watch a video. internal/model/gate parses it from JSON;
// chain/entitlement decides whether a wallet passes it at a block.
type Gate struct {
	Public        bool               // open to all; Rule is then empty
	Rule          Rule               // the rule itself
	Confirmations map[ChainID]uint64 // blocks that a new right must be old; a loss counts at once
	MaxStaleness  time.Duration      // sessions are suspended if the chain view is older
	Recheck       time.Duration      // see RecheckWithin; 0 for MaxStaleness
	SeatsPerToken int                // 0 means no limit
	Delegates     *Delegates         // if not nil, delegates of a holder may watch
	Bound         *Bound             // if not nil, tokens in a token-bound account count for its holder
}

// RecheckWithin is how soon the loss of a right must be noticed if no event reports it.
func (g Gate) RecheckWithin() time.Duration {
	if g.Recheck == 0 {
		return g.MaxStaleness
	}
	return g.Recheck
}

// Delegates selects the delegations (delegate.xyz v2) that count.
type Delegates struct {
	// Rights of limited delegations that count besides unlimited ones; zero for none.
	Rights Hash
	// Registries are the delegate.xyz contracts, one for each chain of the gate.
	Registries map[ChainID]Address
}

// Bound selects the token-bound accounts (ERC-6551) that count. A deployed account counts if a
// rule finds that it holds a token. Those in Accounts also count before they are deployed, and
// for rules about amounts.
type Bound struct{ Accounts []BoundAccounts }

// BoundAccounts are the accounts of one implementation for the tokens of a collection. Without
// TokenIDs, these are the tokens that the wallet ever received.
type BoundAccounts struct {
	Chain          ChainID
	Contract       Address
	TokenIDs       []string // decimal
	Implementation Address
	Salt           Hash
}

// Right is the question whether a wallet passes a gate. Gate is the creator's JSON.
type Right struct {
	Gate    json.RawMessage
	Wallet  Wallet
	Passkey *Voucher // the login that the proof must name; nil for a wallet with a key
}

// GateFault is a mistake in a gate that only the chain reveals, such as a contract of another
// kind than the rule expects, or more confirmations than a provider can check.
type GateFault struct {
	At     string // JSON pointer into the gate
	Detail string
}

// Rule is a tree. Exactly one of its fields is set.
type Rule struct {
	Any     []Rule
	All     []Rule
	ERC721  *ERC721Rule
	ERC1155 *ERC1155Rule
	ERC20   *ERC20Rule
	// User (ERC-4907): the wallet is the token's current user.
	User *TimedRule
	// Subscription (ERC-5643): the wallet holds a token whose subscription has not expired.
	Subscription *TimedRule
	Allow        []Wallet
}

// TimedRule asks for one token of a collection until an expiry that the contract sets. Without
// TokenIDs, any token counts that the wallet ever received.
type TimedRule struct {
	Chain    ChainID
	Contract Address
	TokenIDs []string // decimal
}

// ERC721Rule asks for Min tokens of a collection. Without TokenIDs, all its tokens count.
type ERC721Rule struct {
	Chain    ChainID
	Contract Address
	TokenIDs []string // decimal
	Min      uint64   // at least 1
	// AdmitExpired also counts tokens whose subscription (ERC-5643) has ended.
	AdmitExpired bool
}

// ERC1155Rule asks for Min units of one token id.
type ERC1155Rule struct {
	Chain    ChainID
	Contract Address
	TokenID  string // decimal
	Min      uint64 // at least 1
}

// ERC20Rule asks for an amount of a coin in its smallest unit.
type ERC20Rule struct {
	Chain    ChainID
	Contract Address
	Min      string // decimal, at least 1
}

// Contracts lists the contracts whose events may change the gate's answer: those of its rules,
// then those for delegations and token-bound accounts.
func (g Gate) Contracts() []TokenRef {
	out := g.Rule.Contracts()
	add := func(ref TokenRef) {
		if !slices.Contains(out, ref) {
			out = append(out, ref)
		}
	}
	if g.Delegates != nil {
		for _, c := range slices.Sorted(maps.Keys(g.Delegates.Registries)) {
			add(TokenRef{Chain: c, Contract: g.Delegates.Registries[c]})
		}
	}
	if g.Bound != nil {
		for _, a := range g.Bound.Accounts {
			add(TokenRef{Chain: a.Chain, Contract: a.Contract})
		}
	}
	return out
}

// Contracts lists the contracts that the rule and the rules in it name.
func (r Rule) Contracts() []TokenRef {
	seen := map[TokenRef]bool{}
	var out []TokenRef
	r.walk(func(r Rule) {
		ref, ok := r.contract()
		if ok && !seen[ref] {
			seen[ref] = true
			out = append(out, ref)
		}
	})
	return out
}

// CountsOnlyERC721 reports whether the rule names a contract as ERC-721, and nowhere as ERC-20 or ERC-1155.
func (r Rule) CountsOnlyERC721(contract TokenRef) bool {
	unique, fungible := r.kindsOf(contract)
	return unique && !fungible
}

// CountsFungible reports whether the rule names a contract as ERC-20 or ERC-1155.
func (r Rule) CountsFungible(contract TokenRef) bool {
	_, fungible := r.kindsOf(contract)
	return fungible
}

func (r Rule) kindsOf(contract TokenRef) (unique, fungible bool) {
	r.walk(func(r Rule) {
		if ref, _ := r.contract(); ref == contract {
			unique, fungible = unique || r.ERC721 != nil, fungible || r.ERC20 != nil || r.ERC1155 != nil
		}
	})
	return unique, fungible
}

// Counts reports whether the rule counts a token: any of an ERC-721 or ERC-20 contract, or its id of an ERC-1155 one.
func (r Rule) Counts(token TokenRef) bool {
	counts := false
	r.walk(func(r Rule) {
		ref, _ := r.contract()
		if ref.Chain == token.Chain && ref.Contract == token.Contract {
			namesID := r.ERC1155 != nil && r.ERC1155.TokenID == token.ID
			counts = counts || r.ERC721 != nil || r.ERC20 != nil || namesID
		}
	})
	return counts
}

// Has reports whether the rule, or one in it, passes a test.
func (r Rule) Has(test func(Rule) bool) (found bool) {
	r.walk(func(r Rule) { found = found || test(r) })
	return found
}

// Validity says whether a token has an expiry, and whether that has passed.
type Validity int

// The values of Validity.
const (
	TokenRuns Validity = iota
	TokenExpired
	TokenPermanent
)

// ValidityOf returns TokenExpired or TokenRuns.
func ValidityOf(isExpired bool) Validity {
	if isExpired {
		return TokenExpired
	}
	return TokenRuns
}

// IsMetBy reports whether holding one ERC-721 token is enough for the rule.
func (r Rule) IsMetBy(token TokenRef, v Validity) bool {
	meets := func(sub Rule) bool { return sub.IsMetBy(token, v) }
	covers := func(ids []string) bool {
		ref, _ := r.contract()
		return ref.Chain == token.Chain && ref.Contract == token.Contract && (ids == nil || slices.Contains(ids, token.ID))
	}
	switch {
	case r.Any != nil:
		return slices.ContainsFunc(r.Any, meets)
	case r.All != nil:
		return !slices.ContainsFunc(r.All, func(sub Rule) bool { return !meets(sub) })
	case r.ERC721 != nil:
		return r.ERC721.Min <= 1 && (v != TokenExpired || r.ERC721.AdmitExpired) && covers(r.ERC721.TokenIDs)
	case r.Subscription != nil:
		return v == TokenRuns && covers(r.Subscription.TokenIDs)
	}
	return false
}

// AdmitsNonHolders reports whether a contract can admit a wallet that holds none of its tokens.
func (g Gate) AdmitsNonHolders(contract TokenRef) bool {
	rents := false
	g.Rule.walk(func(r Rule) {
		ref, _ := r.contract()
		rents = rents || (r.User != nil && ref == contract)
	})
	return rents || g.Delegates != nil || g.Bound != nil
}

// contract returns the contract of the rule itself.
func (r Rule) contract() (TokenRef, bool) {
	switch {
	case r.ERC721 != nil:
		return TokenRef{Chain: r.ERC721.Chain, Contract: r.ERC721.Contract}, true
	case r.ERC1155 != nil:
		return TokenRef{Chain: r.ERC1155.Chain, Contract: r.ERC1155.Contract}, true
	case r.ERC20 != nil:
		return TokenRef{Chain: r.ERC20.Chain, Contract: r.ERC20.Contract}, true
	case r.User != nil:
		return TokenRef{Chain: r.User.Chain, Contract: r.User.Contract}, true
	case r.Subscription != nil:
		return TokenRef{Chain: r.Subscription.Chain, Contract: r.Subscription.Contract}, true
	}
	return TokenRef{}, false
}

// Chains lists the chains of the gate's rules, in the order of the rules.
func (g Gate) Chains() []ChainID {
	seen := map[ChainID]bool{}
	var out []ChainID
	for _, c := range g.Rule.Contracts() {
		if !seen[c.Chain] {
			seen[c.Chain] = true
			out = append(out, c.Chain)
		}
	}
	return out
}

func (r Rule) walk(visit func(Rule)) {
	visit(r)
	for _, sub := range r.Any {
		sub.walk(visit)
	}
	for _, sub := range r.All {
		sub.walk(visit)
	}
}
