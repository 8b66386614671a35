package api

import (
	"context"
	"fmt"
	"math"
	"net/http"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/account"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
)

// Deletions deletes videos, and brings them back.
type Deletions interface {
	MoveToTrash(ctx context.Context, id model.VideoID) error
	Restore(ctx context.Context, id model.VideoID) (model.Video, error)
	Trash() []catalog.Deleted
	// Delete deletes a video for good, also from the trash. Purge deletes only one that is there.
	Delete(ctx context.Context, id model.VideoID) error
	Purge(ctx context.Context, id model.VideoID) error
}

// deleteVideo answers DELETE /v1/videos/{video}. A test key has no trash.
func (s *Server) deleteVideo(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}

	permanently := r.URL.Query().Get("permanently")
	switch {
	case permanently != "" && permanently != "true" && permanently != "false":
		err = fault.At("origin/api.deleteVideo", fault.Invalid, "permanently", "%.20q: want true or false", permanently)
	case permanently == "true" || account.CallerOf(r.Context()).Test:
		rest.NoteDetail(r, map[string]string{"permanently": "true"})
		err = s.Videos.Delete(r.Context(), id)
	default:
		err = s.Videos.MoveToTrash(r.Context(), id)
	}
	if err != nil {
		return err
	}

	w.WriteHeader(http.StatusNoContent)
	return nil
}

// restoreVideo answers POST /v1/videos/{video}:restore.
func (s *Server) restoreVideo(w http.ResponseWriter, r *http.Request) error {
	return videoAction(s.Videos.Restore)(w, r)
}

// listTrash answers GET /v1/trash, with the latest deletion first.
func (s *Server) listTrash(w http.ResponseWriter, r *http.Request) error {
	all := s.Videos.Trash()
	for i, d := range all { // the other fields are the catalog's own
		all[i] = catalog.Deleted{ID: d.ID, Title: d.Title, DeletedAt: d.DeletedAt, ExpiresAt: d.ExpiresAt, TrailerOf: d.TrailerOf}
	}
	return rest.ListOf(w, r, "videos", all, func(d catalog.Deleted) string {
		return fmt.Sprintf("%020d%s", math.MaxInt64-d.DeletedAt.UnixMicro(), d.ID)
	})
}

// emptyTrash answers DELETE /v1/trash.
func (s *Server) emptyTrash(w http.ResponseWriter, r *http.Request) error {
	all := s.Videos.Trash()
	rest.NoteDetail(r, map[string]string{"videos": strconv.Itoa(len(all))})
	for _, d := range all {
		err := s.Videos.Purge(r.Context(), d.ID)
		hasLeft := fault.KindOf(err) == fault.NotFound || fault.KindOf(err) == fault.Conflict
		if err != nil && !hasLeft {
			return err
		}
	}

	w.WriteHeader(http.StatusNoContent)
	return nil
}
