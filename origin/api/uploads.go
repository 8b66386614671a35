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
	"github.com/streamgate/streamgate/origin/ingest/upload"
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
		"max_duration_seconds": int(s.cfg.Limits.Duration.Seconds()), "max_pixels": s.cfg.Limits.Pixels,
		"av1": s.cfg.AV1})
}

// uploads passes the request to the tus server. A shutdown ends the request: the bytes received
// are kept, and the client resumes the upload after the restart.
func (s *Server) uploads(w http.ResponseWriter, r *http.Request) error {
	ctx, cancel := context.WithCancel(r.Context())
	defer cancel()
	defer context.AfterFunc(s.stop, cancel)()
	s.Uploads.ServeHTTP(w, r.WithContext(upload.WithSender(ctx, s.sender(r))))
	return nil
}

// sender describes the caller for the tus server.
func (s *Server) sender(r *http.Request) upload.Sender {
	who := account.CallerOf(r.Context())
	if who.Kind != account.Link {
		return upload.Sender{Manager: !who.Test && who.May(account.VideosWrite)}
	}
	// In a creation, viaLink has named the link's video.
	id, err := base64.StdEncoding.DecodeString(uploadMetadata(r, "video"))
	return upload.Sender{Until: who.ExpiresAt, Test: err == nil && len(id) > 0 && s.checkTestVideo(r.Context(), model.VideoID(id)) == nil}
}

// IsTestKey reports whether the caller of ctx is a test key.
func IsTestKey(ctx context.Context) bool { return account.CallerOf(ctx).Test }

// createUpload is uploads with an Idempotency-Key, which works for creations without bytes: a
// client that missed the answer gets the same upload again.
func (s *Server) createUpload(w http.ResponseWriter, r *http.Request) error {
	if who := account.CallerOf(r.Context()); who.Kind == account.Link {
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
	if key := r.Header.Get("Idempotency-Key"); key != "" && len(key) <= maxIdempotencyKey && account.CallerOf(r.Context()).Kind == account.Link {
		return s.oncePerLink(w, r, key)
	}
	return s.once(s.uploads, uploadFingerprint)(w, r)
}

// oncePerLink is once with one stored answer for each link, so that a visitor cannot fill the database with keys.
// Only the newest is of use, because each upload ends the one before.
func (s *Server) oncePerLink(w http.ResponseWriter, r *http.Request, key string) error {
	const slot = "newest"
	r.Header.Set("Idempotency-Key", slot)
	create := s.once(s.uploads, func(http.ResponseWriter, *http.Request) ([32]byte, error) {
		return digest(key, r.Header.Get("Upload-Length"), r.Header.Get("Upload-Metadata")), nil
	})
	err := create(w, r)
	if err == nil || fault.KindOf(err) != fault.Unsupported { // Unsupported: the answer is to another request
		return err
	}
	if err := s.Replies.Release(r.Context(), replyKey(r.Context(), slot)); err != nil {
		return err
	}
	return create(w, r)
}
