package edgeapi

import (
	"bytes"
	"net/http"
	"strconv"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/rest"
)

// blobReads is how many blocks, of up to 1 MiB each, are in memory at a time. Further requests wait.
const blobReads = 256

// blob answers GET and HEAD /blobs/{cid} with the raw block.
func (s *Server) blob(w http.ResponseWriter, r *http.Request) error {
	cid := r.PathValue("cid")
	h := w.Header()
	setHeaders := func() {
		h.Set("Content-Type", "application/vnd.ipld.raw")
		h.Set("Cache-Control", "public, max-age=29030400, immutable")
		h.Set("ETag", `"`+cid+`"`)
		h.Set("Accept-Ranges", "bytes")
	}
	if r.Method == http.MethodHead {
		n, err := s.Blobs.Size(r.Context(), cid)
		if err != nil {
			return err
		}
		setHeaders()
		h.Set("Content-Length", strconv.FormatInt(n, 10))
		w.WriteHeader(http.StatusOK)
		return nil
	}
	select {
	case s.reads <- struct{}{}:
		defer func() { <-s.reads }()
	case <-r.Context().Done():
		return fault.As("origin/api/edgeapi.blob", fault.Unavailable, r.Context().Err())
	}
	data, err := s.Blobs.Block(r.Context(), cid)
	if err != nil {
		return err
	}
	setHeaders()
	http.ServeContent(w, r, "", time.Time{}, bytes.NewReader(data))
	return nil
}

// facts answers GET /facts/videos/{video}: what edges may know about a published video.
func (s *Server) facts(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	read := s.Facts.Facts
	if id.IsPreview() && s.Previews != nil {
		read = s.Previews.Facts
	}
	v, err := read(r.Context(), id)
	if err == nil {
		err = forEdge(r, &v)
	}
	if err != nil {
		return err
	}
	if v.Manifest != nil && v.Manifest.IsBeginning() && !r.URL.Query().Has("beginnings") {
		return fault.New("origin/api/edgeapi.facts", fault.NotFound, "video %s is only partly packaged, and this edge does not support early playback", id)
	}
	return rest.Send(w, http.StatusOK, v)
}

// listed answers GET /facts/listed: the videos for the home page.
func (s *Server) listed(w http.ResponseWriter, r *http.Request) error {
	all, err := s.Listing.Listed(r.Context())
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, map[string]any{"videos": all})
}
