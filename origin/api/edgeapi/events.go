package edgeapi

import (
	"encoding/json"
	"net/http"

	"github.com/streamgate/streamgate/internal/fault"
	"github.com/streamgate/streamgate/internal/model"
	"github.com/streamgate/streamgate/origin/rest"
)

// postEvents answers POST /events: an edge reports what its sessions decided. The response names the videos that
// this origin does not have.
func (s *Server) postEvents(w http.ResponseWriter, r *http.Request) error {
	raw, err := rest.ReadBody(w, r)
	if err != nil {
		return err
	}
	var in struct {
		Events []model.Event `json:"events"`
	}
	// Plain Unmarshal ignores the fields that edges of a later release add.
	if err := json.Unmarshal(raw, &in); err != nil {
		return fault.As("origin/api/edgeapi.postEvents", fault.Invalid, err)
	}
	unknown, err := s.Events.Report(r.Context(), s.cfg.Name(r.TLS), in.Events)
	if err != nil {
		return err
	}
	return rest.Send(w, http.StatusOK, map[string]any{"unknown": append([]model.VideoID{}, unknown...)})
}
