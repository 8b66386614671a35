package loss

import (
	"slices"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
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

// emptied returns the passes that some gates name before a change, and none after it.
func (c *Counter) emptied(before, after []model.Gate) (out []EmptiedPass) {
	if c.Passes == nil {
		return nil
	}

	for _, own := range c.Passes.Collections.List() {
		ref := model.TokenRef{Chain: own.Chain, Contract: own.Contract}
		namesIt := func(g model.Gate) bool { return slices.Contains(g.Rule.Contracts(), ref) }
		if !slices.ContainsFunc(before, namesIt) || slices.ContainsFunc(after, namesIt) {
			continue
		}

		if p := c.describe(own); len(p.Prices) > 0 || p.ChainSales > 0 || p.Renewing > 0 {
			out = append(out, p)
		}
	}
	return out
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
