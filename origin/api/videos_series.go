package api

import (
	"cmp"
	"context"
	"encoding/json"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/origin/rest"
)

// Series manages series of videos; *series.Service implements it.
type Series interface {
	AllSeries(ctx context.Context) ([]model.Series, error)
	GetSeries(ctx context.Context, id model.SeriesID) (model.Series, error)
	Create(ctx context.Context, s model.Series) (model.Series, error)
	// Change edits a series, and gives its gate to all its videos.
	Change(ctx context.Context, id model.SeriesID, edit func(*model.Series) error) (model.Series, error)
	Delete(ctx context.Context, id model.SeriesID) error
	// Order returns all videos of a series in order.
	Order(s model.Series) ([]model.VideoID, time.Time, error)
	// Reorder moves videos to the start of a series. It stores nothing.
	Reorder(s *model.Series, first []model.VideoID) error
}

// seriesPages is implemented by Series that know the address of a series' page.
type seriesPages interface {
	URL(id model.SeriesID) string
}

// seriesFields are the fields of a series in the body of a request.
type seriesFields struct {
	Title       rest.Optional[string]          `json:"title"`
	Description rest.Optional[string]          `json:"description"`
	Gate        rest.Optional[json.RawMessage] `json:"gate"`
	Visibility  *model.SeriesVisibility        `json:"visibility"`
	Trailer     rest.Optional[model.VideoID]   `json:"trailer"`
	Videos      []model.VideoID                `json:"videos"`
}

// readSeriesEdit returns the change that the body of a request asks for.
func (s *Server) readSeriesEdit(w http.ResponseWriter, r *http.Request) (edit func(*model.Series) error, warnings []rest.Warning, err error) {
	var in seriesFields
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return nil, nil, err
	}
	if in.Title.Given || r.Method == http.MethodPost {
		if err := title.Check("/title", in.Title.Value); err != nil {
			return nil, nil, err
		}
	}
	if err := videometa.Check(model.Video{PublicDetails: model.PublicDetails{Description: in.Description.Value}}); err != nil {
		return nil, nil, err
	}
	if v := in.Visibility; v != nil && *v != model.SeriesByLink && !v.Named() {
		return nil, nil, fault.At("origin/api.readSeriesEdit", fault.Invalid, "/visibility", "%.40q: want link, episodes or public", string(*v))
	}
	var gate json.RawMessage
	if in.Gate.Value != nil && string(in.Gate.Value) != "null" {
		if gate, warnings, err = s.readGateField(r.Context(), in.Gate.Value); err != nil {
			return nil, nil, err
		}
	}
	return func(one *model.Series) error {
		if in.Title.Given {
			one.Title = in.Title.Value
		}
		if in.Description.Given {
			one.Description = in.Description.Value
		}
		if in.Gate.Given {
			one.Gate = s.shop.WithSeats(gate, one.Gate)
		}
		if in.Visibility != nil {
			one.Visibility, one.DefaultVisibility = *in.Visibility, false
		}
		if in.Trailer.Given {
			if err := s.checkSeriesTrailer(r.Context(), in.Trailer.Value, *one); err != nil {
				return err
			}
			one.Trailer = in.Trailer.Value
		}
		if len(in.Videos) == 0 {
			return nil
		}
		return s.Series.Reorder(one, in.Videos)
	}, warnings, nil
}

type seriesAnswer struct {
	model.Series
	WatchURL string         `json:"watch_url,omitempty"`
	Warnings []rest.Warning `json:"warnings,omitempty"`
}

// briefSeries returns a series as lists have it, without its videos.
func (s *Server) briefSeries(one model.Series) seriesAnswer {
	one.Videos, one.OrderedAt, one.Visibility = nil, time.Time{}, cmp.Or(one.Visibility, model.SeriesByLink)
	one.DefaultVisibility = false // answers have only the result
	out := seriesAnswer{Series: one}
	if pages, ok := s.Series.(seriesPages); ok {
		out.WatchURL = pages.URL(one.ID)
	}
	return out
}

// sendSeries answers with a series and its videos in order.
func (s *Server) sendSeries(w http.ResponseWriter, status int, one model.Series, warnings []rest.Warning) error {
	videos, _, err := s.Series.Order(one)
	if err != nil {
		return err
	}
	out := s.briefSeries(one)
	out.Videos, out.Warnings = videos[:min(len(videos), model.MaxEpisodes)], warnings
	rest.SetETag(w, etag.OfSeries(one))
	return rest.Send(w, status, out)
}

// listSeries answers GET /v1/series.
func (s *Server) listSeries(w http.ResponseWriter, r *http.Request) error {
	all, err := s.Series.AllSeries(r.Context())
	if err != nil {
		return err
	}
	out := make([]seriesAnswer, len(all))
	for i, one := range all {
		out[i] = s.briefSeries(one)
	}
	return rest.ListOf(w, r, "series", out, func(one seriesAnswer) string { return string(one.ID) })
}

// createSeries answers POST /v1/series {title, description?, gate?, visibility?, trailer?}.
func (s *Server) createSeries(w http.ResponseWriter, r *http.Request) error {
	one := model.Series{Creator: Creator(r.Context())}
	edit, warnings, err := s.readSeriesEdit(w, r)
	if err == nil {
		err = edit(&one)
	}
	if err == nil {
		one, err = s.Series.Create(r.Context(), one)
	}
	if err != nil {
		return err
	}
	w.Header().Set("Location", "/v1/series/"+string(one.ID))
	return s.sendSeries(w, http.StatusCreated, one, warnings)
}

func seriesID(r *http.Request) model.SeriesID { return model.SeriesID(r.PathValue("series")) }

// getSeries answers GET /v1/series/{series}.
func (s *Server) getSeries(w http.ResponseWriter, r *http.Request) error {
	one, err := s.Series.GetSeries(r.Context(), seriesID(r))
	if err != nil {
		return err
	}
	return s.sendSeries(w, http.StatusOK, one, nil)
}

// patchSeries answers PATCH /v1/series/{series}. A new gate is set for all videos of the series.
func (s *Server) patchSeries(w http.ResponseWriter, r *http.Request) error {
	one, err := s.Series.GetSeries(r.Context(), seriesID(r))
	if err != nil {
		return err
	}

	episode := model.Video{Series: one.ID, Gate: one.Gate}
	edit, warnings, err := s.readSeriesEdit(w, r)
	if err != nil {
		return err
	}

	one, err = s.Series.Change(r.Context(), one.ID, func(stored *model.Series) error {
		before := etag.OfSeries(*stored)
		if err := edit(stored); err != nil {
			return err
		}
		return etag.From(r.Context()).Check(before, etag.OfSeries(*stored))
	})
	if err != nil {
		return err
	}

	warnings = append(warnings, s.shop.GateWarnings(r.Context(), episode, one.Gate)...)
	return s.sendSeries(w, http.StatusOK, one, warnings)
}

// deleteSeries answers DELETE /v1/series/{series}. The videos stay.
func (s *Server) deleteSeries(w http.ResponseWriter, r *http.Request) error {
	one, err := s.Series.GetSeries(r.Context(), seriesID(r))
	if err != nil {
		return err
	}
	if err := etag.From(r.Context()).Check(etag.OfSeries(one), nil); err != nil {
		return err
	}
	return rest.NoContent(w, s.Series.Delete(r.Context(), one.ID))
}
