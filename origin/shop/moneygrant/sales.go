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
	"github.com/streamgate/streamgate/origin/shop/passes"
)

func saleID(ref model.SaleRef) string { return fmt.Sprintf("%d-%s", ref.Chain, ref.Contract) }

func isFree(priceWei string) bool { return priceWei == "0" }

func saleName(sale model.Sale) string {
	return strings.TrimPrefix(sale.PassName+", "+plans.PriceOf(sale), ", ")
}

// NoteSale must succeed before a new sale of a managed pass is stored. It takes no lock of the passes.
func (r *Registry) NoteSale(who account.Caller, ref model.SaleRef, terms passes.Terms) error {
	if isFree(terms.Price) {
		return nil
	}
	if err := r.Allow(who); err != nil {
		return err
	}
	return r.record(who, Sale, saleID(ref), maker{})
}

// noteOfferedSale records who first offers a sale that was made elsewhere. One that cannot be read counts as paid.
func (r *Registry) noteOfferedSale(who account.Caller, ref model.SaleRef, read []model.Sale) error {
	managed, isManaged := r.cfg.Catalog.ManagedSale(ref)
	m := maker{IsFree: isFree(managed.Price)}
	for _, sale := range read {
		if sale.SaleRef == ref {
			m = maker{Name: saleName(sale), Payee: evm.Checksum(sale.Creator), IsFree: isFree(sale.Price)}
		}
	}
	if !m.IsFree {
		if err := r.Allow(who); err != nil {
			return err
		}
	}

	if isManaged {
		hasMaker, err := r.makers.Has(rowOf(Sale, saleID(ref)))
		if err != nil || hasMaker {
			return err
		}
	}
	isOffered, err := r.cfg.Catalog.HasOffer(func(o model.Offer) bool { return slices.Contains(o.Sales, ref) })
	if err != nil || isOffered {
		return err
	}
	return r.record(who, Sale, saleID(ref), m)
}

// sales returns those that are offered, and those that can mint a managed pass, which anybody can buy from.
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
			if isFree(sale.Price) || sale.Closed || isWithdrawn {
				delete(out, saleID(ref))
				continue
			}

			name := saleName(model.Sale{SaleRef: ref, PassName: c.Name, Price: sale.Price, TokenPrice: sale.TokenPrice})
			out[saleID(ref)] = Grant{Name: name, Payee: evm.Checksum(sale.Creator)}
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
