package edgeapi

import (
	"context"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

// Shop has the brand, and what pages sell.
type Shop interface {
	Storefront() model.Storefront
	Footer() model.Footer
	NoteEdgeBrand(ctx context.Context, b catalog.EdgeBrand) error
	Promotions(ctx context.Context, on model.PromotedOn) (model.Promotions, error)
}

// storefront answers GET /facts/storefront?known=TIME. If the edge has that one, it gets only time and footer.
func (s *Server) storefront(w http.ResponseWriter, r *http.Request) error {
	front := s.Shop.Storefront()
	if known, err := time.Parse(time.RFC3339Nano, r.URL.Query().Get("known")); err == nil && known.Equal(front.UpdatedAt) {
		front = model.Storefront{UpdatedAt: front.UpdatedAt}
	}

	front.LegalTexts, front.EmailTexts = model.LegalTexts{}, model.EmailTexts{}
	front.Footer = s.Shop.Footer()
	return rest.Send(w, http.StatusOK, front)
}

// putEdgeBrand answers PUT /brand {brand, logo} of an edge that has started.
func (s *Server) putEdgeBrand(w http.ResponseWriter, r *http.Request) error {
	var in catalog.EdgeBrand
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	in.Edge = s.cfg.Name(r.TLS)
	if err := s.Shop.NoteEdgeBrand(r.Context(), in); err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, struct{}{})
}

// promotions answers GET /facts/promotions?series=&video=.
func (s *Server) promotions(w http.ResponseWriter, r *http.Request) error {
	q := r.URL.Query()
	on := model.PromotedOn{Series: model.SeriesID(q.Get("series")), Video: model.VideoID(q.Get("video"))}
	all, err := s.Shop.Promotions(r.Context(), on)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, all)
}
