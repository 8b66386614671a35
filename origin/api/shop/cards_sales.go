package shop

import (
	"net/http"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/cards"
	"github.com/streamgate/streamgate/origin/shop/cards/money"
	"github.com/streamgate/streamgate/origin/shop/passes"
)

// listCardSales answers GET /v1/passes/{contract}/card_sales.
func (s *Handlers) listCardSales(w http.ResponseWriter, _ *http.Request, c passes.Collection) error {
	_, stock, err := s.inStock(refOf(c))
	if err != nil {
		return err
	}

	out := struct {
		cards.Figures
		Offers int           `json:"offers"`
		Videos catalog.Stock `json:"videos,omitempty"`
	}{Figures: s.Cards.Figures(c.Contract), Videos: stock}
	isItsPrice := func(p model.OfferPlan) bool { return p.Kind == model.CardPlan && p.Pass == c.Contract }
	for _, v := range s.Cluster.PassVideos(refOf(c)) {
		if slices.ContainsFunc(v.Offered.Plans, isItsPrice) {
			out.Offers++
		}
	}
	return rest.Send(w, http.StatusOK, out)
}

// inStock returns the open prices of a pass that may be sold, and what buyers must know about its videos.
func (s *Handlers) inStock(pass model.TokenRef) ([]model.OfferPlan, catalog.Stock, error) {
	byStock := map[catalog.Stock][]model.OfferPlan{}
	for _, price := range s.Cards.Plans(pass) {
		stock, err := s.Offers.StockOf(price)
		if err != nil {
			return nil, "", err
		}
		byStock[stock] = append(byStock[stock], price)
	}

	// If only some prices open the videos, as under the rule erc5643, the others are of no use.
	for _, stock := range []catalog.Stock{catalog.InStock, catalog.NoneYet} {
		if len(byStock[stock]) > 0 {
			return byStock[stock], stock, nil
		}
	}
	if len(byStock[catalog.Gone]) > 0 {
		return nil, catalog.Gone, nil
	}
	return nil, catalog.InStock, nil
}

type cardSaleRequest struct {
	Price          string `json:"price"`
	Every          string `json:"every"`
	Lasts          int64  `json:"lasts_seconds"`
	Tax            bool   `json:"tax"`
	NoResale       bool   `json:"no_resale"`
	PromotionCodes bool   `json:"promotion_codes"`
	TaxOnTop       bool   `json:"tax_on_top"`
	TrialDays      int    `json:"trial_days"`
	PassCodes      bool   `json:"pass_codes"`
	ValidateOnly   bool   `json:"validate_only"`
}

// sellByCard answers POST /v1/passes/{contract}/card_sales.
func (s *Handlers) sellByCard(w http.ResponseWriter, r *http.Request, c passes.Collection, in cardSaleRequest) error {
	const op = "origin/api/shop.sellByCard"
	price, err := money.ParsePrice(in.Price)
	if err != nil {
		return err
	}

	terms := cards.Terms{Price: price, Every: in.Every, Lasts: in.Lasts, NoResale: in.NoResale, TrialDays: in.TrialDays,
		Tax: in.Tax, TaxOnTop: in.TaxOnTop, PromotionCodes: in.PromotionCodes, PassCodes: in.PassCodes}
	if _, hasPasskeys := s.Cluster.PasskeyDomain(); in.NoResale && !hasPasskeys {
		return fault.At(op, fault.Conflict, "/no_resale", "it sells only to passkeys, which do not work here: see 'streamgate doctor'")
	}

	sell := s.Cards.Sell
	detail := map[string]string{"contract": c.Contract.String(), "price": price.String(), "every": in.Every}
	if in.ValidateOnly {
		sell, detail["validate_only"] = s.Cards.Try, "true"
	}
	sale, err := sell(r.Context(), c.Contract, terms)
	if err != nil {
		return err
	}

	rest.NoteDetail(r, detail)
	if err := s.Offers.PricesChanged(); err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, s.Cards.Describe(sale))
}

// endCardSale answers POST /v1/passes/{contract}/card_sales/{sale}:end.
func (s *Handlers) endCardSale(w http.ResponseWriter, r *http.Request, c passes.Collection) error {
	rest.NoteDetail(r, map[string]string{"contract": c.Contract.String()})
	if err := s.Cards.EndSale(c.Contract, r.PathValue("sale")); err != nil {
		return err
	}
	return rest.NoContent(w, s.Offers.PricesChanged())
}
