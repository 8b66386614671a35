package upload

import (
	"net/http"
	"strconv"
	"strings"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// Constants of tus 1.0.
const (
	tusVersion    = "1.0.0"
	tusExtensions = "creation,creation-with-upload,checksum,expiration,termination"
	mediaType     = "application/offset+octet-stream"
	// VideoHeader names the video that an upload belongs to, in the answers to POST, HEAD and DELETE.
	VideoHeader = "StreamGate-Video"
)

// ServeHTTP answers tus 1.0 requests at Config.Base and below it.
func (s *Server) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h := w.Header()
	h.Set("Tus-Resumable", tusVersion)
	h.Set("Cache-Control", "no-store")
	id, isOne := strings.CutPrefix(r.URL.Path, s.cfg.Base+"/")
	if !isOne && r.URL.Path != s.cfg.Base {
		s.fail(w, r, fault.New("origin/ingest/upload.ServeHTTP", fault.NotFound, "no such path"))
		return
	}
	method := r.Method
	if over := r.Header.Get("X-HTTP-Method-Override"); method == http.MethodPost && over != "" {
		method = over // tus, "X-HTTP-Method-Override": for clients that can only send POST
	}
	if method == http.MethodOptions {
		s.options(w)
		return
	}
	if r.Header.Get("Tus-Resumable") != tusVersion {
		h.Set("Tus-Version", tusVersion)
		s.fail(w, r, errVersion())
		return
	}
	var err error
	switch {
	case !isOne && method == http.MethodPost:
		err = s.post(w, r)
	case isOne && method == http.MethodHead:
		err = s.head(w, r, id)
	case isOne && method == http.MethodPatch:
		err = s.patch(w, r, id)
	case isOne && method == http.MethodDelete:
		err = s.delete(w, r, id)
	default:
		h.Set("Allow", map[bool]string{false: "OPTIONS, POST", true: "OPTIONS, HEAD, PATCH, DELETE"}[isOne])
		err = errMethod(method)
	}
	if err != nil {
		s.fail(w, r, err)
	}
}

// options lists the extensions and limits of this server (tus, "OPTIONS").
func (s *Server) options(w http.ResponseWriter) {
	h := w.Header()
	h.Set("Tus-Version", tusVersion)
	h.Set("Tus-Extension", tusExtensions)
	h.Set("Tus-Max-Size", strconv.FormatInt(s.cfg.MaxBytes, 10))
	h.Set("Tus-Checksum-Algorithm", checksumAlgorithms)
	w.WriteHeader(http.StatusNoContent)
}

// findOwn returns an upload of the requester. Other creators' uploads are NotFound.
func (s *Server) findOwn(r *http.Request, id string) (*upload, error) {
	u := s.find(id)
	if u == nil || s.endOf(u) != nil || s.info(u).Creator != s.cfg.Creator(r.Context()) {
		return nil, errNoUpload()
	}
	return u, nil
}

// lockUpload finds an upload and locks it. If another request then wants the upload, it calls
// stop, which must end the caller's reading.
func (s *Server) lockUpload(r *http.Request, id string, stop func()) (*upload, error) {
	u, err := s.findOwn(r, id)
	if err != nil {
		return nil, err
	}
	if !u.lock.take(r.Context(), s.cfg.LockWait, stop) {
		return nil, errLocked()
	}
	switch {
	case s.endOf(u) != nil: // after take: whoever ends the upload later calls stop
		err = errNoUpload()
	case !u.complete() && s.cfg.Now().After(s.expires(u)):
		err = errGone(expired.why)
	default:
		return u, nil
	}
	u.lock.release()
	return nil, err
}

// head answers with the offset. It takes the lock, because the creator will continue from this offset: the previous
// writer must have finished and its bytes must be on disk.
func (s *Server) head(w http.ResponseWriter, r *http.Request, id string) error {
	u, err := s.lockUpload(r, id, nil)
	if err != nil {
		return err
	}
	defer u.lock.release()
	h := w.Header()
	h.Set("Upload-Offset", strconv.FormatInt(u.offset.Load(), 10))
	h.Set("Upload-Length", strconv.FormatInt(u.rec.Size, 10))
	if u.rec.Metadata != "" {
		h.Set("Upload-Metadata", u.rec.Metadata)
	}
	s.setHeaders(w, u)
	w.WriteHeader(http.StatusOK)
	return nil
}

// setHeaders sets the headers that the answers to POST, PATCH and HEAD share.
func (s *Server) setHeaders(w http.ResponseWriter, u *upload) {
	nameVideo(w, s.recordOf(u).Video)
	if !u.complete() || u.rec.Archive {
		w.Header().Set("Upload-Expires", s.expires(u).UTC().Format(http.TimeFormat))
	}
}

// nameVideo sets VideoHeader. Archives belong to no video.
func nameVideo(w http.ResponseWriter, id model.VideoID) {
	if id != "" {
		w.Header().Set(VideoHeader, string(id))
	}
}

// delete removes an unfinished upload or an archive (tus, "Termination").
func (s *Server) delete(w http.ResponseWriter, r *http.Request, id string) error {
	remove := s.deleteOwn
	u := s.find(id)
	if u != nil && senderOf(r.Context()).Manager && s.info(u).Creator != s.cfg.Creator(r.Context()) {
		remove = s.deleteForeign
	}
	if err := remove(r, id); err != nil {
		return err
	}
	if u != nil {
		nameVideo(w, s.info(u).Video)
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// deleteOwn marks an unfinished upload before it stops the writer. A writer that only lost the lock would get 423, which
// clients retry.
func (s *Server) deleteOwn(r *http.Request, id string) error {
	u, err := s.findOwn(r, id)
	if err != nil {
		return err
	}
	if !s.cfg.Now().After(s.expires(u)) {
		if marked := s.mark(cancelled, func(o *upload) bool { return o == u && !u.complete() }); len(marked) > 0 {
			return s.reap(r.Context(), marked...)
		}
	}
	if u, err = s.lockUpload(r, id, nil); err != nil {
		return err
	}
	defer u.lock.release()
	if u.complete() && !u.rec.Archive {
		return errComplete()
	}
	return fault.As("origin/ingest/upload.delete", fault.Internal, s.endLocked(u, cancelled))
}

// deleteForeign does not queue for the lock, which the upload's sender could keep busy.
func (s *Server) deleteForeign(r *http.Request, id string) error {
	refused := errNoUpload()
	marked := s.mark(cancelled, func(u *upload) bool {
		if u.rec.ID == id && u.ended == nil && u.complete() && !u.rec.Archive {
			refused = errComplete()
			return false
		}
		return u.rec.ID == id
	})
	if len(marked) == 0 {
		return refused
	}
	return s.reap(r.Context(), marked...)
}
