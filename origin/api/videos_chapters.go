package api

import (
	"net/http"

	"github.com/streamgate/streamgate/internal/media/chapterlist"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/etag"
	"github.com/streamgate/streamgate/origin/rest"
)

// readChapters answers POST /v1/videos/{video}/chapters:read with what putChapters would save.
func (s *Server) readChapters(w http.ResponseWriter, r *http.Request) error {
	_, list, err := s.chaptersInBody(w, r)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, list)
}

// putChapters answers PUT /v1/videos/{video}/chapters. The body is a list of chapters in any format.
func (s *Server) putChapters(w http.ResponseWriter, r *http.Request) error {
	id, list, err := s.chaptersInBody(w, r)
	if err != nil {
		return err
	}
	chapters := list.Chapters()
	v, err := s.Videos.Edit(r.Context(), id, model.VideoEdit{Chapters: &chapters})
	if err != nil {
		return err
	}
	rest.SetETag(w, etag.OfVideo(v))
	return rest.Send(w, http.StatusOK, list)
}

func (s *Server) chaptersInBody(w http.ResponseWriter, r *http.Request) (id model.VideoID, list chapterlist.List, err error) {
	if id, err = rest.VideoID(r); err != nil {
		return id, list, err
	}
	file, err := rest.ReadUpTo(w, r, chapterlist.MaxBytes, "the file is larger than %d bytes: is it the right file?", chapterlist.MaxBytes)
	if err != nil {
		return id, list, err
	}
	v, err := s.Videos.Get(r.Context(), id)
	if err != nil {
		return id, list, err
	}
	list, err = chapterlist.Read(file, chapterlist.Length(v))
	return id, list, err
}
