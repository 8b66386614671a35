package api

import (
	"bytes"
	"context"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/duration"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/origin/ingest/transcribe"
	"github.com/streamgate/streamgate/origin/media/caption"
	"github.com/streamgate/streamgate/origin/media/texttrack"
	"github.com/streamgate/streamgate/origin/rest"
)

// Captions manages the text tracks of videos; texttrack.Tracks implements it.
type Captions interface {
	Add(ctx context.Context, id model.VideoID, ch texttrack.Change) (texttrack.Saved, error)
	Set(ctx context.Context, id model.VideoID, captions string, ch texttrack.Change) (texttrack.Saved, error)
	// Read reads a file as Add would, and saves nothing.
	Read(ctx context.Context, id model.VideoID, ch texttrack.Change) (caption.Report, error)
	Remove(ctx context.Context, id model.VideoID, captions string) error
	// File returns a track as WebVTT.
	File(ctx context.Context, id model.VideoID, captions string) ([]byte, error)
}

const (
	// captionsTime is the time limit for uploading a file of captions.
	captionsTime = time.Minute
	// maxCaptionsShift covers every timecode.
	maxCaptionsShift = 100 * time.Hour
	// maxCaptionsRate is more frames a second than any video has.
	maxCaptionsRate = 1000
)

// listCaptions answers GET /v1/videos/{video}/captions.
func (s *Server) listCaptions(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	rest.SetETag(w, etag.OfVideo(v))
	return rest.SendListWith(w, "captions", v.TextTracks(), "", map[string]any{"pending": v.CaptionsPending})
}

// addCaptions answers POST /v1/videos/{video}/captions?language=&label=. The body is the file.
func (s *Server) addCaptions(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	ch, err := captionsIn(w, r)
	if err != nil {
		return err
	}
	c, err := s.Captions.Add(r.Context(), id, ch)
	if err != nil {
		return err
	}
	w.Header().Set("Location", "/v1/videos/"+string(id)+"/captions/"+c.ID)
	return rest.Send(w, http.StatusCreated, c)
}

// readCaptions answers POST /v1/videos/{video}/captions:read?language=. The body is the file.
func (s *Server) readCaptions(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	ch, err := captionsIn(w, r)
	if err != nil {
		return err
	}
	report, err := s.Captions.Read(r.Context(), id, ch)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, report)
}

// getCaptions answers GET /v1/videos/{video}/captions/{captions} with a WebVTT file.
func (s *Server) getCaptions(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	if err := s.setVideoETag(w, r, id); err != nil {
		return err
	}
	text, err := s.Captions.File(r.Context(), id, r.PathValue("captions"))
	if err != nil {
		return err
	}
	w.Header().Set("Content-Type", "text/vtt; charset=utf-8")
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(text))
	return nil
}

// putCaptions answers PUT /v1/videos/{video}/captions/{captions}?language=&label=. Without a body, the
// text stays as it is.
func (s *Server) putCaptions(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	ch, err := captionsIn(w, r)
	if err != nil {
		return err
	}
	c, err := s.Captions.Set(r.Context(), id, r.PathValue("captions"), ch)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, c)
}

// deleteCaptions answers DELETE /v1/videos/{video}/captions/{captions}.
func (s *Server) deleteCaptions(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	return rest.NoContent(w, s.Captions.Remove(r.Context(), id, r.PathValue("captions")))
}

// captionsIn reads the parameters and the file of a request.
func captionsIn(w http.ResponseWriter, r *http.Request) (ch texttrack.Change, err error) {
	const op = "origin/api.captionsIn"
	for name, values := range r.URL.Query() {
		switch name {
		case "language":
			ch.Language = &values[0]
		case "label":
			ch.Label = &values[0]
		case "encoding":
			ch.Encoding = values[0]
		case "frame_rate":
			if ch.FrameRate, err = strconv.ParseFloat(values[0], 64); err != nil || !(ch.FrameRate >= 1 && ch.FrameRate <= maxCaptionsRate) {
				return ch, fault.At(op, fault.Invalid, name, "%.40q: want frames a second, such as 25 or 23.976", values[0])
			}
		case "shift":
			shift, err := duration.Parse(values[0])
			if err != nil || shift.Abs() > maxCaptionsShift {
				return ch, fault.At(op, fault.Invalid, name, "%.40q: want a duration such as -1h or 2.5s", values[0])
			}
			ch.Shift = &shift
		case "reviewed":
			if ch.Reviewed, err = strconv.ParseBool(values[0]); err != nil {
				return ch, fault.At(op, fault.Invalid, name, "%.40q: want true or false", values[0])
			}
		default:
			return ch, fault.At(op, fault.Invalid, name, "unknown parameter: want language, label, encoding, frame_rate, shift or reviewed")
		}
	}
	until := time.Now().Add(captionsTime)
	rc := http.NewResponseController(w)
	_, _ = rc.SetReadDeadline(until), rc.SetWriteDeadline(until) // fails only with httptest's recorder
	ch.File, err = rest.ReadUpTo(w, r, caption.MaxFileBytes, "the file is larger than %d bytes", caption.MaxFileBytes)
	return ch, err
}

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
