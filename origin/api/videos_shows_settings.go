package api

import (
	"context"
	"errors"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/duration"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// showFields are the settings of a show, in the body of a request.
type showFields struct {
	Rehearse   *bool   `json:"rehearse"`
	PauseLimit *string `json:"pause_limit"`
}

// edit returns the change that the fields ask for.
func (f showFields) edit() (model.ShowEdit, error) {
	e := model.ShowEdit{Rehearse: f.Rehearse}
	if f.PauseLimit != nil {
		limit, err := duration.Parse(*f.PauseLimit)
		if err != nil || limit < time.Second || limit > model.MaxPauseLimit {
			return e, fault.At("origin/api.showFields", fault.Invalid, "/pause_limit",
				"%.40q: want a duration from 1s to 24h, such as 30m", *f.PauseLimit)
		}
		e.PauseLimit = &limit
	}
	return e, nil
}

// changeShow answers PATCH /v1/shows/{video}.
func (s *Server) changeShow(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	var in showFields
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	e, err := in.edit()
	if err != nil {
		return err
	}
	if err := s.Shows.Edit(r.Context(), id, e); err != nil {
		return err
	}
	out, err := s.readShow(r.Context(), id, "")
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, out)
}

// createShow answers POST /v1/shows, which also takes the fields of a new video.
func (s *Server) createShow(w http.ResponseWriter, r *http.Request) error {
	ctx := r.Context()
	var in struct {
		videoFields
		showFields
		ReuseKey model.VideoID `json:"reuse_key"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	v, warnings, err := s.newVideo(r, in.videoFields)
	if err != nil {
		return err
	}
	settings, err := in.showFields.edit()
	if err != nil {
		return err
	}
	if err := s.checkNewShow(ctx, in.ReuseKey); err != nil {
		return err
	}
	v.Show = &model.Show{State: model.ShowWaiting, Rehearse: settings.Rehearse != nil && *settings.Rehearse}
	if err := videometa.CheckTrace(v); err != nil { // it is a show only now
		return err
	}
	v.Publish = v.PublishAt.IsZero()
	if in.ReuseKey != "" && v.Publish {
		v.Show.Rehearse = true // the encoder of the earlier show may still be trying to reconnect
	}
	if settings.PauseLimit != nil {
		v.Show.PauseLimitSeconds = int(settings.PauseLimit.Seconds())
	}
	if v, err = s.Videos.Create(ctx, v); err != nil {
		return err
	}
	noteVideo(r, v.ID)
	key := ""
	if in.ReuseKey != "" {
		rest.NoteDetail(r, map[string]string{"reuse_key": string(in.ReuseKey)})
		err = s.reuseKey(ctx, in.ReuseKey, v.ID)
	} else {
		key, err = s.newStreamKey(ctx, v.ID)
	}
	if err != nil {
		return err
	}
	out := s.showStatus(v, key)
	for _, warning := range warnings {
		out.Warnings = append(out.Warnings, warning.Detail)
	}
	w.Header().Set("Location", "/v1/shows/"+string(v.ID))
	return rest.Send(w, http.StatusCreated, out)
}

// checkNewShow fails if no show can be created now, or none with the stream key of keyOf, which may be empty.
func (s *Server) checkNewShow(ctx context.Context, keyOf model.VideoID) error {
	const op = "origin/api.createShow"
	if len(s.cfg.Ingest) == 0 {
		return fault.New(op, fault.Conflict,
			"this origin accepts no encoders: its operator must set origin.rtmps_addr or origin.rtmp_addr")
	}
	if err := s.Shows.Room(); err != nil || keyOf == "" {
		return err
	}
	maker, err := s.Shows.CheckReuse(ctx, keyOf)
	switch {
	case err != nil && fault.KindOf(err) == fault.NotFound:
		return fault.At(op, fault.Invalid, "/reuse_key", "no show %.80q", string(keyOf))
	case err != nil && fault.KindOf(err) == fault.Conflict:
		return fault.At(op, fault.Conflict, "/reuse_key", "%s", fault.Public(err))
	case err != nil:
		return err
	case !s.Accounts.Valid(maker, account.ToUse(account.VideosWrite)):
		return fault.At(op, fault.Conflict, "/reuse_key",
			"the maker of the stream key of show %s has left the team: create the show with a new key", keyOf)
	}
	return nil
}

// reuseKey gives a new show the stream key of an earlier one. If another request was faster, it deletes the new show.
func (s *Server) reuseKey(ctx context.Context, from, to model.VideoID) error {
	if err := s.Shows.ReuseKey(ctx, from, to); err != nil {
		return errors.Join(err, s.Videos.Delete(context.WithoutCancel(ctx), to))
	}
	s.endLapsedNow(ctx) // the key's maker may have left since the check
	return nil
}
