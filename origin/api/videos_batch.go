package api

import (
	"context"
	"encoding/json"
	"net/http"
	"time"

	"golang.org/x/sync/errgroup"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

const (
	// maxBatch is the limit of videos in a batch.
	maxBatch = 200
	// batchTogether is how many of them are changed at a time.
	batchTogether = 16
)

// batchResult is what became of one video.
type batchResult struct {
	Video   model.VideoID  `json:"video"`
	Problem *fault.Problem `json:"problem,omitempty"`
}

// batch answers POST /v1/videos:batch {videos, patch?, gate?, publish?}. Each video is changed by itself, and the
// answer says for which ones that failed.
func (s *Server) batch(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.batch"
	var in struct {
		Videos  []model.VideoID `json:"videos"`
		Patch   *videoFields    `json:"patch"`
		Gate    json.RawMessage `json:"gate"`
		Publish *bool           `json:"publish"`
	}
	err := rest.ReadJSON(w, r, &in)
	if err != nil {
		return err
	}
	switch {
	case len(in.Videos) == 0 || len(in.Videos) > maxBatch:
		return fault.At(op, fault.Invalid, "/videos", "%d videos, want 1 to %d", len(in.Videos), maxBatch)
	case in.Patch == nil && in.Gate == nil && in.Publish == nil:
		return fault.At(op, fault.Invalid, "/patch", "nothing to change: want patch, gate or publish")
	case in.Patch != nil && in.Patch.Gate != nil:
		return fault.At(op, fault.Invalid, "/patch/gate", "gate is a top-level field, not a field of patch")
	}
	var e model.VideoEdit
	if in.Patch != nil {
		if e, err = in.Patch.edit(r.Context()); err != nil {
			return rest.Below("/patch", err)
		}
	}
	var warnings []rest.Warning
	if in.Gate != nil {
		if in.Gate, warnings, err = s.readGateField(r.Context(), in.Gate); err != nil {
			return err
		}
	}
	begun := time.Now()
	change := func(ctx context.Context, i int, id model.VideoID) error {
		e := e
		e.JoinedAt = begun.Add(time.Duration(i)) // videos join a series in the order of the request
		before, err := s.Videos.Get(ctx, id)     // the id may be any text
		if err == nil && in.Patch != nil {
			_, err = s.editVideo(ctx, id, e)
		}
		if err == nil && in.Gate != nil {
			_, err = s.Videos.SetGate(ctx, id, s.shop.WithSeats(in.Gate, before.Gate))
		}
		if err == nil && in.Publish != nil {
			_, err = s.Videos.SetPublish(ctx, id, *in.Publish)
		}
		return err
	}
	results, lines := make([]batchResult, len(in.Videos)), make([]catalog.Line, len(in.Videos))
	var g errgroup.Group
	g.SetLimit(batchTogether)
	for i, id := range in.Videos {
		g.Go(func() error {
			results[i].Video = id
			lines[i] = catalog.Line{Actor: account.CallerOf(r.Context()).Actor(), Action: "video.update", Video: firstOf("", string(id)), Outcome: "done", Request: obs.RequestID(r.Context())}
			if err := change(r.Context(), i, id); err != nil {
				p := fault.ProblemOf(err)
				results[i].Problem, lines[i].Outcome = &p, fault.KindOf(err).String()
			}
			return nil
		})
	}
	_ = g.Wait() // the results have the errors
	ctx, cancel := context.WithTimeout(context.WithoutCancel(r.Context()), keepTime)
	defer cancel()
	if err := s.Audit.Append(ctx, lines...); err != nil {
		return fault.Wrap(op, err)
	}
	return rest.Send(w, http.StatusOK, struct {
		Results  []batchResult  `json:"results"`
		Warnings []rest.Warning `json:"warnings,omitempty"`
	}{results, warnings})
}
