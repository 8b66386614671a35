package gate

import (
	"encoding/json"
	"fmt"

	"github.com/streamgate/streamgate/internal/model"
)

const (
	maxBound = 16 // entries of token_bound
	// maxBoundIDs limits the tokens of all entries together; each needs a read from the chain.
	maxBoundIDs = 256
)

// delegates parses whether delegates may watch: true, false, or an object with the rights
// that a limited delegation needs.
func (p *parser) delegates(raw json.RawMessage, at string, r model.Rule) *model.Delegates {
	out := &model.Delegates{Registries: map[model.ChainID]model.Address{}}
	if isObject(raw) {
		obj := p.object(raw, at)
		p.onlyKeys(obj, at, "rights")
		if out.Rights = p.hash(obj.need(p, at, "rights"), at+"/rights"); out.Rights.IsZero() {
			p.invalid(at+"/rights", "is zero: write \"delegates\": true for delegations without limits")
		}
	} else if !p.boolean(raw, at) {
		return nil
	}
	for _, c := range r.Contracts() {
		out.Registries[c.Chain] = p.known.Registries[c.Chain]
	}
	if len(out.Registries) == 0 {
		p.invalid(at, "has no effect: no rule of this gate uses a contract")
	}
	return out
}

// bound parses whether token-bound accounts count: true, false, or a list of accounts that
// count even before they are deployed.
func (p *parser) bound(raw json.RawMessage, at string, r model.Rule) *model.Bound {
	out := &model.Bound{}
	var boolean bool
	if json.Unmarshal(raw, &boolean) == nil && string(raw) != "null" {
		if !boolean {
			return nil
		}
		if len(r.Contracts()) == 0 {
			p.invalid(at, "has no effect: no rule of this gate uses a contract")
		}
		return out
	}
	chains := map[model.ChainID]bool{}
	for _, c := range r.Contracts() {
		chains[c.Chain] = true
	}
	ids := 0
	for i, item := range p.list(raw, at, maxBound) {
		at := fmt.Sprintf("%s/%d", at, i)
		a := p.accounts(item, at)
		if !chains[a.Chain] {
			p.invalid(at+"/chain", "no rule of this gate uses chain %d", a.Chain)
		}
		if ids += len(a.TokenIDs); ids > maxBoundIDs {
			p.invalid(at+"/token_ids", "more than %d tokens in all entries together", maxBoundIDs)
		}
		out.Accounts = append(out.Accounts, a)
	}
	return out
}

func (p *parser) accounts(raw json.RawMessage, at string) model.BoundAccounts {
	obj := p.object(raw, at)
	p.onlyKeys(obj, at, "chain", "contract", "token_ids", "implementation", "salt")
	var a model.BoundAccounts
	a.Chain, a.Contract = p.collection(obj, at)
	a.Implementation = p.address(obj.need(p, at, "implementation"), at+"/implementation")
	if raw, ok := obj["token_ids"]; ok {
		a.TokenIDs = p.tokenIDs(raw, at+"/token_ids")
	}
	if raw, ok := obj["salt"]; ok {
		a.Salt = p.hash(raw, at+"/salt")
	}
	return a
}

// hash parses 32 bytes in hex.
func (p *parser) hash(raw json.RawMessage, at string) (h model.Hash) {
	s := p.text(raw, at)
	if p.err == nil && h.UnmarshalText([]byte(s)) != nil {
		p.invalid(at, "%.80q: want 0x and 64 hex digits", s)
	}
	return h
}

func isObject(raw json.RawMessage) bool { return len(raw) > 0 && raw[0] == '{' }
