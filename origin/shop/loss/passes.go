package loss

import (
	"slices"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/plans"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// EmptiedPass is a pass that loses its last video while it still takes money.
type EmptiedPass struct {
	Contract   string  `json:"contract"`
	Name       string  `json:"name"`
	Prices     []Price `json:"prices"`
	ChainSales int     `json:"chain_sales"`
	Renewing   int     `json:"renewing"`
}

// Price is that of an open sale by card.
type Price struct {
	Price cards.Money `json:"price"`
	Every string      `json:"every,omitempty"`
}

// emptied returns the passes that help through some gates before a change, and through none after it. The gates of
// drafts count only for passes with renewing members, because creators unpublish a course first, and delete it later.
func (c *Counter) emptied(before, drafts, after []model.Gate) (out []EmptiedPass) {
	if c.Passes == nil {
		return nil
	}

	for _, own := range c.Passes.Collections.List() {
		helps := c.goodsOf(own).Helps
		needsIt := func(g model.Gate) bool { return !g.Public && helps(g) }
		hadVideo := slices.ContainsFunc(before, needsIt)
		isConcerned := hadVideo || slices.ContainsFunc(drafts, needsIt)
		if !isConcerned || slices.ContainsFunc(after, needsIt) {
			continue
		}

		p := c.describe(own)
		if !hadVideo { // its sales stay as they are
			p.Prices, p.ChainSales = []Price{}, 0
		}
		if len(p.Prices) > 0 || p.ChainSales > 0 || p.Renewing > 0 {
			out = append(out, p)
		}
	}
	return out
}

// goodsOf returns the best that a collection sells. A sale can give its passes an expiry of its own.
func (c *Counter) goodsOf(own passes.Collection) plans.Goods {
	expires := own.Lasts > 0 ||
		slices.ContainsFunc(c.Cards.OpenSales(own.Contract), func(s cards.Sale) bool { return s.Lasts > 0 }) ||
		slices.ContainsFunc(c.Passes.Sales.Of(own.Contract), func(s passes.Sale) bool { return s.Lasts > 0 })
	return plans.Goods{Pass: model.TokenRef{Chain: own.Chain, Contract: own.Contract}, Expires: expires}
}

func (c *Counter) describe(own passes.Collection) EmptiedPass {
	out := EmptiedPass{Contract: evm.Checksum(own.Contract), Name: own.Name, Prices: []Price{}}
	out.Renewing = c.Cards.Renewals(own.Contract).Renewing
	for _, sale := range c.Cards.OpenSales(own.Contract) {
		out.Prices = append(out.Prices, Price{sale.Price, sale.Every})
	}

	for _, sale := range c.Passes.Sales.Of(own.Contract) {
		if sale.State != passes.Failed && !sale.Ending && !sale.Closed {
			out.ChainSales++
		}
	}
	return out
}

// freeSales returns the sales on the chain that give passes away, by collection.
func (c *Counter) freeSales() map[model.Address][]passes.Sale {
	if c.Passes == nil {
		return nil
	}

	out := map[model.Address][]passes.Sale{}
	for _, own := range c.Passes.Collections.List() {
		out[own.Contract] = slices.DeleteFunc(c.Passes.Sales.Of(own.Contract), func(s passes.Sale) bool { return s.Price != "0" })
	}
	return out
}
