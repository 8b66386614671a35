package edgeapi

import (
	"context"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/textfile"
	"github.com/streamgate/streamgate/origin/rest"
)

// ViewerLinks has the wallets that viewers have linked to their accounts at customers' sites.
type ViewerLinks interface {
	LinksOf(w model.Wallet) ([]model.ViewerLink, error)
	// EndOf ends a link of a wallet. It fails with NotFound if the wallet has no such link.
	EndOf(ctx context.Context, w model.Wallet, id model.LoginID) error
}

// viewerLinks answers POST /viewer_links with the links of a wallet, to its owner.
func (s *Server) viewerLinks(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api/edgeapi.viewerLinks"
	var q model.ViewerLinksQuery
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	if err := textfile.DecodeNewer(raw, &q); err != nil {
		return err
	}
	who, err := s.cfg.CheckLogin(model.Login(q.Login), q.Wallet)
	switch {
	case err != nil:
		return fault.At(op, fault.Forbidden, "/login", "%s", fault.Detail(err))
	case who.Video != "" || who.AtSite:
		return fault.At(op, fault.Forbidden, "/login", "the login only opens videos: sign in on a page of this service")
	case who.ByContract: // an edge could have made the login up
		return fault.At(op, fault.Forbidden, "/login", "a contract account must revoke a link at the site where it was created")
	}
	if q.End != "" {
		if err := s.ViewerLinks.EndOf(r.Context(), q.Wallet, q.End); err != nil {
			return err
		}
	}
	links, err := s.ViewerLinks.LinksOf(q.Wallet)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, map[string][]model.ViewerLink{"links": links})
}
