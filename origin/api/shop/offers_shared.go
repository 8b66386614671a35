package shop

import (
	"maps"
	"net/http"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/internal/model/plans"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

// offerOwner is a series or a pass.
type offerOwner struct {
	key  catalog.OfferOwner
	pass model.TokenRef // zero for a series
	// detail names it in the audit log.
	detail map[string]string
	// helps reports whether a sale fits it.
	helps func(model.Sale) bool
}

func (o offerOwner) parts(offer model.Offer) etag.Parts { return etag.OfOffer(string(o.key), offer) }

// offerOwner finds the series or the pass that a request names.
func (s *Handlers) offerOwner(r *http.Request) (offerOwner, error) {
	if r.PathValue("contract") == "" {
		one, err := s.GetSeries(r.Context(), model.SeriesID(r.PathValue("series")))
		return offerOwner{key: catalog.OfSeries(one.ID), detail: map[string]string{"series": string(one.ID)}, helps: s.helpsThrough(one.Gate)}, err
	}

	pass, err := s.passOf(r)
	detail := map[string]string{"contract": pass.Contract.String()}
	rest.NoteDetail(r, detail)
	helps := func(sale model.Sale) bool {
		videos := s.Cluster.PassVideos(pass)
		return len(videos) == 0 || slices.ContainsFunc(videos, func(v PassVideo) bool { return s.helpsThrough(v.Gate)(sale) })
	}
	return offerOwner{key: catalog.OfPass(pass), pass: pass, detail: detail, helps: helps}, err
}

// getSharedOffer answers GET /v1/series/{series}/offer and GET /v1/passes/{contract}/offer?chain=.
func (s *Handlers) getSharedOffer(w http.ResponseWriter, _ *http.Request, owner offerOwner) error {
	stored := s.Offers.SharedOffer(owner.key)
	rest.SetETag(w, owner.parts(stored))
	return rest.Send(w, http.StatusOK, s.withPrice(stored, owner.pass))
}

// withPrice gives the offer of a pass the link to its price by card, unless it leads to another shop.
func (s *Handlers) withPrice(o model.Offer, pass model.TokenRef) model.Offer {
	if s.Cards == nil || pass.Contract.IsZero() {
		return o
	}
	_, linked, isByCard := s.Cards.SaleAt(o.URL)
	if o.URL != "" && !isByCard {
		return o
	}

	prices := s.Cards.Plans(pass)
	chosen := slices.IndexFunc(prices, func(p model.OfferPlan) bool { return p.Sale == linked })
	if chosen >= 0 && !plans.IsPriceLabel(o.Words) {
		o.URL = prices[chosen].URL
		return o
	}

	lowest := plans.Offer(prices)
	o.URL, o.Words = lowest.URL, lowest.Words
	return o
}

// patchSharedOffer answers PATCH on the same paths, {url, words, sales}. What it does not name stays.
func (s *Handlers) patchSharedOffer(w http.ResponseWriter, r *http.Request, owner offerOwner, in offerFields) error {
	given, err := in.offer()
	if err != nil {
		return err
	}

	shown := s.withPrice(s.Offers.SharedOffer(owner.key), owner.pass)
	edit := func(o *model.Offer) {
		if given.Words != "" && o.URL == "" { // the words are for the price by card
			o.URL = shown.URL
		}
		if in.URL.Given {
			o.URL = given.URL
		}
		if in.Words.Given || o.URL == "" {
			o.Words = given.Words
		}
		if in.Sales.Given {
			o.Sales = given.Sales
		}
	}

	was := s.Offers.SharedOffer(owner.key)
	next := was
	edit(&next)
	if next.URL == "" && next.Words != "" {
		return fault.At("origin/api/shop.patchSharedOffer", fault.Invalid, "/words", "words requires a url")
	}
	if err := checkOffer(next); err != nil && !next.IsZero() {
		return err
	}

	sales, warnings, err := s.checkSales(r.Context(), given.Sales, owner.helps)
	if err != nil {
		return err
	}

	detail := offerDetail(next, sales)
	maps.Copy(detail, owner.detail)
	rest.NoteDetail(r, detail)
	if err := s.Money.NoteOffer(account.CallerOf(r.Context()), was, next, sales); err != nil {
		return err
	}

	var refusal error
	stored, err := s.Offers.EditOffer(r.Context(), owner.key, func(o *model.Offer) {
		edited := *o
		edit(&edited)
		refusal = etag.From(r.Context()).Check(owner.parts(*o), owner.parts(edited))
		if refusal == nil {
			*o = edited
		}
	})
	if err != nil {
		return err
	}
	if refusal != nil {
		return refusal
	}

	rest.SetETag(w, owner.parts(stored))
	stored = s.withPrice(stored, owner.pass)
	return rest.Send(w, http.StatusOK, offerAnswer{Offer: &stored, Warnings: warnings})
}
