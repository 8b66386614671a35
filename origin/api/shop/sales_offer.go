package shop

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/plans"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

// offerPassSale answers POST /v1/passes/{contract}/sales/{sale}:offer?chain=. It adds the sale to the offer of the pass,
// and counts the videos that gain it. That is a step of its own, because the operator pays for the claims of free sales.
func (s *Handlers) offerPassSale(w http.ResponseWriter, r *http.Request, pass model.TokenRef) error {
	at, err := rest.WalletOf("sale", r.PathValue("sale"))
	if err != nil {
		return err
	}

	notePass(r, pass.Contract, "sale", at.String())
	ref := model.SaleRef{Chain: pass.Chain, Contract: at}
	sales, err := s.salesOf(r.Context(), []model.SaleRef{ref})
	if err != nil {
		return err
	}
	if len(sales) == 0 || sales[0].Pass != pass.Contract {
		return fault.New("origin/api/shop.offerPassSale", fault.NotFound, "no sale of this pass is at %s", evm.Checksum(at))
	}

	rest.NoteDetail(r, map[string]string{"contract": pass.Contract.String(), "sale": at.String(), "creator": sales[0].Creator.String()})
	if err := s.Money.NoteOffer(account.CallerOf(r.Context()), model.Offer{}, model.Offer{Sales: []model.SaleRef{ref}}, sales); err != nil {
		return err
	}

	before := s.countLacking(pass, sales[0])
	stored, err := s.addToPassOffer(r.Context(), pass, ref)
	if err != nil {
		return err
	}
	lacking := s.countLacking(pass, sales[0])

	out := struct {
		Added    int            `json:"added"`
		Full     int            `json:"full"`
		Warnings []rest.Warning `json:"warnings,omitempty"`
	}{Added: max(0, before-lacking)}
	switch {
	case !slices.Contains(stored.Sales, ref):
		out.Full = lacking
		out.Warnings = []rest.Warning{{Detail: fmt.Sprintf("the sale is not offered, because the pass has %d others: end one first", maxOfferSales)}}
	case lacking > 0:
		out.Warnings = []rest.Warning{{Detail: fmt.Sprintf("videos that do not offer the sale, because its passes would not open them: %d", lacking)}}
	}
	return rest.Send(w, http.StatusOK, out)
}

// countLacking counts the videos of a pass whose viewers are not offered a sale.
func (s *Handlers) countLacking(pass model.TokenRef, sale model.Sale) (n int) {
	for _, v := range s.Cluster.PassVideos(pass) {
		if !slices.Contains(plans.Sales(v.Offered), sale.SaleRef) || !plans.SoldBy(sale).Helps(s.Offers.Parsed(v.Gate)) {
			n++
		}
	}
	return n
}

// addToPassOffer adds a sale to the offer of a pass, if that has room, or a sale that is over and has no money left.
func (s *Handlers) addToPassOffer(ctx context.Context, pass model.TokenRef, sale model.SaleRef) (model.Offer, error) {
	// The chain is read before the edit, during which the catalog takes no other write.
	var seen map[model.SaleRef]model.Sale
	if sales := s.Offers.SharedOffer(catalog.OfPass(pass)).Sales; len(sales) >= maxOfferSales {
		seen, _ = s.readSales(ctx, sales) // those that cannot be read stay
	}
	isFinished := func(ref model.SaleRef) bool {
		return !seen[ref].Open && cmp.Or(seen[ref].Balance, seen[ref].TokenBalance) == "0"
	}

	return s.Offers.EditOffer(ctx, catalog.OfPass(pass), func(o *model.Offer) {
		o.Sales = slices.DeleteFunc(o.Sales, isFinished)
		if len(o.Sales) < maxOfferSales && !slices.Contains(o.Sales, sale) {
			o.Sales = append(o.Sales, sale)
		}
	})
}
