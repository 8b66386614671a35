package api

import (
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/storage/compat"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

// Shows runs live shows; *live.Shows implements it. Its methods fail with NotFound for a video that is not a show.
type Shows interface {
	// Room fails if no further show can be created.
	Room() error
	// Status describes a video that is a show.
	Status(v model.Video) model.ShowStatus
	ResetKey(ctx context.Context, id model.VideoID, by account.Maker) (key string, err error)
	RevokeKey(ctx context.Context, id model.VideoID) error
	EachKey(fn func(id model.VideoID, by account.Maker, at time.Time))
	End(ctx context.Context, id model.VideoID) error
}

// listShows answers GET /v1/shows, newest first.
func (s *Server) listShows(w http.ResponseWriter, r *http.Request) error {
	size, token, err := pageQuery(r)
	if err != nil {
		return err
	}
	page, err := s.Videos.List(r.Context(), catalog.ListQuery{PageSize: size, PageToken: token, Shows: true})
	if err != nil {
		return err
	}
	shows := make([]model.ShowStatus, len(page.Videos))
	for i, v := range page.Videos {
		shows[i] = s.showStatus(v, "")
	}
	return sendList(w, "shows", shows, page.Next)
}

// createShow answers POST /v1/shows, which takes the fields of a new video.
func (s *Server) createShow(w http.ResponseWriter, r *http.Request) error {
	v, warnings, err := s.readNewVideo(w, r)
	switch {
	case err != nil:
		return err
	case len(s.cfg.Ingest) == 0:
		return fault.New("origin/api.createShow", fault.Conflict,
			"this origin accepts no encoders: its operator must set origin.rtmps_addr or origin.rtmp_addr")
	case !compat.Enabled(compat.Shows):
		return compat.ErrHeld("live streaming")
	}
	if err := s.Shows.Room(); err != nil {
		return err
	}
	v.Show, v.Publish = &model.Show{State: model.ShowWaiting}, v.PublishAt.IsZero()
	if v, err = s.Videos.Create(r.Context(), v); err != nil {
		return err
	}
	noteVideo(r, v.ID)
	key, err := s.newStreamKey(r.Context(), v.ID)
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

func (s *Server) newStreamKey(ctx context.Context, id model.VideoID) (string, error) {
	key, err := s.Shows.ResetKey(ctx, id, Caller(ctx).Maker())
	if err != nil {
		return "", err
	}
	return key, s.confirm(ctx, account.VideosWrite)
}

// getShow answers GET /v1/shows/{video}.
func (s *Server) getShow(w http.ResponseWriter, r *http.Request) error {
	return videoAction(func(ctx context.Context, id model.VideoID) (model.ShowStatus, error) {
		return s.readShow(ctx, id, "")
	})(w, r)
}

// resetStreamKey answers POST /v1/shows/{video}:resetKey.
func (s *Server) resetStreamKey(w http.ResponseWriter, r *http.Request) error {
	return videoAction(func(ctx context.Context, id model.VideoID) (model.ShowStatus, error) {
		key, err := s.newStreamKey(ctx, id)
		if err != nil {
			return model.ShowStatus{}, err
		}
		return s.readShow(ctx, id, key)
	})(w, r)
}

// endShow answers POST /v1/shows/{video}:end.
func (s *Server) endShow(w http.ResponseWriter, r *http.Request) error {
	return videoAction(func(ctx context.Context, id model.VideoID) (model.ShowStatus, error) {
		if err := s.Shows.End(ctx, id); err != nil {
			return model.ShowStatus{}, err
		}
		return s.readShow(ctx, id, "")
	})(w, r)
}

func (s *Server) readShow(ctx context.Context, id model.VideoID, key string) (model.ShowStatus, error) {
	v, err := s.Videos.Get(ctx, id)
	if err == nil && v.Show == nil {
		err = fault.New("origin/api.readShow", fault.NotFound, "video %s is not a show", id)
	}
	if err != nil {
		return model.ShowStatus{}, err
	}
	return s.showStatus(v, key), nil
}

// showStatus adds the addresses for encoders, and a stream key that is new.
func (s *Server) showStatus(v model.Video, key string) model.ShowStatus {
	out := s.Shows.Status(v)
	if v.Show.Open() {
		out.Servers, out.StreamKey = s.cfg.Ingest, key
	}
	for _, server := range out.Servers {
		if key != "" && strings.HasPrefix(server, "rtmps:") {
			out.RTMPS = server + "/" + key
		} else if key != "" {
			out.RTMP = server + "/" + key
		}
	}
	return out
}

func (s *Server) eachStreamKey(_ context.Context, fn func(grant)) error {
	s.Shows.EachKey(func(id model.VideoID, by account.Maker, at time.Time) {
		fn(grant{ID: string(id), CreatedAt: at, Video: id}.backedBy(by, account.ToUse(account.VideosWrite)))
	})
	return nil
}
