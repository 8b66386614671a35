package api

import (
	"context"
	"encoding/json"
	"net/http"
	"slices"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/media/videometa"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/api/shop"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

// Videos creates and changes videos. Implementations are safe for concurrent use. Their errors are faults: NotFound
// for an unknown id, Conflict if the video's state does not allow the change, Invalid with a JSON pointer for bad input.
type Videos interface {
	// Create gives the video an id. Its details were checked.
	Create(ctx context.Context, v model.Video) (model.Video, error)
	shop.Videos
	List(ctx context.Context, q catalog.ListQuery) (catalog.Page, error)
	// Edit changes what the creator says about the video.
	Edit(ctx context.Context, id model.VideoID, e model.VideoEdit) (model.Video, error)
	// SetGate takes a gate that Config.ReadGate returned.
	SetGate(ctx context.Context, id model.VideoID, gate json.RawMessage) (model.Video, error)
	// SetPublish sets whether the video is to be public. It is published once it is packaged and has a gate.
	SetPublish(ctx context.Context, id model.VideoID, publish bool) (model.Video, error)
	// SetSites sets the sites whose pages may show the video, SetCommonSites those for all videos of
	// a creator.
	SetSites(ctx context.Context, id model.VideoID, sites []model.Site) (model.Video, error)
	SetCommonSites(ctx context.Context, creator string, sites []model.Site) error
	CommonSites(ctx context.Context, creator string) ([]model.Site, error)
	// Replace returns the record to which a new file for the video is uploaded.
	Replace(ctx context.Context, id model.VideoID, keepPrevious *bool) (model.Video, error)
	// SupplyFrom makes the origin get the file of a video that has none.
	SupplyFrom(ctx context.Context, id model.VideoID, from model.Supply) (model.Video, error)
	EarlierFiles
	Deletions
	Progress(ctx context.Context, id model.VideoID) (model.Progress, error)
	// Watch sends the progress now and at each change. A slow reader may miss some, but never the latest. The
	// channel closes when ctx ends or the video is deleted.
	Watch(ctx context.Context, id model.VideoID) (<-chan model.Progress, error)
}

// states are the values that the parameter state may have.
var states = []model.VideoState{model.Created, model.Uploading, model.Uploaded, model.Probed, model.Transcoding,
	model.Packaged, model.Published, model.Failed}

// maxSearch is the longest text to search for, in bytes.
const maxSearch = 500

// listVideos answers GET /v1/videos, newest first.
func (s *Server) listVideos(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.listVideos"
	size, token, err := rest.PageQuery(r, "state", "q", "series", "external_id", "order", "plays_days")
	if err != nil {
		return err
	}
	p := r.URL.Query()
	q := catalog.ListQuery{PageSize: size, PageToken: token, State: model.VideoState(p.Get("state")), Text: p.Get("q"),
		Series: model.SeriesID(p.Get("series")), ExternalID: p.Get("external_id"), Order: catalog.Order(p.Get("order")),
		Creator: creatorFilter(r.Context())}
	switch {
	case q.State != "" && !slices.Contains(states, q.State):
		return fault.At(op, fault.Invalid, "state", "%.20q: want one of %v", string(q.State), states)
	case q.Order != "" && !slices.Contains(catalog.Orders, q.Order):
		return fault.At(op, fault.Invalid, "order", "%.20q: want one of %v", string(q.Order), catalog.Orders)
	case len(q.Text) > maxSearch:
		return fault.At(op, fault.Invalid, "q", "%d bytes, limit %d", len(q.Text), maxSearch)
	}
	page, err := s.Videos.List(r.Context(), q)
	if err != nil {
		return err
	}
	more := map[string]any{}
	if page.Meant != "" {
		more["did_you_mean"] = page.Meant
	}
	plays, err := s.playsOf(r, page.Videos)
	if err != nil {
		return err
	}
	if len(plays) > 0 {
		more["plays"] = plays
	}
	return rest.SendListWith(w, "videos", page.Videos, page.Next, more)
}

// readNewVideo reads {title, gate?} and the other fields of a PATCH.
func (s *Server) readNewVideo(w http.ResponseWriter, r *http.Request) (v model.Video, warnings []rest.Warning, err error) {
	var in videoFields
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return v, nil, err
	}
	return s.newVideo(r, in)
}

