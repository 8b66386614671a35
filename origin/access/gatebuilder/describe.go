package gatebuilder

import (
	"context"
	"encoding/json"
	"fmt"
	"math/big"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
)

// namesTimeout bounds the time for the names of contracts. Without it, the words have their addresses.
const namesTimeout = 2 * time.Second

// Part is one rule of a gate in words.
type Part struct {
	Pointer  string        `json:"pointer"` // JSON pointer into the gate
	Rule     string        `json:"rule"`    // erc721, allow and so on
	Words    string        `json:"words"`   // completes "a wallet may watch if it …"
	Chain    model.ChainID `json:"chain,omitempty"`
	Contract string        `json:"contract,omitempty"`
	Name     string        `json:"name,omitempty"` // of the contract, if it could be read
}

// Description is a gate in words.
type Description struct {
	Sentence string `json:"sentence"`
	Parts    []Part `json:"parts"`
}

// Describe says in words whom a gate lets in, with the names of its contracts.
func (f *Finder) Describe(ctx context.Context, raw json.RawMessage) (Description, error) {
	g, err := f.cfg.Gate(raw)
	if err != nil {
		return Description{}, fault.Wrap("origin/access/gatebuilder.Describe", err)
	}
	if g.Public {
		return Description{Sentence: "Everybody may watch.", Parts: []Part{}}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, namesTimeout)
	defer cancel()
	w := writer{f: f, facts: f.factsOf(ctx, g.Rule.Contracts()), parts: []Part{}}
	said := "A wallet may watch if it " + w.rule(g.Rule, "", 0) + "."
	if g.SeatsPerToken == 1 {
		said += " One viewer for each pass at a time."
	} else if g.SeatsPerToken > 1 {
		said += fmt.Sprintf(" Up to %d viewers for each pass at a time.", g.SeatsPerToken)
	}
	if g.Delegates != nil {
		said += " Passes in a vault count for the wallet that the vault has chosen."
	}
	if g.Bound != nil {
		said += " What a token's own account holds counts for the holder of the token."
	}
	return Description{said, w.parts}, nil
}

// writer puts rules into words.
type writer struct {
	f     *Finder
	facts map[model.TokenRef]model.ContractFacts
	parts []Part
}

func (w *writer) rule(r model.Rule, at string, depth int) string {
	switch {
	case r.Any != nil:
		return w.join(r.Any, at+"/any", " or ", depth)
	case r.All != nil:
		return w.join(r.All, at+"/all", " and ", depth)
	}
	p := w.part(r, at)
	w.parts = append(w.parts, p)
	return p.Words
}

func (w *writer) join(rules []model.Rule, at, word string, depth int) string {
	var all []string
	for i, r := range rules {
		all = append(all, w.rule(r, fmt.Sprintf("%s/%d", at, i), depth+1))
	}
	said := strings.Join(all, word)
	if depth > 0 && len(rules) > 1 {
		return "(" + said + ")"
	}
	return said
}

// part describes a rule without parts.
func (w *writer) part(r model.Rule, at string) Part {
	p := Part{Pointer: at}
	name := func(chain model.ChainID, contract model.Address) string {
		facts := w.facts[model.TokenRef{Chain: chain, Contract: contract}]
		p.Chain, p.Contract, p.Name = chain, evm.Checksum(contract), facts.Name
		if p.Name == "" {
			return contract.Short() + " on " + w.f.chainName(chain)
		}
		return p.Name
	}
	switch {
	case r.ERC721 != nil:
		p.Rule = "erc721"
		of := name(r.ERC721.Chain, r.ERC721.Contract)
		switch ids := r.ERC721.TokenIDs; {
		case len(ids) == 0:
			p.Words = fmt.Sprintf("holds at least %d %s", r.ERC721.Min, of)
		case len(ids) == 1:
			p.Words = "holds " + of + " no. " + ids[0]
		default:
			p.Words = fmt.Sprintf("holds at least %d %s of no. %s", r.ERC721.Min, of, few(ids))
		}
		if r.ERC721.AdmitExpired {
			p.Words += ", expired or not"
		}
	case r.ERC1155 != nil:
		p.Rule = "erc1155"
		p.Words = fmt.Sprintf("holds at least %d %s no. %s", r.ERC1155.Min, name(r.ERC1155.Chain, r.ERC1155.Contract), r.ERC1155.TokenID)
	case r.ERC20 != nil:
		p.Rule = "erc20"
		of := name(r.ERC20.Chain, r.ERC20.Contract)
		facts, known := w.facts[model.TokenRef{Chain: r.ERC20.Chain, Contract: r.ERC20.Contract}]
		if amount, ok := new(big.Int).SetString(r.ERC20.Min, 10); ok && known {
			p.Words = "holds at least " + evm.Units(amount, facts.Decimals) + " " + of
		} else {
			p.Words = "holds at least " + r.ERC20.Min + " of the smallest unit of " + of
		}
	case r.User != nil:
		p.Rule = "erc4907_user"
		p.Words = "rents " + oneOf(name(r.User.Chain, r.User.Contract), r.User.TokenIDs)
	case r.Subscription != nil:
		p.Rule = "erc5643"
		p.Words = "has a running subscription with " + oneOf(name(r.Subscription.Chain, r.Subscription.Contract), r.Subscription.TokenIDs)
	case len(r.Allow) == 1:
		p.Rule, p.Words = "allow", "is the wallet on your list"
	default:
		p.Rule, p.Words = "allow", fmt.Sprintf("is one of the %d wallets on your list", len(r.Allow))
	}
	p.Pointer += "/" + p.Rule
	return p
}

func oneOf(name string, ids []string) string {
	if len(ids) == 0 {
		return "a " + name
	}
	return name + " no. " + few(ids)
}

// few lists the first ids and counts the rest.
func few(ids []string) string {
	const most = 5
	if len(ids) > most {
		return fmt.Sprintf("%s and %d more", strings.Join(ids[:most], ", "), len(ids)-most)
	}
	return strings.Join(ids, ", ")
}
