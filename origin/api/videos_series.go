package api

import (
	"context"
	"encoding/json"
	"net/http"

	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// Series manages series of videos; *series.Service implements it.
type Series interface {
	AllSeries(ctx context.Context) ([]model.Series, error)
	GetSeries(ctx context.Context, id model.SeriesID) (model.Series, error)
	Create(ctx context.Context, s model.Series) (model.Series, error)
	// Change gives the gate of the series to all its videos.
	Change(ctx context.Context, s model.Series) (model.Series, error)
	Delete(ctx context.Context, id model.SeriesID) error
}

// seriesFields are the fields of a series in the body of a request.
type seriesFields struct {
	Title       optional[string]          `json:"title"`
	Description optional[string]          `json:"description"`
	Gate        optional[json.RawMessage] `json:"gate"`
}

// changeSeries changes one as the body of a request says. It stores nothing.
func (s *Server) changeSeries(w http.ResponseWriter, r *http.Request, one *model.Series) ([]warning, error) {
	var in seriesFields
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return nil, err
	}
	if in.Title.given || one.Title == "" {
		if err := title.Check("/title", in.Title.value); err != nil {
			return nil, err
		}
		one.Title = in.Title.value
	}
	if in.Description.given {
		one.Description = in.Description.value
		if err := videometa.Check(model.Video{Description: one.Description}); err != nil {
			return nil, err
		}
	}
	if !in.Gate.given {
		return nil, nil
	}
	if one.Gate = nil; string(in.Gate.value) == "null" || in.Gate.value == nil {
		return nil, nil
	}
	gate, warnings, err := s.readGateField(r.Context(), in.Gate.value)
	one.Gate = gate
	return warnings, err
}

type seriesAnswer struct {
	model.Series
	Warnings []warning `json:"warnings,omitempty"`
}

// listSeries answers GET /v1/series.
func (s *Server) listSeries(w http.ResponseWriter, r *http.Request) error {
	all, err := s.Series.AllSeries(r.Context())
	if err != nil {
		return err
	}
	return listOf(w, r, "series", all, func(one model.Series) string { return string(one.ID) })
}

// createSeries answers POST /v1/series {title, description?, gate?}.
func (s *Server) createSeries(w http.ResponseWriter, r *http.Request) error {
	one := model.Series{Creator: Creator(r.Context())}
	warnings, err := s.changeSeries(w, r, &one)
	if err == nil {
		one, err = s.Series.Create(r.Context(), one)
	}
	if err != nil {
		return err
	}
	w.Header().Set("Location", "/v1/series/"+string(one.ID))
	return rest.Send(w, http.StatusCreated, seriesAnswer{one, warnings})
}

func seriesID(r *http.Request) model.SeriesID { return model.SeriesID(r.PathValue("series")) }

// getSeries answers GET /v1/series/{series}.
func (s *Server) getSeries(w http.ResponseWriter, r *http.Request) error {
	one, err := s.Series.GetSeries(r.Context(), seriesID(r))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, one)
}

// patchSeries answers PATCH /v1/series/{series}. A new gate is set for all videos of the series.
func (s *Server) patchSeries(w http.ResponseWriter, r *http.Request) error {
	one, err := s.Series.GetSeries(r.Context(), seriesID(r))
	if err != nil {
		return err
	}
	warnings, err := s.changeSeries(w, r, &one)
	if err == nil {
		one, err = s.Series.Change(r.Context(), one)
	}
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, seriesAnswer{one, warnings})
}

// deleteSeries answers DELETE /v1/series/{series}. The videos stay.
func (s *Server) deleteSeries(w http.ResponseWriter, r *http.Request) error {
	return noContent(w, s.Series.Delete(r.Context(), seriesID(r)))
}
