package upload

import (
	"context"
	"errors"
	"net/http"
	"strconv"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
)

// patch appends bytes at the offset (tus, "PATCH").
func (s *Server) patch(w http.ResponseWriter, r *http.Request, id string) error {
	const op = "origin/ingest/upload.patch"
	if r.Header.Get("Content-Type") != mediaType {
		return errMediaType()
	}
	offset, err := strconv.ParseInt(r.Header.Get("Upload-Offset"), 10, 64)
	if err != nil || offset < 0 {
		return fault.At(op, fault.Invalid, "Upload-Offset", "want the number of bytes that the server has")
	}
	sum, err := parseChecksum(r.Header.Get("Upload-Checksum"))
	if err != nil {
		return err
	}
	b := newBody(w, r, s.cfg.Idle)
	u, err := s.lockUpload(r, id, func() { b.stop(errReplaced) })
	if err != nil {
		return err
	}
	defer u.lock.release()
	if u.rec.Outcome != nil {
		return errGone("the archive was already imported or refused")
	}
	if have := u.offset.Load(); have != offset {
		w.Header().Set("Upload-Offset", strconv.FormatInt(have, 10))
		return errOffset(have, offset)
	}
	if r.ContentLength > u.rec.Size-offset {
		return errTooLong(u.rec.Size)
	}
	if err := s.receive(r.Context(), u, b, sum); err != nil {
		return err
	}
	w.Header().Set("Upload-Offset", strconv.FormatInt(u.offset.Load(), 10))
	s.setHeaders(w, u)
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// receive appends a body to an upload and hands over the upload once it is complete. The caller holds the lock. Bytes
// received before an interruption are kept, unless they exceed the upload's size or have a checksum.
func (s *Server) receive(ctx context.Context, u *upload, b *body, sum *checksum) error {
	defer b.end()
	// Shutdown must not wait for a slow client.
	defer context.AfterFunc(ctx, func() { b.stop(errShutdown) })()
	if e := s.endOf(u); e != nil { // while it was being created
		return errGone(e.why)
	}
	err := s.append(u, b, sum)
	u.touched.Store(s.cfg.Now().UnixNano())
	s.progress(u)
	if err != nil {
		err = s.interrupted(u, err)
	} else if err := s.handOver(ctx, u); err != nil {
		s.cfg.Log.Warn("completed upload not handed over yet", zap.String("upload", u.rec.ID), zap.Error(err))
	}
	if e := s.endOf(u); e != nil && !u.rec.Handed {
		return errGone(e.why)
	}
	return err
}

// interrupted counts an interrupted request by reason, and returns the error for the client.
func (s *Server) interrupted(u *upload, err error) error {
	reason, answer := "gone", fault.As("origin/ingest/upload.receive", fault.Invalid, err)
	switch {
	case errors.Is(err, errReplaced):
		reason, answer = "replaced", refuse(http.StatusLocked, "upload-locked", "", errReplaced.Error())
	case errors.Is(err, errShutdown):
		reason, answer = "shutdown", fault.As("origin/ingest/upload.receive", fault.Unavailable, err)
	case errors.Is(err, errIdle):
		reason, answer = "idle", refuse(http.StatusRequestTimeout, "upload-idle", "", errIdle.Error()+"; the bytes received are kept")
	case errors.Is(err, errChecksum):
		reason, answer = "checksum", refuse(statusChecksum, "checksum-mismatch", "Upload-Checksum", errChecksum.Error())
	case errors.Is(err, errOverrun):
		reason, answer = "overrun", errTooLong(u.rec.Size)
	case isDisk(err), fault.KindOf(err) == fault.Unavailable: // Unavailable are the copies
		reason, answer = "disk", err
	}
	s.metrics.interrupted.WithLabelValues(reason).Inc()
	s.cfg.Log.Debug("upload interrupted", zap.String("upload", u.rec.ID), zap.String("reason", reason),
		zap.Int64("offset", u.offset.Load()), zap.Error(err))
	return answer
}
