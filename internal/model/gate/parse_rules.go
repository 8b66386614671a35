package gate

import (
	"encoding/json"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// rule parses an object with exactly one key, the kind of rule.
func (p *parser) rule(obj object, at string, depth int) model.Rule {
	if p.rules++; p.rules > maxRules {
		p.invalid(at, "more than %d rules", maxRules)
	}
	if depth > maxDepth {
		p.invalid(at, "rules are nested more than %d levels deep", maxDepth)
	}
	const want = "want exactly one of any, all, erc721, erc1155, erc20, erc4907_user, erc5643, allow (or public)"
	switch len(obj) {
	case 0:
		p.invalid(at, "has no rule, %s", want)
	case 1:
	default:
		p.invalid(at, "has the rules %s, %s. To combine rules, put them into a list: {\"any\": [{…}, {…}]}", strings.Join(obj.keys(), " and "), want)
	}
	if p.err != nil {
		return model.Rule{}
	}
	kind := obj.keys()[0]
	raw, at := obj[kind], at+"/"+escape(kind)
	switch kind {
	case "any":
		return model.Rule{Any: p.rulesOf(raw, at, depth)}
	case "all":
		return model.Rule{All: p.rulesOf(raw, at, depth)}
	case "erc721":
		return model.Rule{ERC721: p.erc721(raw, at)}
	case "allow":
		return model.Rule{Allow: p.allow(raw, at)}
	case "erc4907_user":
		return model.Rule{User: p.timed(raw, at)}
	case "erc5643":
		return model.Rule{Subscription: p.timed(raw, at)}
	case "erc1155":
		return model.Rule{ERC1155: p.erc1155(raw, at)}
	case "erc20":
		return model.Rule{ERC20: p.erc20(raw, at)}
	default:
		p.invalid(at, "unknown key %q", kind)
	}
	return model.Rule{}
}

func (p *parser) rulesOf(raw json.RawMessage, at string, depth int) []model.Rule {
	var out []model.Rule
	for i, item := range p.list(raw, at, maxRules) {
		at := fmt.Sprintf("%s/%d", at, i)
		out = append(out, p.rule(p.object(item, at), at, depth+1))
	}
	return out
}

func (p *parser) erc721(raw json.RawMessage, at string) *model.ERC721Rule {
	obj := p.object(raw, at)
	p.onlyKeys(obj, at, "chain", "contract", "token_ids", "min", "admit_expired")
	r := &model.ERC721Rule{Min: 1}
	r.Chain, r.Contract = p.collection(obj, at)
	if raw, ok := obj["admit_expired"]; ok {
		r.AdmitExpired = p.boolean(raw, at+"/admit_expired")
	}
	if raw, ok := obj["token_ids"]; ok {
		r.TokenIDs = p.tokenIDs(raw, at+"/token_ids")
	}
	if raw, ok := obj["min"]; ok {
		if r.Min = p.number(raw, at+"/min"); r.Min == 0 {
			p.invalid(at+"/min", "0: want at least 1")
		}
		if r.TokenIDs != nil && r.Min > uint64(len(r.TokenIDs)) {
			p.invalid(at+"/min", "%d is impossible: token_ids has only %d tokens", r.Min, len(r.TokenIDs))
		}
	}
	return r
}

// timed parses erc4907_user and erc5643.
func (p *parser) timed(raw json.RawMessage, at string) *model.TimedRule {
	obj := p.object(raw, at)
	p.onlyKeys(obj, at, "chain", "contract", "token_ids")
	r := &model.TimedRule{}
	r.Chain, r.Contract = p.collection(obj, at)
	if raw, ok := obj["token_ids"]; ok {
		r.TokenIDs = p.tokenIDs(raw, at+"/token_ids")
	}
	return r
}

// collection parses the chain and the contract of a rule.
func (p *parser) collection(obj object, at string) (model.ChainID, model.Address) {
	chain := model.ChainID(p.number(obj.need(p, at, "chain"), at+"/chain"))
	if _, ok := p.known.Chains[chain]; !ok {
		p.invalid(at+"/chain", "chain %d is not configured, want one of %s", chain, p.known.list())
	}
	return chain, p.address(obj.need(p, at, "contract"), at+"/contract")
}

func (p *parser) tokenIDs(raw json.RawMessage, at string) []string {
	var out []string
	for i, item := range p.list(raw, at, maxTokenIDs) {
		at := fmt.Sprintf("%s/%d", at, i)
		s := p.decimal(item, at, "a token id")
		if slices.Contains(out, s) {
			p.invalid(at, "token %s is listed twice", s)
		}
		out = append(out, s)
	}
	return out
}

func (p *parser) allow(raw json.RawMessage, at string) []model.Wallet {
	var out []model.Wallet
	for i, item := range p.list(raw, at, maxAllow) {
		out = append(out, p.address(item, fmt.Sprintf("%s/%d", at, i)))
	}
	return out
}

func (p *parser) address(raw json.RawMessage, at string) model.Address {
	s := p.text(raw, at)
	if p.err != nil {
		return model.Address{}
	}
	a, err := evm.ParseAddress(s)
	if err != nil {
		p.invalid(at, "%s", fault.Detail(err))
	} else if a.IsZero() {
		p.invalid(at, "is the zero address, which nobody owns")
	}
	return a
}

// erc1155 parses a rule for an amount of one token id.
func (p *parser) erc1155(raw json.RawMessage, at string) *model.ERC1155Rule {
	obj := p.object(raw, at)
	p.onlyKeys(obj, at, "chain", "contract", "token_id", "min")
	r := &model.ERC1155Rule{Min: 1}
	r.Chain, r.Contract = p.collection(obj, at)
	r.TokenID = p.decimal(obj.need(p, at, "token_id"), at+"/token_id", "a token id")
	if raw, ok := obj["min"]; ok {
		if r.Min = p.number(raw, at+"/min"); r.Min == 0 {
			p.invalid(at+"/min", "0: want at least 1")
		}
	}
	return r
}

// erc20 parses a rule for an amount in the smallest unit. The amount is text, because a JSON
// number cannot hold it exactly.
func (p *parser) erc20(raw json.RawMessage, at string) *model.ERC20Rule {
	obj := p.object(raw, at)
	p.onlyKeys(obj, at, "chain", "contract", "min")
	r := &model.ERC20Rule{}
	r.Chain, r.Contract = p.collection(obj, at)
	if r.Min = p.decimal(obj.need(p, at, "min"), at+"/min", "an amount in the smallest unit"); r.Min == "0" {
		p.invalid(at+"/min", "0: want at least 1")
	}
	return r
}

// maxWord is 2^256 - 1.
var maxWord = new(big.Int).Sub(new(big.Int).Lsh(big.NewInt(1), 256), big.NewInt(1))

// decimal parses a number of up to 256 bits in text, without sign or leading zeros.
func (p *parser) decimal(raw json.RawMessage, at, what string) string {
	s := p.text(raw, at)
	// 256 bits have at most 78 digits: do not convert longer text.
	if n, ok := new(big.Int).SetString(s[:min(len(s), 80)], 10); p.err == nil &&
		(!ok || len(s) > 80 || n.Sign() < 0 || n.Cmp(maxWord) > 0 || n.String() != s) {
		p.invalid(at, "%.90q: want %s in decimal, as text", s, what)
	}
	return s
}
