package api

import (
	"context"
	"encoding/json"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/soundtrack"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// Fetcher checks the addresses of files; *fetch.Fetcher implements it.
type Fetcher interface {
	Check(ctx context.Context, address string) (from model.Fetch, name string, err error)
}

// fetchRequest is the body of POST /v1/uploads:fetch.
type fetchRequest struct {
	URL         string        `json:"url"`
	AudioTracks string        `json:"audio_tracks"`
	Video       model.VideoID `json:"video"`
	// KeepPrevious is the choice for model.Video.KeepsFile.
	KeepPrevious *bool `json:"keep_previous"`
	// The rest describes a new video.
	Title  *string         `json:"title"`
	Gate   json.RawMessage `json:"gate"`
	Listed *bool           `json:"listed"`
	AV1    *bool           `json:"av1"`
	Trace  *bool           `json:"trace"`
}

// fetchUpload answers POST /v1/uploads:fetch with the record that gets the file.
func (s *Server) fetchUpload(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.fetchUpload"
	var in fetchRequest
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	if _, err := soundtrack.ParseChoice(in.AudioTracks); err != nil {
		return fault.At(op, fault.Invalid, "/audio_tracks", "%s", fault.Detail(err))
	}
	describesVideo := in.Title != nil || in.Gate != nil || in.Listed != nil || in.AV1 != nil || in.Trace != nil
	if in.Video != "" && describesVideo {
		return fault.At(op, fault.Invalid, "/video", "title, gate, listed, av1 and trace are only for a new video")
	}
	from, name, err := s.Fetcher.Check(r.Context(), in.URL)
	if err != nil {
		return err
	}
	from.AudioTracks = in.AudioTracks
	rest.NoteDetail(r, map[string]string{"host": from.Host})
	v, warnings, err := s.fetchTarget(r, in, name)
	if err != nil {
		return err
	}
	if v, err = s.Videos.SupplyFrom(r.Context(), v.ID, model.Supply{Fetch: &from}); err != nil {
		return err
	}
	w.Header().Set("Location", "/v1/videos/"+string(v.ID))
	return rest.Send(w, http.StatusCreated, videoWithWarnings{v, warnings})
}

// fetchTarget returns the record for a file of this name: a new video, one without a file, or a replacement.
func (s *Server) fetchTarget(r *http.Request, in fetchRequest, name string) (v model.Video, warnings []rest.Warning, err error) {
	if in.Video != "" {
		noteVideo(r, firstOf("", string(in.Video)))
		if v, err = s.Videos.Get(r.Context(), in.Video); err == nil && v.Manifest != nil {
			v, err = s.Videos.Replace(r.Context(), v.ID, in.KeepPrevious)
		}
		return v, nil, err
	}
	if in.Title == nil {
		in.Title = new(title.FromFile(name))
	}
	v, warnings, err = s.newVideo(r, videoFields{Title: in.Title, Gate: in.Gate, Listed: in.Listed, AV1: in.AV1, Trace: in.Trace})
	if err == nil {
		v, err = s.Videos.Create(r.Context(), v)
	}
	noteVideo(r, v.ID)
	return v, warnings, err
}
