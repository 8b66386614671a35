package api

import (
	"context"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/transcribe"
	"github.com/streamgate/streamgate/origin/rest"
)

// Transcriber generates captions; *transcribe.Service implements it.
type Transcriber interface {
	Settings() transcribe.Settings
	SetNewVideos(language string) error
	Request(ctx context.Context, id model.VideoID, language string) (transcribe.Status, error)
	Status(id model.VideoID) (transcribe.Status, error)
	Forget(id model.VideoID) error
}

// IsTestVideo reports whether a video was made with a test key.
func IsTestVideo(v model.Video) bool { return v.Creator == testStudio }

// getTranscriptionSettings answers GET /v1/transcription.
func (s *Server) getTranscriptionSettings(w http.ResponseWriter, _ *http.Request) error {
	return rest.Send(w, http.StatusOK, s.Transcriber.Settings())
}

// putTranscriptionSettings answers PUT /v1/transcription.
func (s *Server) putTranscriptionSettings(w http.ResponseWriter, r *http.Request) error {
	var in struct {
		NewVideos string `json:"new_videos_language"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}

	if err := s.Transcriber.SetNewVideos(in.NewVideos); err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, s.Transcriber.Settings())
}

// startTranscription answers POST /v1/videos/{video}/transcription.
func (s *Server) startTranscription(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	if Creator(r.Context()) == testStudio {
		return fault.New("origin/api.startTranscription", fault.Forbidden, "test keys may not do this, because it can cost money: use a live key")
	}

	var in struct {
		Language string `json:"language"`
	}
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}

	status, err := s.Transcriber.Request(r.Context(), id, in.Language)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusAccepted, status)
}

// getTranscription answers GET /v1/videos/{video}/transcription.
func (s *Server) getTranscription(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}

	status, err := s.Transcriber.Status(id)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, status)
}

// cancelTranscription answers DELETE /v1/videos/{video}/transcription.
func (s *Server) cancelTranscription(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	if _, err := s.Videos.Get(r.Context(), id); err != nil {
		return err
	}
	return rest.NoContent(w, s.Transcriber.Forget(id))
}
