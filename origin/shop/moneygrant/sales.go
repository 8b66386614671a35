package moneygrant

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/plans"
	"github.com/streamgate/streamgate/origin/account"
)

func saleID(ref model.SaleRef) string { return fmt.Sprintf("%d-%s", ref.Chain, ref.Contract) }

// describe gives a free sale no payee.
func describe(sale model.Sale) Grant {
	price, payee := plans.PriceOf(sale), evm.Checksum(sale.Creator)
	if sale.Price == "0" {
		price, payee = "free", ""
	}
	return Grant{Name: strings.TrimPrefix(sale.PassName+", "+price, ", "), Payee: payee}
}

// NoteSale must succeed before a new sale of a managed pass is stored. It takes no lock of the passes.
func (r *Registry) NoteSale(who account.Caller, ref model.SaleRef) error {
	if err := r.Allow(who); err != nil {
		return err
	}
	return r.record(who, Sale, saleID(ref), maker{})
}

// noteOfferedSale records who first offers a sale that was made elsewhere.
func (r *Registry) noteOfferedSale(who account.Caller, ref model.SaleRef, read []model.Sale) error {
	if err := r.Allow(who); err != nil {
		return err
	}

	if _, isManaged := r.cfg.Catalog.ManagedSale(ref); isManaged {
		hasMaker, err := r.makers.Has(rowOf(Sale, saleID(ref)))
		if err != nil || hasMaker {
			return err
		}
	}
	isOffered, err := r.cfg.Catalog.HasOffer(func(o model.Offer) bool { return slices.Contains(o.Sales, ref) })
	if err != nil || isOffered {
		return err
	}

	var g Grant
	if i := slices.IndexFunc(read, func(sale model.Sale) bool { return sale.SaleRef == ref }); i >= 0 {
		g = describe(read[i])
	}
	return r.record(who, Sale, saleID(ref), maker{Name: g.Name, Payee: g.Payee})
}

// sales returns those that are offered, and the known sales of managed passes, because anybody can call a sale's contract.
func (r *Registry) sales() (map[string]Grant, error) {
	offers, err := r.cfg.Catalog.StoredOffers()
	out := map[string]Grant{}
	for _, o := range offers {
		for _, ref := range o.Sales {
			out[saleID(ref)] = Grant{}
		}
	}

	for _, c := range r.collections() {
		for _, sale := range r.cfg.Passes.Sales.Of(c.Contract) {
			ref := model.SaleRef{Chain: c.Chain, Contract: sale.Contract}
			_, isOffered := out[saleID(ref)]
			isWithdrawn := sale.Ending && !isOffered
			if sale.Closed || isWithdrawn {
				delete(out, saleID(ref))
				continue
			}

			out[saleID(ref)] = describe(model.Sale{SaleRef: ref, PassName: c.Name, Creator: sale.Creator, Price: sale.Price, TokenPrice: sale.TokenPrice})
		}
	}
	return out, err
}

func (r *Registry) endSales(ctx context.Context, ids map[string]bool) error {
	if err := r.withdraw(ctx, ids); err != nil {
		return err
	}

	for _, c := range r.collections() {
		for _, sale := range r.cfg.Passes.Sales.Of(c.Contract) {
			if !ids[saleID(model.SaleRef{Chain: c.Chain, Contract: sale.Contract})] {
				continue
			}
			if err := r.cfg.Passes.Sales.EndSale(c.Contract, sale.Contract); err != nil {
				return err
			}
		}
	}
	return nil
}

// Withdraw removes a sale from all offers.
func (r *Registry) Withdraw(ctx context.Context, sale model.SaleRef) error {
	return r.withdraw(ctx, map[string]bool{saleID(sale): true})
}

func (r *Registry) withdraw(ctx context.Context, ids map[string]bool) error {
	return r.removeFromOffers(ctx, func(o *model.Offer) {
		o.Sales = slices.DeleteFunc(slices.Clone(o.Sales), func(ref model.SaleRef) bool { return ids[saleID(ref)] })
	})
}
