package api

import (
	"context"
	"io"
	"mime"
	"net/http"
	"strconv"
	"strings"
	"time"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/media/title"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/ingest/pipeline"
	"github.com/streamgate/streamgate/origin/media/remux"
	"github.com/streamgate/streamgate/origin/rest"
)

// Downloads makes MP4 files of videos; *pipeline.Pipeline implements it.
type Downloads interface {
	Download(ctx context.Context, v model.Video) (pipeline.Download, error)
}

// downloadVideo answers GET /v1/videos/{video}/file with an MP4.
func (s *Server) downloadVideo(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api.downloadVideo"
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return err
	}
	release, err := s.acquireArchiveSlot(r.Context())
	if err != nil {
		return err
	}
	defer release()
	file, err := s.Downloads.Download(r.Context(), v)
	if err != nil {
		return err
	}
	if err := auditNow(r); err != nil {
		return err
	}
	h := w.Header()
	h.Set("Content-Type", "video/mp4")
	h.Set("Content-Disposition", mime.FormatMediaType("attachment", map[string]string{"filename": downloadName(v.Title)}))
	// After an error the response is shorter than its Content-Length, so clients notice it.
	out := &stallWriter{w, http.NewResponseController(w)}
	if resumable, ok := file.Reader.(*remux.File); ok {
		if strings.Contains(r.Header.Get("Range"), ",") {
			// Each range may decrypt a segment, and ServeContent would read them in a goroutine that outlives it.
			r.Header.Del("Range")
		}
		h.Set("ETag", `"`+file.Tag+`"`)
		http.ServeContent(out, r, "", time.Time{}, resumable)
		return fault.Wrap(op, resumable.Err())
	}
	h.Set("Content-Length", strconv.FormatInt(file.Size, 10))
	if r.Method == http.MethodHead {
		return nil
	}
	w.WriteHeader(http.StatusOK)
	_, err = io.Copy(out, file)
	return fault.As(op, fault.Unavailable, err)
}

// downloadName makes a file name of a title, which every system can store.
func downloadName(of string) string {
	const maxCharacters = 60 // of up to four bytes each
	name := strings.Map(func(r rune) rune {
		if strings.ContainsRune(`/\:*?"<>|`, r) {
			return ' '
		}
		return r
	}, title.Visible(of))
	characters := []rune(strings.Join(strings.Fields(name), " "))
	name = strings.Trim(string(characters[:min(len(characters), maxCharacters)]), ". ")
	if name == "" {
		name = "video"
	}
	return name + ".mp4"
}
