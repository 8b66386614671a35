package entitlement

import (
	"cmp"
	"context"
	"fmt"
	"math/big"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

const (
	// maxRequirements bounds the rules that Describe lists, because people read the list, and so its
	// calls.
	maxRequirements = 16
	// maxListedIDs bounds the token ids that it names for one rule.
	maxListedIDs = 20
)

// Describe compares what a wallet has of the contracts in a gate with what each rule asks for, and
// reads sales. at are the blocks of a verdict; other chains are read at their heads. What cannot be
// read is left out. If that leaves nothing, the error is Stale, so that an unreadable sale is not
// mistaken for a contract of another kind.
func (d *Decider) Describe(ctx context.Context, g model.Gate, w model.Wallet, at []model.BlockRef, sales []model.SaleRef) (model.RefusalDetails, error) {
	points := d.pointsOf(ctx, g, at, sales)
	var out model.RefusalDetails
	var rules errgroup.Group
	if !g.Public {
		out.Rules, out.Omitted = requirements(g.Rule)
		rules.Go(func() error { return completeRequirements(ctx, out.Rules, g, w, points) })
	}

	var unread int
	out.Sales, unread = d.readSales(ctx, points, sales, w)
	for i, sale := range out.Sales {
		for _, point := range points {
			if point.head.Chain == sale.Chain {
				out.Sales[i].ReadAt = point.head.Time
			}
		}
	}

	if g.Public && len(out.Sales) == 0 && unread > 0 {
		return out, fault.New("chain/entitlement.Describe", fault.Stale, "the sale cannot be read from its chain right now")
	}
	err := rules.Wait()
	return out, err
}

// completeRequirements adds names, balances and the answers of the rules. The watcher remembers the calls of its own
// decisions, so after a refusal this usually takes one round trip.
func completeRequirements(ctx context.Context, list []model.Requirement, g model.Gate, w model.Wallet, points []readPoint) error {
	var wanted []detail
	for i := range list {
		wanted = append(wanted, requirementDetails(&list[i], w)...)
	}
	var details sync.WaitGroup
	defer details.Wait()
	details.Go(func() { newDetailReader(points).read(ctx, wanted) })

	if len(points) < len(g.Chains()) {
		return nil
	}
	e, err := evaluateAt(ctx, g, w, points)
	if err != nil {
		return err
	}
	details.Wait()
	addAnswers(list, e.now)
	return nil
}

// pointsOf returns where to read the chains of a gate and of sales: at the given blocks, or else at
// the heads. Chains that are not watched are left out.
func (d *Decider) pointsOf(ctx context.Context, g model.Gate, at []model.BlockRef, sales []model.SaleRef) (out []readPoint) {
	chains := g.Chains()
	for _, s := range sales {
		chains = appendNew(chains, []model.ChainID{s.Chain})
	}
	for _, c := range chains {
		watcher, err := d.watcher(c)
		if err != nil {
			continue
		}
		b := minBlock(c, at)
		if b.Hash.IsZero() {
			v := watcher.RecentView(ctx)
			if v == nil {
				continue
			}
			b = v.Head
		}
		out = append(out, readPoint{source: watcher, head: b, confirmed: b, chainTime: b.Time, natures: d.natures})
	}
	return out
}

// requirements lists the rules without parts, in their order.
func requirements(r model.Rule) (out []model.Requirement, omitted int) {
	walkLeaves(r, func(r model.Rule) {
		if len(out) == maxRequirements {
			omitted++
			return
		}
		out = append(out, requirementOf(r))
	})
	return out, omitted
}

func walkLeaves(r model.Rule, visit func(model.Rule)) {
	for _, sub := range append(r.Any[:len(r.Any):len(r.Any)], r.All...) {
		walkLeaves(sub, visit)
	}
	if len(r.Any)+len(r.All) == 0 {
		visit(r)
	}
}

// requirementOf says what a rule asks for.
func requirementOf(r model.Rule) (h model.Requirement) {
	switch {
	case r.ERC721 != nil:
		h = model.Requirement{Rule: "erc721", Chain: r.ERC721.Chain, Contract: r.ERC721.Contract, TokenIDs: r.ERC721.TokenIDs, Needed: fmt.Sprint(r.ERC721.Min)}
	case r.ERC1155 != nil:
		h = model.Requirement{Rule: "erc1155", Chain: r.ERC1155.Chain, Contract: r.ERC1155.Contract, TokenIDs: []string{r.ERC1155.TokenID}, Needed: fmt.Sprint(r.ERC1155.Min)}
	case r.ERC20 != nil:
		h = model.Requirement{Rule: "erc20", Chain: r.ERC20.Chain, Contract: r.ERC20.Contract, Needed: r.ERC20.Min}
	case r.User != nil:
		h = model.Requirement{Rule: "erc4907_user", Chain: r.User.Chain, Contract: r.User.Contract, TokenIDs: r.User.TokenIDs, Needed: "1"}
	case r.Subscription != nil:
		h = model.Requirement{Rule: "erc5643", Chain: r.Subscription.Chain, Contract: r.Subscription.Contract, TokenIDs: r.Subscription.TokenIDs, Needed: "1"}
	case r.Allow != nil:
		h = model.Requirement{Rule: "allow"}
	}
	h.TokenIDs = h.TokenIDs[:min(len(h.TokenIDs), maxListedIDs)]
	return h
}

// requirementDetails are the calls that complete a requirement: what the wallet has, and the contract's name.
func requirementDetails(h *model.Requirement, w model.Wallet) []detail {
	if h.Rule == "allow" {
		return nil
	}
	balance := balanceOf(w)
	if h.Rule == "erc1155" {
		balance = balanceOfID(w, h.TokenIDs[0])
	}
	ask := func(data string, take func([]byte)) detail {
		return detail{detailCall{h.Chain, h.Contract, data}, take}
	}
	out := []detail{
		ask(balance, func(b []byte) { h.Held = decimal(b) }),
		ask(nameCall, func(b []byte) { h.Name = shownText(b) }),
		ask(symbolCall, func(b []byte) { h.Symbol = shownText(b) }),
	}
	if h.Rule == "erc20" {
		out = append(out, ask(decimalsCall, func(b []byte) {
			if len(b) == word && isUint8(b, int(b[word-1])) {
				h.Decimals = int(b[word-1])
			}
		}))
	}
	return out
}

// addAnswers adds the answers of the rules, which are in the same order.
func addAnswers(list []model.Requirement, a answer) {
	i := 0
	var visit func(answer)
	visit = func(a answer) {
		for _, part := range a.parts {
			visit(part)
		}
		if len(a.parts) == 0 && i < len(list) {
			list[i].Enough, list[i].Reason = a.Allowed, a.Reason
			list[i].Held = cmp.Or(a.counted, list[i].Held)
			if !a.Allowed { // a vault's token may count although the wallet's own has expired
				list[i].EndedAt = a.ended
			}
			i++
		}
	}
	visit(a)
}

// decimal formats a word as a number; empty if it is not one word.
func decimal(b []byte) string {
	if len(b) != word {
		return ""
	}
	return new(big.Int).SetBytes(b).String()
}
