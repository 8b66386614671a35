package plans

import (
	"slices"
	"strings"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/internal/model/paystatus"
)

// Resolved is an offer as viewers get it.
type Resolved struct {
	// Plans can be had now. Sales for tokens come first, then those for coins, then links and prices by card.
	Plans []model.OfferPlan
	// Sales are those that help, including the closed ones, so that a page can say "sold out".
	Sales []model.Sale
	// Omitted counts the plans beyond Max.
	Omitted int
}

// Resolve completes the plans of a gate with their sales. It leaves out those that lookUp does not know.
func Resolve(o model.Offer, g model.Gate, lookUp func(model.SaleRef) (model.Sale, bool)) (out Resolved) {
	var forTokens, forCoins, pages []model.OfferPlan
	for _, p := range In(o) {
		ref, isSale := saleOf(p)
		if !isSale {
			if strings.HasPrefix(strings.ToLower(p.URL), "https://") { // stored offers may predate that check
				pages = append(pages, p)
			}
			continue
		}

		sale, isKnown := lookUp(ref)
		if !isKnown || !SoldBy(sale).Helps(g) {
			continue
		}
		out.Sales = append(out.Sales, sale)
		switch {
		case !sale.Open:
		case sale.IsForToken():
			forTokens = append(forTokens, withSale(p, sale, g))
		default:
			forCoins = append(forCoins, withSale(p, sale, g))
		}
	}

	all := sufficientFirst(slices.Concat(forTokens, forCoins, pages))
	out.Plans = all[:min(len(all), Max)]
	out.Omitted = len(all) - len(out.Plans)
	return out
}

func withSale(p model.OfferPlan, s model.Sale, g model.Gate) model.OfferPlan {
	p.Pass, p.PassName = s.Pass, s.PassName
	p.Lasts = s.LastsSeconds
	p.Sufficient = SoldBy(s).Opens(g)

	if s.IsForToken() {
		p.Kind, p.Price = model.TokenPlan, PriceOf(s)
	} else {
		p.Kind, p.Price = model.CoinPlan, PriceOf(s)
	}
	return p
}

// PriceOf returns the price of a sale with its currency.
func PriceOf(s model.Sale) string {
	if s.IsForToken() {
		return evm.TokenAmount(s.TokenPrice.Amount, s.TokenPrice.Currency)
	}
	return evm.TokenAmount(s.Price, model.Currency{Symbol: paystatus.CoinOf(s.Chain), Decimals: 18})
}
