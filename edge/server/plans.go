package server

import (
	"cmp"
	"encoding/json"
	"slices"

	"github.com/streamgate/streamgate/edge/pages/gateinfo"
	"github.com/streamgate/streamgate/edge/pages/pitch"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/plans"
)

// The reasons why sales on the chain are missing from a list of plans.
const (
	pricesReading    = "reading"
	pricesUnreadable = "unreadable"
)

// planList has every way to get a pass that the edge knows now.
type planList struct {
	Plans         []model.OfferPlan `json:"plans,omitempty"`
	MissingPrices string            `json:"missing_prices,omitempty"`
}

// offerFacts is where anybody gets a pass.
type offerFacts struct {
	planList
	Link       *offerLink   `json:"link,omitempty"`
	Sales      []publicSale `json:"sales,omitempty"`
	TokenSales []publicSale `json:"token_sales,omitempty"`
}

// publicSale is the part of a sale that is the same for all wallets.
type publicSale struct {
	model.SaleRef
	PassName string `json:"pass_name,omitempty"`
	Price    string `json:"price_wei,omitempty"`
	Lasts    int64  `json:"lasts_seconds,omitempty"` // how long a pass is valid; 0 for ever
	Supply   uint32 `json:"supply"`
	Sold     uint32 `json:"sold"`
	Ended    bool   `json:"ended"`
	Open     bool   `json:"open"`
	// PasskeyURL is the origin's page on which a passkey gets a pass of a free sale.
	PasskeyURL string           `json:"passkey_url,omitempty"`
	TokenPrice model.TokenPrice `json:"price,omitzero"`
}

func (o *offerFacts) isBeingRead() bool { return o != nil && o.MissingPrices == pricesReading }

// offerOf returns nil if a video needs no pass, or offers none.
func (s *Server) offerOf(g model.Gate, v *model.PublicVideo) *offerFacts {
	if v.Offer == nil || g.Public {
		return nil
	}
	return s.describeOffer(g, v)
}

// describeOffer describes the offer of a video that has one.
func (s *Server) describeOffer(g model.Gate, v *model.PublicVideo) *offerFacts {
	list, sales := s.plansOf(*v.Offer, g, nil)
	out := &offerFacts{planList: list, Link: linkOf(*v.Offer)}
	for _, x := range sales {
		one := publicSale{SaleRef: x.SaleRef, PassName: x.PassName, Price: x.Price, Lasts: x.LastsSeconds,
			Supply: x.Supply, Sold: x.Sold, Ended: x.Ended, Open: x.Open, PasskeyURL: passkeyURL(v, x), TokenPrice: x.TokenPrice}
		if x.IsForToken() {
			out.TokenSales = append(out.TokenSales, one)
		} else {
			out.Sales = append(out.Sales, one)
		}
	}
	return out
}

// pricesOf returns the prices of a gate for link previews. Like plansOf, it never waits for a chain.
func (s *Server) pricesOf(rule json.RawMessage, offer *model.Offer) []pitch.Price {
	if offer == nil {
		return nil
	}
	g, err := s.Gate(rule)
	if err != nil || g.Public {
		return nil
	}

	list, _ := s.plansOf(*offer, g, nil)
	return pitch.Prices(list.Plans)
}

// plansOf resolves an offer from memory, and with the sales that were just read for a wallet. It never waits.
func (s *Server) plansOf(o model.Offer, g model.Gate, fresh []model.Sale) (out planList, _ []model.Sale) {
	resolved := plans.Resolve(o, g, func(ref model.SaleRef) (model.Sale, bool) {
		if i := slices.IndexFunc(fresh, func(x model.Sale) bool { return x.SaleRef == ref }); i >= 0 {
			return fresh[i], true
		}

		sale, knowledge := s.GateInfo.Sale(ref)
		switch knowledge {
		case gateinfo.Reading:
			out.MissingPrices = pricesReading
		case gateinfo.Unreadable:
			out.MissingPrices = cmp.Or(out.MissingPrices, pricesUnreadable)
		}
		return sale, knowledge == gateinfo.Known
	})
	out.Plans = resolved.Plans
	return out, resolved.Sales
}
