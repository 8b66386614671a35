package shop

import (
	"context"
	"net/http"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// listCardSales answers GET /v1/passes/{contract}/card_sales.
func (s *Handlers) listCardSales(w http.ResponseWriter, _ *http.Request, c passes.Collection) error {
	out := struct {
		cards.Figures
		Offers int `json:"offers"`
	}{Figures: s.Cards.Figures(c.Contract)}
	for _, v := range s.Cluster.PassVideos(refOf(c)) {
		if slices.ContainsFunc(out.Sales, func(sale cards.SaleFigures) bool { return sale.URL == v.OfferedURL }) {
			out.Offers++
		}
	}
	return rest.Send(w, http.StatusOK, out)
}

type cardSaleRequest struct {
	Price          string `json:"price"`
	Every          string `json:"every"`
	Lasts          int64  `json:"lasts_seconds"`
	Tax            bool   `json:"tax"`
	NoResale       bool   `json:"no_resale"`
	PromotionCodes bool   `json:"promotion_codes"`
}

// sellByCard answers POST /v1/passes/{contract}/card_sales.
func (s *Handlers) sellByCard(w http.ResponseWriter, r *http.Request, c passes.Collection, in cardSaleRequest) error {
	const op = "origin/api/shop.sellByCard"
	price, err := cards.ParsePrice(in.Price)
	if err != nil {
		return err
	}

	terms := cards.Terms{Price: price, Every: in.Every, Lasts: in.Lasts, Tax: in.Tax, NoResale: in.NoResale, PromotionCodes: in.PromotionCodes}
	if _, hasPasskeys := s.Cluster.PasskeyDomain(); in.NoResale && !hasPasskeys {
		return fault.At(op, fault.Conflict, "/no_resale", "it sells only to passkeys, which do not work here: see 'streamgate doctor'")
	}
	if in.Every == "month" || in.Every == "year" {
		videos := s.Cluster.PassVideos(refOf(c))
		if i := slices.IndexFunc(videos, func(v PassVideo) bool { return !v.ChecksExpiry }); i >= 0 {
			return fault.At(op, fault.Conflict, "/every",
				"an expired pass would still open %.60q, so members could stop paying: sell a pass that expires, with the rule erc5643", videos[i].Title)
		}
	}

	sale, err := s.Cards.Sell(r.Context(), c.Contract, terms)
	if err != nil {
		return err
	}

	rest.NoteDetail(r, map[string]string{"contract": c.Contract.String(), "price": price.String(), "every": in.Every})
	out := struct {
		cards.SaleFigures
		ReplacedURL string `json:"replaced_url,omitempty"`
	}{SaleFigures: cards.SaleFigures{Sale: sale, URL: s.Cards.URL(sale)}}
	if out.ReplacedURL, err = s.offerByCard(r.Context(), c, true); err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}

// endCardSale answers POST /v1/passes/{contract}/card_sales/{sale}:end.
func (s *Handlers) endCardSale(w http.ResponseWriter, r *http.Request, c passes.Collection) error {
	rest.NoteDetail(r, map[string]string{"contract": c.Contract.String()})
	if err := s.Cards.EndSale(c.Contract, r.PathValue("sale")); err != nil {
		return err
	}

	_, err := s.offerByCard(r.Context(), c, false)
	return rest.NoContent(w, err)
}

// offerByCard makes the link of a pass's offer lead to its lowest price, or removes the link with the last sale. Only with
// replace does it touch a link to another shop, which it then returns.
func (s *Handlers) offerByCard(ctx context.Context, c passes.Collection, replace bool) (replaced string, err error) {
	_, err = s.Offers.EditOffer(ctx, catalog.OfPass(refOf(c)), func(o *model.Offer) {
		if !s.Cards.IsURL(o.URL) {
			if !replace {
				return
			}
			replaced = o.URL
		}
		o.URL, o.Words = "", ""
		if open := s.Cards.OpenSales(c.Contract); len(open) > 0 {
			o.URL, o.Words = s.Cards.URL(open[0]), wordsOf(open[0])
		}
	})
	return replaced, err
}

// wordsOf labels the link of a sale. The player translates these two forms (web/player/src/pass/offertexts.ts).
func wordsOf(sale cards.Sale) string {
	if sale.Every == "" {
		return "Buy for " + sale.Price.String()
	}
	return "Join for " + sale.Price.String() + " a " + sale.Every
}
