package edgeapi

import (
	"context"
	"net/http"

	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// Pages reads what edges show besides published videos. Both methods fail with NotFound for anything else.
type Pages interface {
	PublicSeries(ctx context.Context, id model.SeriesID) (model.PublicSeries, error)
	Announcement(ctx context.Context, id model.VideoID) (model.PublicVideo, error)
}

// series answers GET /facts/series/{series}.
func (s *Server) series(w http.ResponseWriter, r *http.Request) error {
	one, err := s.Pages.PublicSeries(r.Context(), model.SeriesID(r.PathValue("series")))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, one)
}

// announcement answers GET /facts/announced/{video}.
func (s *Server) announcement(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	v, err := s.Pages.Announcement(r.Context(), id)
	if err == nil {
		err = forEdge(r, &v)
	}
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, v)
}
