package api

import (
	"context"
	"encoding/json"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

// gateComparison says which videos a gate would open to more people.
type gateComparison struct {
	Opened    int  `json:"opened"`
	Published int  `json:"published"` // of those; with the scheduled ones
	Everybody bool `json:"everybody"`
}

// compareGate answers POST /v1/gates:compare {gate, videos | series}. It changes nothing.
func (s *Server) compareGate(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.compareGate"
	var in struct {
		Gate   json.RawMessage `json:"gate"`
		Videos []model.VideoID `json:"videos"`
		Series model.SeriesID  `json:"series"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if (len(in.Videos) == 0) == (in.Series == "") || len(in.Videos) > maxBatch {
		return fault.At(op, fault.Invalid, "/videos", "want either a series, or 1 to %d videos", maxBatch)
	}
	next, err := s.gateIn(r, in.Gate, "")
	if err != nil {
		return err
	}
	out, widens := gateComparison{Everybody: gate.IsPublic(next)}, map[string]bool{"": false}
	count := func(v model.Video) {
		if _, known := widens[string(v.Gate)]; !known {
			widens[string(v.Gate)] = s.Builder.Widens(v.Gate, next)
		}
		if !widens[string(v.Gate)] {
			return
		}
		out.Opened++
		if v.Publish || !v.PublishAt.IsZero() {
			out.Published++
		}
	}
	for _, id := range in.Videos {
		v, err := s.Videos.Get(r.Context(), id)
		if err != nil {
			return rest.Below("/videos", err)
		}
		count(v)
	}
	if in.Series != "" {
		if err := s.eachInSeries(r.Context(), in.Series, count); err != nil {
			return rest.Below("/series", err)
		}
	}
	return rest.Send(w, http.StatusOK, out)
}

func (s *Server) eachInSeries(ctx context.Context, id model.SeriesID, fn func(model.Video)) error {
	if _, err := s.Series.GetSeries(ctx, id); err != nil {
		return err
	}
	for q := (catalog.ListQuery{Series: id, PageSize: catalog.MaxPage}); ; {
		page, err := s.Videos.List(ctx, q)
		for _, v := range page.Videos {
			fn(v)
		}
		if err != nil || page.Next == "" {
			return err
		}
		q.PageToken = page.Next
	}
}
