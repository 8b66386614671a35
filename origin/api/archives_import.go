package api

import (
	"context"
	"net/http"

	"go.uber.org/zap"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/obs"
	"github.com/streamgate/streamgate/origin/catalog"
	"github.com/streamgate/streamgate/origin/rest"
	"github.com/streamgate/streamgate/origin/transfer/archive"
)

// importAction is the audit log's name for an import, whether the archive came in one request or in pieces.
const importAction = "video.import"

// Inbox imports archives that were uploaded in pieces; *archive.Inbox implements it.
type Inbox interface {
	Start(ctx context.Context, id, creator string, asNew bool, ended func(model.VideoID, error)) (began bool, err error)
	Get(id, creator string) (archive.Upload, error)
	List(creator string) ([]archive.Upload, error)
}

// listArchives answers GET /v1/archives with the creator's uploaded archives and the state of their import.
func (s *Server) listArchives(w http.ResponseWriter, r *http.Request) error {
	size, token, err := rest.PageQuery(r)
	if err != nil {
		return err
	}
	all, err := s.Inbox.List(Creator(r.Context()))
	if err != nil {
		return err
	}
	page, next, err := rest.PageOf(all, size, token, func(a archive.Upload) string { return a.Upload })
	if err != nil {
		return err
	}
	return rest.SendList(w, "archives", page, next)
}

// getArchive answers GET /v1/archives/{archive}.
func (s *Server) getArchive(w http.ResponseWriter, r *http.Request) error {
	a, err := s.Inbox.Get(r.PathValue("archive"), Creator(r.Context()))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, a)
}

// importArchive answers POST /v1/archives/{archive}:import?new=. The import continues after the
// answer. Repeating the request while it runs changes nothing.
func (s *Server) importArchive(w http.ResponseWriter, r *http.Request) error {
	want, err := flags(r, []string{"new"})
	if err != nil {
		return err
	}
	release, err := s.acquireArchiveSlot(r.Context())
	if err != nil {
		return err
	}
	id, who, request := r.PathValue("archive"), Creator(r.Context()), obs.RequestID(r.Context())
	began, err := s.Inbox.Start(r.Context(), id, who, want["new"], func(made model.VideoID, err error) {
		release()
		s.auditImport(who, request, made, err)
	})
	if !began {
		release()
	}
	if err != nil {
		return err
	}
	a, err := s.Inbox.Get(id, who)
	if err != nil {
		return err
	}
	w.Header().Set("Location", "/v1/archives/"+id)
	return rest.Send(w, http.StatusAccepted, a)
}

// auditImport writes the audit line of an import that ended after its request.
func (s *Server) auditImport(who, request string, id model.VideoID, err error) {
	line := catalog.Line{Actor: who, Action: importAction, Outcome: "done", Request: request, Video: id}
	if err != nil {
		line.Outcome = fault.KindOf(err).String()
	}
	ctx, cancel := context.WithTimeout(context.Background(), keepTime)
	defer cancel()
	if aerr := s.Audit.Append(ctx, line); aerr != nil {
		s.cfg.Log.Error("audit line lost", zap.String("action", importAction), zap.String("video", string(id)),
			zap.String("request", request), zap.Error(aerr))
	}
}
