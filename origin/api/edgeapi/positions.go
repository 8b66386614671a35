package edgeapi

import (
	"encoding/json"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// keepPositions answers POST /positions.
func (s *Server) keepPositions(w http.ResponseWriter, r *http.Request) error {
	const op = "origin/api/edgeapi.keepPositions"
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	var in model.Positions
	// Plain Unmarshal ignores the fields that edges of a later release add.
	if err := json.Unmarshal(raw, &in); err != nil {
		return fault.As(op, fault.Invalid, err)
	}
	if len(in.Positions) > model.MaxPositionBatch {
		return fault.At(op, fault.Invalid, "/positions", "%d positions, limit %d", len(in.Positions), model.MaxPositionBatch)
	}

	if err := s.Pages.KeepPositions(in.Positions); err != nil {
		return err
	}
	w.WriteHeader(http.StatusNoContent)
	return nil
}

// positions answers POST /facts/positions. The wallet is in the body, which no log has.
func (s *Server) positions(w http.ResponseWriter, r *http.Request) error {
	var in model.PositionQuery
	if err := rest.ReadJSON(w, r, &in); err != nil {
		return err
	}
	found, err := s.Pages.Positions(in)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, model.Positions{Positions: found})
}
