package server

import (
	"context"
	"net/http"

	"github.com/streamgate/streamgate/edge/reply"
	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
)

// ViewerLinks has the sites at which viewers have linked their wallets; an *upstream.Client is one.
type ViewerLinks interface {
	// ViewerLinks returns the links of the viewer's wallet. If end is set, it ends that link first. Partial says that
	// there may be more.
	ViewerLinks(ctx context.Context, v model.Viewer, end model.LoginID) (links []model.ViewerLink, partial bool, err error)
}

// viewerLinks answers GET /v1/viewer_links and DELETE /v1/viewer_links/{link}.
func (s *Server) viewerLinks(w http.ResponseWriter, r *http.Request) error {
	const op = "edge/server.viewerLinks"
	v, err := s.signin.Viewer(r)
	switch {
	case err != nil:
		return err
	case v.Site != "":
		return fault.New(op, fault.Forbidden, "a login at another site cannot change links")
	case s.Links == nil:
		return fault.New(op, fault.NotFound, "this edge does not support wallet links")
	}
	links, partial, err := s.Links.ViewerLinks(r.Context(), v, model.LoginID(r.PathValue("link")))
	if err != nil {
		return fault.Wrap(op, err)
	}
	reply.JSON(w, http.StatusOK, struct {
		Links   []model.ViewerLink `json:"links"`
		Partial bool               `json:"partial,omitempty"`
	}{links, partial})
	return nil
}
