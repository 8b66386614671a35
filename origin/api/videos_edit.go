package api

import (
	"context"
	"encoding/json"
	"net/http"
	"reflect"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// videoFields are what creators say about a video, in the body of a request.
type videoFields struct {
	Title         *string                           `json:"title"` // null changes nothing, here and for listed
	Description   rest.Optional[string]             `json:"description"`
	Listed        *bool                             `json:"listed"`
	ExternalID    rest.Optional[string]             `json:"external_id"`
	Chapters      rest.Optional[[]model.Chapter]    `json:"chapters"`
	Series        rest.Optional[model.SeriesID]     `json:"series"`
	Trailer       rest.Optional[model.VideoID]      `json:"trailer"`
	Free          *bool                             `json:"free"`
	Metadata      rest.Optional[map[string]*string] `json:"metadata"`
	PublishAt     rest.Optional[string]             `json:"publish_at"`
	Announce      *bool                             `json:"announce"`
	AV1           *bool                             `json:"av1"`
	Trace         *bool                             `json:"trace"`
	ViewerOverlay *bool                             `json:"viewer_overlay"`
	Gate          json.RawMessage                   `json:"gate"` // of a new video
}

// edit returns the change that the fields ask for. Metadata is merged key by key; null removes a key,
// or all of them. Test keys do not see series, so they cannot put a video into one.
func (f videoFields) edit(ctx context.Context) (model.VideoEdit, error) {
	const op = "origin/api.edit"
	e := model.VideoEdit{Title: f.Title, Description: f.Description.Pointer(), Listed: f.Listed, ExternalID: f.ExternalID.Pointer(),
		Chapters: f.Chapters.Pointer(), Series: f.Series.Pointer(), Free: f.Free, Announce: f.Announce, AV1: f.AV1,
		Trace: f.Trace, ViewerOverlay: f.ViewerOverlay,
		Trailer: f.Trailer.Pointer(), Metadata: f.Metadata.Value, ClearMetadata: f.Metadata.Given && f.Metadata.Value == nil}
	if f.Series.Value != "" && account.CallerOf(ctx).Test {
		return e, fault.At(op, fault.Forbidden, "/series", "test keys may not use series: use a live key")
	}
	if !f.PublishAt.Given {
		return e, nil
	}
	e.PublishAt = &time.Time{}
	if text := f.PublishAt.Value; text != "" {
		at, err := time.Parse(time.RFC3339, text)
		if err != nil {
			return e, fault.At(op, fault.Invalid, "/publish_at", "%.40q: want a time such as 2027-01-15T18:00:00Z, or null", text)
		}
		e.PublishAt = &at
	}
	return e, nil
}

// patchVideo answers PATCH /v1/videos/{video} with any of videoFields.
func (s *Server) patchVideo(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.patchVideo"
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	var in videoFields
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	switch {
	case in.Gate != nil:
		return fault.At(op, fault.Invalid, "/gate", "PUT the gate to /v1/videos/%s/gate", id)
	case reflect.ValueOf(in).IsZero():
		return fault.At(op, fault.Invalid, "/title", "nothing to change: want title, listed, description or another field")
	}
	e, err := in.edit(r.Context())
	if err != nil {
		return err
	}
	e.ClearMetadata = e.ClearMetadata || replaces(r.Context(), "metadata")
	v, err := s.editVideo(r.Context(), id, e)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, v)
}

// editVideo checks the trailer of an edit, and makes the edit.
func (s *Server) editVideo(ctx context.Context, id model.VideoID, e model.VideoEdit) (model.Video, error) {
	if e.Trailer != nil {
		v, err := s.Videos.Get(ctx, id)
		if err == nil {
			err = s.checkTrailer(ctx, *e.Trailer, v)
		}
		if err != nil {
			return v, err
		}
	}
	return s.Videos.Edit(ctx, id, e)
}
