package api

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/gate"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/shop/loss"
)

// This file tells creators what a change would do to who may watch, before they make it.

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
			widens[string(v.Gate)] = s.Builder.Widens(v.Gate, s.shop.WithSeats(next, v.Gate))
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
	return s.eachVideo(ctx, catalog.ListQuery{Series: id}, fn)
}

func (s *Server) eachVideo(ctx context.Context, q catalog.ListQuery, fn func(model.Video)) error {
	q.PageSize = catalog.MaxPage
	for {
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

type lossBody struct {
	loss.Loss
	UnfinishedCopies int `json:"unfinished_copies"`
}

// countLoss answers POST /v1/videos:countLoss {action, videos | series, gate?}. It changes nothing.
func (s *Server) countLoss(w http.ResponseWriter, r *http.Request) error {
	change, err := s.readChange(w, r)
	if err != nil {
		return err
	}
	if account.CallerOf(r.Context()).Test { // its videos have no customers, and it may not learn about others
		change.Videos, change.Series = nil, ""
	}

	var out lossBody
	if out.Loss, err = s.Losses.Of(r.Context(), change); err != nil {
		return err
	}
	out.Passes = rest.Listed(out.Passes)

	if change.Action == loss.Delete {
		if out.UnfinishedCopies, err = s.unfinishedCopies(r.Context(), change); err != nil {
			return err
		}
	}
	return rest.Send(w, http.StatusOK, out)
}

func (s *Server) readChange(w http.ResponseWriter, r *http.Request) (in loss.Change, err error) {
	const op = "origin/api.readChange"
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return in, err
	}

	switch {
	case !slices.Contains([]loss.Action{loss.Delete, loss.Unpublish, loss.Postpone, loss.SetGate}, in.Action):
		return in, fault.At(op, fault.Invalid, "/action", "%.20q: want delete, unpublish, postpone or set_gate", in.Action)
	case (len(in.Videos) == 0) == (in.Series == "") || len(in.Videos) > maxBatch:
		return in, fault.At(op, fault.Invalid, "/videos", "want either a series, or 1 to %d videos", maxBatch)
	case (in.Action == loss.SetGate) != (in.Gate != nil):
		return in, fault.At(op, fault.Invalid, "/gate", "set_gate needs a gate, and the other actions take none")
	case in.Gate != nil:
		in.Gate, err = s.gateIn(r, in.Gate, "")
	}
	return in, err
}

// unfinishedCopies counts the copies and clips that have yet to read the file of a video that is to be deleted.
func (s *Server) unfinishedCopies(ctx context.Context, change loss.Change) (n int, err error) {
	count := func(v model.Video) {
		if v.Excerpt == nil || v.TrailerOf != "" || change.Covers(v.ID, v.Series) {
			return
		}
		if source, err := s.Videos.Get(ctx, v.Excerpt.Video); err == nil && change.Covers(source.ID, source.Series) {
			n++
		}
	}

	for _, state := range []model.VideoState{model.Created, model.Uploading} {
		if err := s.eachVideo(ctx, catalog.ListQuery{State: state}, count); err != nil {
			return 0, err
		}
	}
	return n, nil
}
