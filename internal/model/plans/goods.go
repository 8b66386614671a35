package plans

import (
	"slices"

	"github.com/streamgate/streamgate/internal/model"
)

// Goods is what a buyer gets: one token of a collection.
type Goods struct {
	Pass model.TokenRef
	// Expires is false for a permanent token, which the rule erc5643 refuses.
	Expires bool
}

// GoodsOf returns what a plan sells. Nobody knows whether another shop's tokens expire, so they count as permanent.
func GoodsOf(p model.OfferPlan) Goods {
	return Goods{Pass: p.PassRef(), Expires: p.Every != "" || p.Lasts > 0}
}

// SoldBy returns what a sale on the chain mints.
func SoldBy(s model.Sale) Goods {
	return Goods{Pass: model.TokenRef{Chain: s.Chain, Contract: s.Pass}, Expires: s.LastsSeconds > 0}
}

// Opens reports whether the token is enough for a gate, whatever its id.
func (t Goods) Opens(g model.Gate) bool {
	validity := model.TokenPermanent
	if t.Expires {
		validity = model.TokenRuns
	}
	return g.Public || g.Rule.IsMetBy(t.Pass, validity)
}

// OpensAll reports whether the token is enough for each of some gates.
func (t Goods) OpensAll(gates []model.Gate) bool {
	return !slices.ContainsFunc(gates, func(g model.Gate) bool { return !t.Opens(g) })
}

// Helps reports whether the token counts for a gate, perhaps only with others, or only with the right id. A public
// video may advertise anything.
func (t Goods) Helps(g model.Gate) bool { return g.Public || t.countsFor(g.Rule, true) }

// HelpsByCard is Helps for a token that is bought by card. Its id is a hash, which no gate can name in advance.
func (t Goods) HelpsByCard(g model.Gate) bool { return g.Public || t.countsFor(g.Rule, false) }

func (t Goods) countsFor(r model.Rule, mayHaveID bool) bool {
	fits := func(chain model.ChainID, contract model.Address, ids []string) bool {
		isNamed := chain == t.Pass.Chain && contract == t.Pass.Contract
		return isNamed && (ids == nil || mayHaveID)
	}
	switch {
	case r.ERC721 != nil:
		return fits(r.ERC721.Chain, r.ERC721.Contract, r.ERC721.TokenIDs)
	case r.Subscription != nil:
		return t.Expires && fits(r.Subscription.Chain, r.Subscription.Contract, r.Subscription.TokenIDs)
	}

	counts := func(sub model.Rule) bool { return t.countsFor(sub, mayHaveID) }
	return slices.ContainsFunc(r.Any, counts) || slices.ContainsFunc(r.All, counts)
}
