package edgeapi

import (
	"compress/gzip"
	"encoding/json"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/origin/rest"
)

// compressFrom is the size in bytes from which an answer needs several round trips.
const compressFrom = 64 << 10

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
	if err != nil {
		return err
	}
	return sendCompressed(w, r, v)
}

// listed answers GET /facts/listed: the videos for the home page.
func (s *Server) listed(w http.ResponseWriter, r *http.Request) error {
	all, err := s.Listing.Listed(r.Context())
	if err != nil {
		return err
	}
	return sendCompressed(w, r, map[string]any{"videos": all})
}

// sendCompressed answers with JSON, compressed if it is long and the edge accepts that.
func sendCompressed(w http.ResponseWriter, r *http.Request, v any) error {
	raw, err := json.Marshal(v)
	if err != nil {
		return fault.Wrap("origin/api/edgeapi.sendCompressed", err)
	}

	// Writes fail only if the edge has left.
	w.Header().Set("Content-Type", "application/json")
	if len(raw) < compressFrom || r.Header.Get("Accept-Encoding") != "gzip" {
		_, _ = w.Write(raw)
		return nil
	}

	w.Header().Set("Content-Encoding", "gzip")
	out, _ := gzip.NewWriterLevel(w, gzip.BestSpeed) // the level is valid
	_, _ = out.Write(raw)
	_ = out.Close()
	return nil
}
