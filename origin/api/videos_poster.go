package api

import (
	"context"
	"mime"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/media/pack"
	"github.com/streamgate/streamgate/origin/rest"
)

// Posters reads and sets the public poster of a video; *poster.Posters implements it.
type Posters interface {
	// Poster returns a JPEG, or NotFound if there is none.
	Poster(ctx context.Context, id model.VideoID) ([]byte, error)
	ChoosePicture(ctx context.Context, id model.VideoID, picture []byte, at *float64) error
	// Picture returns the JPEG that ChoosePicture would make the poster.
	Picture(ctx context.Context, picture []byte) ([]byte, error)
	ChooseFrame(ctx context.Context, id model.VideoID, at time.Duration) error
	// Frame returns the JPEG that ChooseFrame would make the poster.
	Frame(ctx context.Context, id model.VideoID, at time.Duration) ([]byte, error)
	// Unchoose removes the creator's choice, so that the video has its automatic poster again.
	Unchoose(ctx context.Context, id model.VideoID) error
}

// posterTime is the time limit for uploading a picture and making the poster.
const posterTime = 2 * time.Minute

// maxSeconds is longer than any video and fits into a time.Duration.
const maxSeconds = 1e9

// getPoster answers GET /v1/videos/{video}/poster with the public poster.
func (s *Server) getPoster(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	jpeg, err := s.Posters.Poster(r.Context(), id)
	if err != nil {
		return err
	}
	rest.SendJPEG(w, r, jpeg)
	return nil
}

// getFrame answers GET /v1/videos/{video}/frame?at_seconds= with a frame that could become the poster.
func (s *Server) getFrame(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	at, err := strconv.ParseFloat(r.URL.Query().Get("at_seconds"), 64)
	if err != nil || !(at >= 0 && at <= maxSeconds) {
		return fault.At("origin/api.getFrame", fault.Invalid, "at_seconds", "want the time of a frame in seconds")
	}
	jpeg, err := s.Posters.Frame(r.Context(), id, time.Duration(at*float64(time.Second)))
	if err != nil {
		return err
	}
	rest.SendJPEG(w, r, jpeg)
	return nil
}

// putPoster answers PUT /v1/videos/{video}/poster. The body is a picture, or {at_seconds} to take a frame of the video.
func (s *Server) putPoster(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	ctx, cancel := withPosterTime(w, r)
	defer cancel()
	if media, _, _ := mime.ParseMediaType(r.Header.Get("Content-Type")); media == "application/json" {
		var in struct {
			At *float64 `json:"at_seconds"`
		}
		raw, err := rest.ReadBody(w, r)
		if err == nil {
			err = textfile.Decode(raw, &in)
		}
		if err != nil {
			return err
		}
		if in.At == nil || *in.At < 0 || *in.At > maxSeconds {
			return fault.At("origin/api.putPoster", fault.Invalid, "/at_seconds", "want the time of a frame in seconds, or a picture as the body")
		}
		err = s.Posters.ChooseFrame(ctx, id, time.Duration(*in.At*float64(time.Second)))
		return rest.NoContent(w, err)
	}
	picture, err := readPicture(w, r)
	if err != nil {
		return err
	}
	return rest.NoContent(w, s.Posters.ChoosePicture(ctx, id, picture, nil))
}

func withPosterTime(w http.ResponseWriter, r *http.Request) (context.Context, context.CancelFunc) {
	until := time.Now().Add(posterTime)
	rc := http.NewResponseController(w)
	_, _ = rc.SetReadDeadline(until), rc.SetWriteDeadline(until) // fails only with httptest's recorder
	return context.WithDeadline(r.Context(), until)
}

func readPicture(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	return rest.ReadUpTo(w, r, pack.MaxPictureBytes, "the picture is larger than %d bytes", pack.MaxPictureBytes)
}

// deletePoster answers DELETE /v1/videos/{video}/poster.
func (s *Server) deletePoster(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	return rest.NoContent(w, s.Posters.Unchoose(r.Context(), id))
}

// readJPEG converts the picture in a request's body, as for a poster.
func (s *Server) readJPEG(w http.ResponseWriter, r *http.Request) ([]byte, error) {
	ctx, cancel := withPosterTime(w, r)
	defer cancel()

	picture, err := readPicture(w, r)
	if err != nil {
		return nil, err
	}
	return s.Posters.Picture(ctx, picture)
}
