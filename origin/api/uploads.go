package api

import (
	"context"
	"encoding/base64"
	"net/http"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/container"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/rest"
)

// Limits of uploads. The API only reports them to creators; upload and probe enforce them.
type Limits struct {
	Bytes    int64         // size of a file
	Duration time.Duration // length of a video
	Pixels   int           // width times height
}

// formats answers GET /v1/formats: the file formats that the origin accepts, and its limits.
func (s *Server) formats(w http.ResponseWriter, _ *http.Request) error {
	return rest.Send(w, http.StatusOK, map[string]any{"formats": container.All(), "max_bytes": s.cfg.Limits.Bytes,
		"max_duration_seconds": int(s.cfg.Limits.Duration.Seconds()), "max_pixels": s.cfg.Limits.Pixels})
}

// uploads passes the request to the tus server. A shutdown ends the request: the bytes received
// are kept, and the client resumes the upload after the restart.
func (s *Server) uploads(w http.ResponseWriter, r *http.Request) error {
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(s.stop, cancel)()
	s.Uploads.ServeHTTP(w, r.WithContext(ctx))
	return nil
}

// createUpload is uploads with an Idempotency-Key, which works for creations without bytes: a
// client that missed the answer gets the same upload again.
func (s *Server) createUpload(w http.ResponseWriter, r *http.Request) error {
	if who := Caller(r.Context()); who.Kind == account.Link {
		next, err := s.viaLink(w, r)
		if err != nil {
			return err
		}
		w = next
	} else if coded := uploadMetadata(r, "video"); who.Test && coded != "" {
		id, err := base64.StdEncoding.DecodeString(coded)
		if err == nil {
			err = s.checkTestVideo(r.Context(), model.VideoID(id))
		}
		if err != nil {
			return fault.At("origin/api.createUpload", fault.NotFound, "Upload-Metadata", "%s", fault.Detail(err))
		}
	}
	if r.ContentLength != 0 {
		return s.uploads(w, r)
	}
	return s.once(s.uploads, uploadFingerprint)(w, r)
}
