package shop

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

// offerOwner finds the series or the pass that a request names.
func (s *Handlers) offerOwner(r *http.Request) (catalog.OfferOwner, error) {
	if r.PathValue("contract") == "" {
		one, err := s.GetSeries(r.Context(), model.SeriesID(r.PathValue("series")))
		return catalog.OfSeries(one.ID), err
	}
	pass, err := s.passOf(r)
	rest.NoteDetail(r, map[string]string{"contract": pass.Contract.String()})
	return catalog.OfPass(pass), err
}

// getSharedOffer answers GET /v1/series/{series}/offer and GET /v1/passes/{contract}/offer?chain=.
func (s *Handlers) getSharedOffer(w http.ResponseWriter, _ *http.Request, owner catalog.OfferOwner) error {
	return rest.Send(w, http.StatusOK, s.Offers.SharedOffer(owner))
}

// patchSharedOffer answers PATCH on the same paths, {url, words, sales}. What it does not name stays.
func (s *Handlers) patchSharedOffer(w http.ResponseWriter, r *http.Request, owner catalog.OfferOwner, in offerFields) error {
	given, err := in.offer()
	if err != nil {
		return err
	}

	edit := func(o *model.Offer) {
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

	next := s.Offers.SharedOffer(owner)
	edit(&next)
	if next.URL == "" && next.Words != "" {
		return fault.At("origin/api/shop.patchSharedOffer", fault.Invalid, "/words", "words requires a url")
	}
	if err := checkOffer(next); err != nil && !next.IsZero() {
		return err
	}

	warnings, err := s.checkSales(r.Context(), given.Sales)
	if err != nil {
		return err
	}

	stored, err := s.Offers.EditOffer(r.Context(), owner, edit)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, offerAnswer{Offer: &stored, Warnings: warnings})
}
