package edgeapi

import (
	"cmp"
	"context"
	"net/http"
	"strconv"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/internal/model/evm"
	"github.com/streamgate/streamgate/origin/rest"
)

// Pages reads what edges show besides published videos. Its methods fail with NotFound for anything else.
// It also keeps viewers' positions.
type Pages interface {
	PublicSeries(ctx context.Context, id model.SeriesID) (model.PublicSeries, error)
	Announcement(ctx context.Context, id model.VideoID) (model.PublicVideo, error)
	// Pictures returns only the gate and the pictures of a published video.
	Pictures(ctx context.Context, id model.VideoID) (model.PublicVideo, error)
	ManagedPasses(ctx context.Context) (model.ManagedPasses, error)
	PassVideos(ctx context.Context, pass model.TokenRef) (model.PassVideos, error)
	Membership(ctx context.Context, pass model.TokenRef, w model.Wallet) (model.Membership, error)
	// KeepPositions ignores the videos that this origin does not have.
	KeepPositions(positions []model.Position) error
	Positions(q model.PositionQuery) ([]model.Position, error)
}

// series answers GET /facts/series/{series}.
func (s *Server) series(w http.ResponseWriter, r *http.Request) error {
	one, err := s.Pages.PublicSeries(r.Context(), model.SeriesID(r.PathValue("series")))
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, one)
}

// announcement answers GET /facts/announced/{video}.
func (s *Server) announcement(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	v, err := s.Pages.Announcement(r.Context(), id)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, v)
}

// pictures answers GET /facts/pictures/{video}.
func (s *Server) pictures(w http.ResponseWriter, r *http.Request) error {
	id, err := rest.VideoID(r)
	if err != nil {
		return err
	}
	v, err := s.Pages.Pictures(r.Context(), id)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, v)
}

// managedPasses answers GET /facts/passes.
func (s *Server) managedPasses(w http.ResponseWriter, r *http.Request) error {
	all, err := s.Pages.ManagedPasses(r.Context())
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, all)
}

// passVideos answers GET /facts/passes/{chain}/{contract}.
func (s *Server) passVideos(w http.ResponseWriter, r *http.Request) error {
	chain, badChain := strconv.ParseUint(r.PathValue("chain"), 10, 64)
	contract, err := evm.ParseAddress(r.PathValue("contract"))
	if err = cmp.Or(err, badChain); err != nil {
		return fault.As("origin/api/edgeapi.passVideos", fault.Invalid, err)
	}
	videos, err := s.Pages.PassVideos(r.Context(), model.TokenRef{Chain: model.ChainID(chain), Contract: contract})
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, videos)
}

// membership answers POST /facts/membership. The wallet is in the body, which no log has.
func (s *Server) membership(w http.ResponseWriter, r *http.Request) error {
	var in model.MembershipQuery
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	m, err := s.Pages.Membership(r.Context(), in.Pass, in.Wallet)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, m)
}
