package api

import (
	"context"
	"net/http"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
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
	// EachKey lists the stream keys that work, and those that the next show can take over.
	EachKey(fn func(id model.VideoID, by account.Maker, at time.Time)) error
	// CheckReuse returns who made a show's stream key. It fails with Conflict if ReuseKey would.
	CheckReuse(ctx context.Context, from model.VideoID) (account.Maker, error)
	ReuseKey(ctx context.Context, from, to model.VideoID) error
	Edit(ctx context.Context, id model.VideoID, e model.ShowEdit) error
	End(ctx context.Context, id model.VideoID) error
	// Transcode starts to transcode a recording that still plays as it was sent.
	Transcode(ctx context.Context, id model.VideoID) error
}

// listShows answers GET /v1/shows, newest first.
func (s *Server) listShows(w http.ResponseWriter, r *http.Request) error {
	size, token, err := rest.PageQuery(r)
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
	return rest.SendList(w, "shows", shows, page.Next)
}

func (s *Server) newStreamKey(ctx context.Context, id model.VideoID) (string, error) {
	key, err := s.Shows.ResetKey(ctx, id, account.CallerOf(ctx).Maker())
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

// startShow answers POST /v1/shows/{video}:start. Publishing its video is what ends a show's rehearsal.
func (s *Server) startShow(w http.ResponseWriter, r *http.Request) error {
	return videoAction(func(ctx context.Context, id model.VideoID) (model.ShowStatus, error) {
		status, err := s.readShow(ctx, id, "")
		if err != nil {
			return status, err
		}
		if !status.Open() {
			return status, fault.New("origin/api.startShow", fault.Conflict, "show %s has ended: create another", id)
		}

		v, err := s.Videos.SetPublish(ctx, id, true)
		if err == nil && v.Rehearses() { // it was a draft, so that has only opened its waiting room
			_, err = s.Videos.SetPublish(etag.Without(ctx), id, true)
		}
		if err != nil {
			return status, err
		}
		return s.readShow(ctx, id, "")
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

// transcodeShow answers POST /v1/shows/{video}:transcode.
func (s *Server) transcodeShow(w http.ResponseWriter, r *http.Request) error {
	return videoAction(func(ctx context.Context, id model.VideoID) (model.ShowStatus, error) {
		if err := s.Shows.Transcode(ctx, id); err != nil {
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
	return s.Shows.EachKey(func(id model.VideoID, by account.Maker, at time.Time) {
		fn(grant{ID: string(id), CreatedAt: at, Video: id}.backedBy(by, account.ToUse(account.VideosWrite)))
	})
}