// newVideo checks the fields of a new video.
func (s *Server) newVideo(r *http.Request, in videoFields) (v model.Video, warnings []rest.Warning, err error) {
	v.Creator = Creator(r.Context())
	if in.Title == nil {
		in.Title = new(string) // refused, because a new video needs a title
	}
	e, err := in.edit(r.Context())
	if err == nil {
		err = s.checkTrailer(r.Context(), in.Trailer.Value, model.Video{Creator: v.Creator, Series: in.Series.Value})
	}
	if err == nil {
		err = videometa.Apply(&v, e, time.Now())
	}
	if err == nil && in.Gate != nil {
		v.Gate, warnings, err = s.readGateField(r.Context(), in.Gate)
		v.Gate = s.shop.WithSeats(v.Gate, nil)
	}
	if err == nil && v.Trace {
		err = videometa.CheckTrace(v) // again, now that it has its gate
	}
	return v, warnings, err
}

// createVideo answers POST /v1/videos.
func (s *Server) createVideo(w http.ResponseWriter, r *http.Request) error {
	v, warnings, err := s.readNewVideo(w, r)
	if err != nil {
		return err
	}
	if v, err = s.Videos.Create(r.Context(), v); err != nil {
		return err
	}
	noteVideo(r, v.ID)
	w.Header().Set("Location", "/v1/videos/"+string(v.ID))
	rest.SetETag(w, etag.OfVideo(v))
	return rest.Send(w, http.StatusCreated, videoWithWarnings{v, warnings})
}

// videoWithWarnings is the answer to a request that has set a gate.
type videoWithWarnings struct {
	model.Video
	Warnings []rest.Warning `json:"warnings,omitempty"`
}

// getVideo answers GET /v1/videos/{video}.
func (s *Server) getVideo(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, v)
}

// setVideoETag is for an answer that is read after it. If the video changes in between, a write that is based on the
// answer is refused.
func (s *Server) setVideoETag(w http.ResponseWriter, r *http.Request, id model.VideoID) error {
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	rest.SetETag(w, etag.OfVideo(v))
	return nil
}

// replace answers POST /v1/videos/{video}:replace with where to upload the new file.
func (s *Server) replace(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	var keep *bool
	switch text := r.URL.Query().Get("keep_previous"); text {
	case "":
	case "true", "false":
		keep = new(text == "true")
	default:
		return fault.At("origin/api.replace", fault.Invalid, "keep_previous", "%.20q: want true or false", text)
	}
	made, err := s.Videos.Replace(r.Context(), id, keep)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusCreated, map[string]any{"video": made.ID, "upload": "/v1/uploads", "metadata": map[string]model.VideoID{"video": made.ID}})
}

// gateAsSet returns the gate that waits for a video's new file, or else its gate.
func (s *Server) gateAsSet(ctx context.Context, v model.Video) json.RawMessage {
	if v.NextGate == nil || v.NextGate.Free {
		return v.Gate
	}
	if _, err := s.Videos.Get(ctx, v.NextGate.Replacement); err != nil { // it was given up
		return v.Gate
	}
	return v.NextGate.Gate
}

// publish answers POST /v1/videos/{video}:publish and :unpublish.
func (s *Server) publish(published bool) rest.Handler {
	return videoAction(func(ctx context.Context, id model.VideoID) (model.Video, error) {
		return s.Videos.SetPublish(ctx, id, published)
	})
}

// videoAction makes the handler of a change without parameters. It answers with the result.
func videoAction[T any](change func(context.Context, model.VideoID) (T, error)) rest.Handler {
	return func(w http.ResponseWriter, r *http.Request) error {
		id, err := rest.VideoID(r)
		if err != nil {
			return err
		}
		raw, err := rest.ReadBody(w, r)
		if err != nil {
			return err
		}
		if len(raw) > 0 { // there are no fields yet, but some clients send {}
			if err := textfile.Decode(raw, &struct{}{}); err != nil {
				return err
			}
		}
		v, err := change(r.Context(), id)
		if err != nil {
			return err
		}
		return rest.Send(w, http.StatusOK, v)
	}
}

// CheckTitle returns an error if a video may not have this title.
func CheckTitle(text string) error { return title.Check("title", text) }
